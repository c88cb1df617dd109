import { rebuildEvent, type RebuiltEvent } from '../fields/eventFields';
import { mayNameOrigin } from '../fields/recordOrigin';
import { fieldForName, type RecordEntry } from '../fields/fieldNames';
import { isOwnExtraColumn } from '../fields/ownNames';

/** Names of the message column in Logs Insights, the console and Splunk. */
const messageColumns: readonly string[] = ['@message', 'message', '_raw'];

/** Index of the message column, or -1. */
export function findMessageColumn(names: readonly string[]): number {
  return names.findIndex((name) => messageColumns.includes(name.toLowerCase()));
}

/**
 * Detects a repeated header, or that of an appended table. Column names contain no long numbers.
 */
export function isHeader(names: readonly string[]): boolean {
  return findMessageColumn(names) >= 0 && !names.some((name) => /\d{4}|\n/.test(name));
}

/** The header has more non-empty cells than a title above it or a row of units below it. */
export function hasMoreNames(names: readonly string[], above: readonly string[]): boolean {
  const count = (cells: readonly string[]): number => cells.filter((cell) => cell !== '').length;
  return count(names) > count(above);
}

/** Rebuilds an event from a record with one column per field; undefined if it is not an event. */
export function rebuildFromCells(
  names: readonly string[],
  cells: readonly string[],
): RebuiltEvent | undefined {
  const values: RecordEntry[] = [];
  names.forEach((name, at) => {
    const cell = cells[at]?.trim() ?? '';
    // Keep a user-added column even when empty, or the few events that fill it would look tampered
    // with.
    if (name !== '' && (cell !== '' || isAddedColumn(name)))
      values.push([name, stripFormulaGuard(cell)]);
  });
  return rebuildEvent(values);
}

/** Whether a column is neither an event field nor known metadata. */
function isAddedColumn(name: string): boolean {
  return fieldForName(name) === undefined && !isOwnExtraColumn(name) && !mayNameOrigin(name);
}

/** Removes the apostrophe that stops a spreadsheet from running a cell as a formula. */
function stripFormulaGuard(cell: string): string {
  return /^'[=+\-@\t\r\uff1d\uff0b\uff0d\uff20]/.test(cell) ? cell.slice(1) : cell;
}
