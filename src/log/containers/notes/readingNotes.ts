import * as l10n from '@vscode/l10n';
import { printable } from '../../text/printable';
import { maskSecrets } from '../../text/secrets';
import { describeDamage } from './describeDamage';
import type { ReadResult } from './readResult';
import { otherGroup } from '../unwrapper';
import type { NonEvents } from '../../table/logPart';

/** The messages for records that were skipped, if there were any. */
export function skippedRecordsMessages({
  skipped,
  ofOtherGroups = 0,
}: Pick<NonEvents, 'skipped' | 'ofOtherGroups'>): readonly string[] {
  const controls = skipped - ofOtherGroups;
  return [
    controls === 1 && l10n.t('Skipped 1 control record, which holds no events.'),
    controls > 1 && l10n.t('Skipped {0} control records, which hold no events.', controls),
    ofOtherGroups === 1 && l10n.t('Skipped 1 record of another log group.'),
    ofOtherGroups > 1 && l10n.t('Skipped {0} records of other log groups.', ofOtherGroups),
  ].filter((message) => message !== false);
}

/** One message for each kind of damage, with its places. */
export function damageNotes({ damaged, damages }: ReadResult): readonly string[] {
  return [...damages].flatMap(([damage, count]) => {
    const [first, ...others] = damaged.filter((part) => part.damage === damage);
    return first === undefined ? [] : [describeDamage(first, others, count)];
  });
}

/** Messages for everything that was not an event: foreign text, skipped records, damage. */
export function readingNotes(reading: ReadResult): readonly string[] {
  const { foreign, foreignCount, skippedCount } = reading;
  const texts = foreign.map(({ location, text }) =>
    location?.line === undefined
      ? l10n.t('this is not an audit event: {0}', printable(maskSecrets(text.trim()), 80))
      : l10n.t(
          'line {0} is not an audit event: {1}',
          location.line,
          printable(maskSecrets(text.trim()), 80),
        ),
  );
  const more = foreignCount - foreign.length;
  return [
    ...texts,
    ...(more > 0 ? [l10n.t('More places with text that is not an audit event: {0}.', more)] : []),
    ...skippedRecordsMessages({
      skipped: skippedCount,
      ofOtherGroups: reading.skipped.get(otherGroup) ?? 0,
    }),
    ...damageNotes(reading),
  ];
}
