/** No column is named as a field of an event, such as `Opcode`, or the rows would be read as events. */
export const spreadsheetHeader = 'Time (UTC),HSM,Who,Inferred,What happened,Outcome,HSM opcode\r\n';

// A spreadsheet may save the table again with other separators and quotes.
const headerStart = /^\W{0,4}Time \(UTC\)\W+HSM\W+Who\W+Inferred\W+What happened\W+Outcome\W/i;
const rowStart = /^[" ]?(?:[\d-]{10}T[\d:.]{15}Z)?[" ]?(?:[,;\t]|$)/;

/** Whether the start of a file is an exported table for a spreadsheet, with nothing else below its header. */
export function beginsSpreadsheetTable(head: string): boolean {
  if (!headerStart.test(head)) return false;
  const wholeRows = head.split(/[\r\n]+/).slice(1, -1);
  return wholeRows.every((row) => rowStart.test(row));
}
