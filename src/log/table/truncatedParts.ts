/** Where an audit log can have the mark with which Systems Manager ends output that it has cut. */
import { isTruncated, truncationClue, type TruncationWatch } from '../text/truncationMark';
import type { AuditLog } from './auditLog';
import { findIrregularEvents } from './irregularity';
import type { LogPart } from './logPart';

/** A part without events can be a whole large file. */
const maxSearchedLength = 1 << 24;

/** Passes on the text that can have the mark. Before the last event, it is stray text or makes an event irregular. */
export function watchPart(truncation: TruncationWatch, { log, rest, isInPlace }: LogPart): void {
  const isRegular = rest.places === 0 && findIrregularEvents(log.table).next().done === true;
  const text = readFromRow(log, isRegular ? log.length - 1 : -1, isInPlace);
  // A container takes its stray text out. Text with a stream is the message of a whole record.
  const strays = isInPlace
    ? []
    : rest.texts.filter((one) => one.stream === undefined && one.text.includes(truncationClue));
  for (const one of strays) if (one.before < log.length) truncation.add(`${one.text}\n`);
  truncation.add(text);
  for (const one of strays) if (one.before >= log.length) truncation.add(`\n${one.text}\n`);
}

/** Whether the mark is in the last event of a whole log, or after it. See `LogPart` for `isInPlace`. */
export function endsTruncated(log: AuditLog, isInPlace: boolean): boolean {
  return isTruncated(readFromRow(log, log.length - 1, isInPlace));
}

/** @param row -1 for all of the text */
function readFromRow({ content, table }: AuditLog, row: number, isInPlace: boolean): string {
  const earliest = Math.max(0, content.length - maxSearchedLength);
  const text = content.slice(Math.max(earliest, row < 0 ? 0 : table.start(row)), content.length);
  if (isInPlace || !/User Name : .*\s*$/.test(text.slice(-256))) return text;
  // An export of single fields may have no user's type, and then a name ends a whole event.
  return content.slice(earliest, content.length).includes('User Type') ? text : '';
}
