import * as l10n from '@vscode/l10n';
import type { NumberField } from '../../log/event/auditEvent';
import type { LogRow } from './logRow';
import { sequenceGap } from '../subjects/relations';
import type { ValueWords } from '../../log/reference/description';
import { fieldFacts, fieldSentences } from '../../log/reference/fields';

/** Explains a sequence number and any gap before it. */
export function describeSequence({ number = 0n }: NumberField, place?: LogRow): ValueWords {
  const own = fieldSentences(fieldFacts.sequence, number.toString());
  if (place === undefined) return own;
  const { log, row } = place;
  const gap = sequenceGap(log, row);
  if (gap === undefined) return own;
  const missing =
    gap.missing === 1n
      ? l10n.t('1 event is missing')
      : l10n.t('{0} events are missing', gap.missing.toString());
  const where =
    gap.previous === undefined
      ? l10n.t('{0} before it.', missing)
      : l10n.t(
          '{0} between 0x{1} (line {2}) and this one.',
          missing,
          (log.table.sequence(gap.previous) ?? 0n).toString(16),
          log.table.line(gap.previous) + 1,
        );
  const remedy = l10n.t(
    'Gaps are normal in a filtered or partial log. Otherwise look for the events in the HSM’s log stream.',
  );
  return {
    ...own,
    sentences: [[...own.sentences, where].join(' ')],
    facts: [[l10n.t('What to do'), remedy]],
  };
}
