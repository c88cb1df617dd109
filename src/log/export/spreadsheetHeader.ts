/** No column is named as a field of an event, such as `Opcode`, or the rows would be read as events. */
export const spreadsheetHeader = 'Time (UTC),HSM,Who,Inferred,What happened,Outcome,HSM opcode\r\n';

// A spreadsheet may save the table again with other separators, quotes and time zones.
const headerStart = /^\W{0,4}Time \(UTC\)\W+HSM\W+Who\W+Inferred\W+What happened\W+Outcome\W/i;
const rowStart = /^[" ]?(?:[\d-]{10}[T ][\d:.]{15}(?:Z|[+-][\d:]{4,5}))?[" ]?[,;\t]/;
const outcomeCell = /[,;\t][" ]{0,2}(?:success|failure|unknown)\b/i;

/** Whether a line is a row of an exported table, its header, or a row without any text. */
export function isSpreadsheetRow(line: string): boolean {
  if (rowStart.test(line) && outcomeCell.test(line)) return true;
  return headerStart.test(line) || /^[\s",;]*$/.test(line);
}

/** Whether a file begins as an exported table for a spreadsheet. A log may still follow. */
export function beginsSpreadsheetTable(head: string): boolean {
  if (!headerStart.test(head)) return false;
  const wholeRows = head.split(/[\r\n]+/).slice(1, -1);
  return wholeRows.every(isSpreadsheetRow);
}
