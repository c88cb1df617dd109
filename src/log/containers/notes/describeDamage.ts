import * as l10n from '@vscode/l10n';
import type { NoteLocation } from '../sourceLocation';

/** Damage at one place, after which reading resumes if possible. */
const partMessages = {
  cut: 'the file is cut off here. Everything before it was read. Fetch or copy the file again to get the rest.',
  json: 'this is not valid JSON. It was skipped up to the next record. Compare the file with its source.',
  yaml: 'this is not valid YAML, or it uses an alias. It was skipped up to the next record. Fetch the events again.',
  csv: 'a quoted cell is not closed. It was read up to the next record. Export the file again, or close the quotes.',
  long: 'the text starting here is longer than any log event. It was read as far as possible. Check that the file is a CloudHSM audit log.',
  deep: 'arrays and objects are nested too deeply here. They were skipped. Check that the file is a CloudHSM audit log.',
  packed: 'the data of this record could not be unpacked. It was skipped. Fetch the record again.',
  bomb: 'the compressed data here unpacks to more than the limit. It was read up to there. If the file can be trusted, unpack it first.',
  gzip: 'the compressed data is damaged here. It was skipped up to the next part. Fetch or copy the file again.',
  checksum:
    'the compressed data before this point does not match its checksum: it was changed or damaged. Its events are shown, but do not rely on them. Fetch or copy the file again.',
  letters:
    'characters in a log stream name are lost from here on: they are not UTF-8, and “�” is shown there. Save the file as UTF-8 from where it was written.',
};

/** Damage that applies to the whole file and so has no place. */
const fileMessages = {
  archive:
    'this file is in an unsupported compression format, or is a zip archive in a pipe. Unpack it first, or pass the zip file by name.',
  tar: 'this is a tar archive, which cannot be read from a pipe. Pass the file by name.',
  parquet:
    'this file is a Parquet table, which is not supported. Save the result of a query on it as CSV.',
  azure:
    'this is an Azure Cloud HSM log, which has the opcodes of AWS CloudHSM but different fields. It is not supported: query it in Azure Monitor.',
  workbook: 'this file is a spreadsheet workbook, which is not supported. Save its sheet as CSV.',
  python:
    'this is a printed Python dictionary, which is not JSON. Write the events with json.dump.',
  pythonCells:
    'its events are inside printed Python dictionaries, which are not read. Write the events with json.dump, or save the message and the log stream in columns of their own.',
  table:
    'this is a table of decoded events, which lacks some of their fields. Read the original log, or export it as JSON lines or CSV.',
  lines:
    'this is a CloudHSM audit log whose lines were sorted, cut off at the start or written with different characters or spacing, so they cannot be grouped into events. Get the log again as the HSM wrote it.',
};

const messages = { ...partMessages, ...fileMessages };

/** Why input could not be read. */
export type Damage = keyof typeof messages;

export interface DamagedPart {
  readonly location: NoteLocation | undefined;
  readonly damage: Damage;
  /** Number of events read before it; set only if it has no place. */
  readonly event?: number;
}

/** Places listed for each kind of damage; the rest are only counted. */
const maxLocations = 3;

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
  const where = formatLocation(part);
  const sentences = l10n.t(messages[part.damage]);
  if (where === undefined) return sentences;
  return [
    `${where}: ${sentences}`,
    ...listOtherLocations(others.slice(0, maxLocations - 1).map(formatLocation), count - 1),
  ].join(' ');
}

/** Compressed data has no offsets, so the preceding event locates a part there. */
function formatLocation({ location, damage, event }: DamagedPart): string | undefined {
  if (damage in fileMessages) return undefined;
  if (location === undefined) {
    return event === undefined || event === 0
      ? l10n.t('before the first event')
      : l10n.t('after event {0}', event);
  }
  return location.line === undefined
    ? l10n.t('byte {0}', location.offset)
    : l10n.t('line {0}, byte {1}', location.line, location.offset);
}

/** Lists further places with the same damage, if any. */
function listOtherLocations(
  locations: readonly (string | undefined)[],
  count: number,
): readonly string[] {
  if (count <= 0) return [];
  const named = locations.join('; ');
  const more = count - locations.length;
  if (more <= 0) return [l10n.t('Also: {0}.', named)];
  return [
    more === 1
      ? l10n.t('Also: {0}; and in 1 more place.', named)
      : l10n.t('Also: {0}; and in {1} more places.', named, more),
  ];
}
