import * as l10n from '@vscode/l10n';
import type { Damage } from '../container';
import type { DamagedPart } from './readResult';

/** Places listed for each kind of damage; the rest are only counted. */
const maxPlaces = 3;

/** Damage that applies to the whole file and so has no place. */
const wholeFile: ReadonlySet<Damage> = new Set([
  'archive',
  'tar',
  'parquet',
  'azure',
  'workbook',
  'output',
  'python',
  'table',
  'lines',
]);

/**
 * Says what is damaged, where, and what to do. The message is meant to follow a file name.
 * @param others further parts with the same damage
 * @param count total number of parts with this damage
 */
export function describeDamage(
  part: DamagedPart,
  others: readonly DamagedPart[] = [],
  count = 1 + others.length,
): string {
  const where = formatPlace(part);
  const sentences = damageMessage(part.damage);
  if (where === undefined) return sentences;
  return [
    `${where}: ${sentences}`,
    ...samePlaces(others.slice(0, maxPlaces - 1).map(formatPlace), count - 1),
  ].join(' ');
}

/** Compressed data has no offsets, so the preceding event locates a part there. */
function formatPlace({ place, damage, event }: DamagedPart): string | undefined {
  if (wholeFile.has(damage)) return undefined;
  if (place === undefined) {
    return event === undefined || event === 0
      ? l10n.t('before the first event')
      : l10n.t('behind event {0}', event);
  }
  return place.line === undefined
    ? l10n.t('byte {0}', place.offset)
    : l10n.t('line {0}, byte {1}', place.line, place.offset);
}

/** Lists further places with the same damage, if any. */
function samePlaces(places: readonly (string | undefined)[], count: number): readonly string[] {
  if (count <= 0) return [];
  const named = places.join('; ');
  const more = count - places.length;
  if (more <= 0) return [l10n.t('The same: {0}.', named)];
  return [
    more === 1
      ? l10n.t('The same: {0}; and in 1 more place.', named)
      : l10n.t('The same: {0}; and in {1} more places.', named, more),
  ];
}

function damageMessage(damage: Damage): string {
  switch (damage) {
    case 'cut':
      return l10n.t(
        'the file is cut off here. What stands before was read. Fetch or copy the file again to get the rest.',
      );
    case 'json':
      return l10n.t(
        'this is no valid JSON. It was passed over up to the next record. Compare the file with its source.',
      );
    case 'csv':
      return l10n.t(
        'a quoted cell does not end. It was read up to the next record. Export the file again, or close the quotes.',
      );
    case 'long':
      return l10n.t(
        'what begins here is longer than any log event. It was read as far as possible. Check that the file is a CloudHSM audit log.',
      );
    case 'deep':
      return l10n.t(
        'lists and objects stand inside each other too deep here. They were passed over. Check that the file is a CloudHSM audit log.',
      );
    case 'packed':
      return l10n.t(
        'the data of this record could not be unpacked. It was passed over. Fetch the record again.',
      );
    case 'bomb':
      return l10n.t(
        'what is compressed here unpacks to more than the limit. It was read up to there. If the file can be trusted, unpack it first.',
      );
    case 'gzip':
      return l10n.t(
        'the compressed data is damaged here. It was passed over up to the next part. Fetch or copy the file again.',
      );
    case 'checksum':
      return l10n.t(
        'the compressed data before this place does not match its checksum: it was changed or damaged. Its events are shown, but do not rely on them. Fetch or copy the file again.',
      );
    case 'archive':
      return l10n.t(
        'this file is compressed in a way that is not read here: only gzip is. Unpack it first.',
      );
    case 'tar':
      return l10n.t('this file is a tar, which holds other files. Unpack it and read those.');
    case 'parquet':
      return l10n.t(
        'this file is a table of Parquet, which is not read here. Save the result of a query on it as CSV.',
      );
    case 'azure':
      return l10n.t(
        'this is a log of Azure Cloud HSM, which has the opcodes of AWS CloudHSM but other fields. It is not read here: query it in Azure Monitor.',
      );
    case 'workbook':
      return l10n.t(
        'this file is a workbook of a spreadsheet, which is not read here. Save its sheet as CSV.',
      );
    case 'letters':
      return l10n.t(
        'letters of the name of a log stream are lost from here on: they are not UTF-8, and “�” is shown there. Save the file as UTF-8 from where it was written.',
      );
    case 'lines':
      return l10n.t(
        'this is a CloudHSM audit log whose lines were sorted, cut off at their beginnings or written with other letters or blanks: which make an event cannot be told. Get the log again as the HSM wrote it.',
      );
    case 'python':
      return l10n.t(
        'this is a dictionary as Python prints it, which is not JSON. Write the events with json.dump.',
      );
    case 'table':
      return l10n.t(
        'this is a table of decoded events, which lacks some of their fields. Read the original log, or decode it with --format ndjson or csv.',
      );
    case 'output':
      return l10n.t(
        'this is what the AWS CLI prints with --output yaml or table, which is not read here. Fetch the events again with --output json or text.',
      );
  }
}
