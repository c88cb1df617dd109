/** A table for a spreadsheet is often saved beside its logs. It is skipped only if all of it is such a table. */
import * as l10n from '@vscode/l10n';
import { beginsSpreadsheetTable, isSpreadsheetRow } from '../../log/export/spreadsheetHeader';
import type { OpenedLog } from '../../sources/files/openLog';
import { ChangedEncoding } from '../../sources/files/textEncoding';
import type { Disk } from './disk';
import { mayHoldEvents } from './fileContent';
import { SkippedFile } from './inputErrors';

/** In characters. It bounds the memory for a file without line breaks. */
const maxRowLength = 1 << 20;

/** Clients print these labels too. An event still shows by its opcode, its sequence number and its time. */
const clientLabels = /HSM.(?:Return|Error)|(?:session|key|object)[ _-]?handle/gi;

/** Anyone can try a user name that looks like labels, but it is too short for an event. */
const userCell = /(?<=[,;\t])(?:"[^"\n]{1,40}"|[^,;\t\n]{1,40})(?=[,;\t]"?(?:yes|no)"?[,;\t])/i;

/** The times in the first and the last cell of a row that ends as ours do. Beside an opcode, they look like an event's. */
const ownEnding =
  /(?:success|failure|unknown)[" ]{0,3}[,;\t][" ]{0,3}\w*[" ]{0,3}(?:[,;\t].{0,40})?$/i;
const outerTimes = /(?<=^.{0,40})\d\d:\d\d:\d\d|\d\d:\d\d:\d\d(?=[^,;\t]{0,20}$)/g;

/** Removes what our rows have in common with events. */
function stripOwnCells(row: string): string {
  const untimed = ownEnding.test(row) ? row.replace(outerTimes, '') : row;
  return untimed.replace(userCell, '').replace(clientLabels, '');
}

/** @throws SkippedFile if a file, which is opened again for this, holds nothing but an exported table */
export async function skipExportedTable(
  file: string,
  head: Uint8Array,
  disk: Pick<Disk, 'open'>,
): Promise<void> {
  if (!beginsSpreadsheetTable(new TextDecoder().decode(head))) return;
  const opened = await disk.open(file);
  try {
    if (!(await hasOnlyRows(opened))) return;
  } catch (error) {
    if (error instanceof ChangedEncoding) return;
    throw error;
  } finally {
    await opened.close();
  }
  if (opened.isCompressed && opened.reading.damages.size > 0) return;
  throw new SkippedFile(l10n.t('it is a table for a spreadsheet, not a log.'));
}

async function hasOnlyRows(opened: OpenedLog): Promise<boolean> {
  let [unfinished, text] = ['', ''];
  const accepts = (rows: readonly string[]): boolean => {
    const rest = rows.map((row) => `${stripOwnCells(row)}\n`);
    // The overlap finds an event that two chunks share.
    text = text.slice(-2048) + rest.join('');
    return rows.every(isSpreadsheetRow) && !mayHoldEvents(text);
  };
  const decoder = new TextDecoder();
  for await (const chunk of opened.text()) {
    const rows = (unfinished + decoder.decode(chunk, { stream: true })).split(/[\r\n]+/);
    unfinished = rows.pop() ?? '';
    if (unfinished.length > maxRowLength || !accepts(rows)) return false;
  }
  return accepts([unfinished]);
}
