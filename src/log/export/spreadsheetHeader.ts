/** No column is named as a field of an event, such as `Opcode`, or the rows would be read as events. */
export const spreadsheetHeader =
  'Time (UTC),HSM,Who,Inferred,What happened,Outcome,HSM opcode,Exact time (UTC)\r\n';

// A spreadsheet may save the table again with other separators and quotes. Older tables lack the last column.
const headerStart = /^\W{0,4}Time \(UTC\)\W+HSM\W+Who\W+Inferred\W+What happened\W+Outcome\W/i;
/** A time in any format that a spreadsheet shows, such as `12/31/26 11:58 PM`, `Dec-26`, `46387.99` or `###`, or none. */
const rowStart =
  /^[" ]{0,3}(?:[^",;\t\d]{0,24}[\d#][^",;\t]{0,40}|\p{L}{2,12}\.?(?=, ))?[" ]{0,3}[,;\t]/u;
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
