import { knownLabel, lineEnd } from '../../syntax/fieldLine';
import type { CsvCell, CsvRecord } from './csvRecord';

/** An escaped newline after the time indicates a JSON string instead. */
const eventStart =
  /\s*(?:Time[ \t]*:[ \t]*\d\d\/\d\d\/\d\d(?![ \d:.]{1,20},[ \t]*usecs:\d{1,19}\\)|\{\s*""(?:object_handle|op_code)"")/y;

/** Whether a cell holds an event. Only quoted cells count. */
export function isEventCell(text: string, { start, quoted }: CsvCell): boolean {
  eventStart.lastIndex = start;
  return quoted && eventStart.test(text);
}

/** Index of the first cell that holds an event, or -1. */
export function findEventCell(text: string, { cells }: CsvRecord): number {
  return cells.findIndex((cell) => isEventCell(text, cell));
}

const minLineLength = 12;

/** Whether a cell holds the tail of an event. */
export function isEventTail(cell: string): boolean {
  if (cell.length < minLineLength) return false;
  // Fast path: an event's first labels are capitalised, unlike times and stream names.
  if (/^[A-Z]/.test(cell) && knownLabel(cell, 0) !== undefined) return true;
  return /\n|"object_handle"/.test(cell);
}

/**
 * Whether the line at `at` has an event label. If so, anything that looks like a cell is part of
 * its value: a user name is attacker-controlled and must not affect how the log is parsed.
 */
export function isLineOfEvent(text: string, at: number): boolean {
  const end = lineEnd(text, at);
  let start = at;
  // Skip control characters left by file damage.
  while (start < end && text.charCodeAt(start) < 0x20) start++;
  return knownLabel(text, start, end) !== undefined;
}
