import * as vscode from 'vscode';
import { errorRows, explainRow, maxDistance } from '../../../log/client/errorRows';
import { clientLogOf } from '../../../log/client/indexing/clientIndex';
import { atOnce } from '../../../log/slices';
import type { Description } from '../../../log/reference/description';
import { causeOf } from '../../../log/client/failureCauses';
import { contextBelow } from '../../../log/client/lines/lineContext';
import { isSameSource, sourceKey, sourceName } from '../../../log/client/lines/lineSource';
import { decodeClientLine, decodeRecord } from '../../../log/client/lines/decodeClientLine';
import { describeClientLine } from '../../../log/client/lines/describeClientLine';
import { printable, withoutColours } from '../../../log/text/printable';
import { recordsIn, type WrappedRecord } from '../../../log/client/lines/wrappedRecords';
import { descriptionMarkdown } from '../descriptionMarkdown';

/** Explains a line's message and codes, their usual causes and what to do. */
export class ClientHover implements vscode.HoverProvider {
  provideHover(document: vscode.TextDocument, position: vscode.Position): vscode.Hover | undefined {
    const { line: at, character } = position;
    const text = textAt(document, at);
    const records = recordsIn(text);
    const column = withoutColours(text.slice(0, character)).length;
    const start = (records.findLast((one) => one.start <= column) ?? records[0])?.start;
    const continued = decodeClientLine(textAt(document, at - 1), text);
    // Lines inside one JSON string share its columns. Use the last one that has an explanation.
    for (const [index, record] of [...records.entries()].reverse()) {
      if (record.start !== start) continue;
      const context = contextBelow(linesAbove(document, at, records, index), record.text);
      const line =
        continued.lines > 1 ? continued : decodeRecord(record, textAt(document, at + 1), context);
      const description =
        (records.length === 1 && line.thread === undefined ? entryAt(document, at) : undefined) ??
        describeClientLine(line, causeOf(line, linesAbove(document, at, records, index)));
      if (description === undefined) continue;
      const isPart = records.length > 1 && withoutColours(text) === text;
      const range = isPart
        ? new vscode.Range(at, record.start, at, record.end)
        : document.lineAt(at).range;
      return new vscode.Hover(descriptionMarkdown(description), range);
    }
    return undefined;
  }
}

/** The one explanation of an error that has several lines, for each of them. */
function entryAt(document: vscode.TextDocument, line: number): Description | undefined {
  const from = Math.max(0, line - maxDistance);
  const log = atOnce(
    clientLogOf(document.getText(new vscode.Range(from, 0, line + maxDistance, 0))),
  );
  const row = log.kinds.findIndex((_, one) => from + log.lineNumber(one) - 1 === line);
  const lead = row + (log.toLead[row] ?? 0);
  if (row < 0 || errorRows(log, lead).length === 1) return undefined;
  const { description, cause } = explainRow(log, lead);
  if (description === undefined || cause !== undefined || lead === row) return description;
  const quoted = [vscode.l10n.t('Cause'), printable(log.line(lead).message)] as const;
  return { ...description, facts: [quoted, ...description.facts] };
}

function textAt(document: vscode.TextDocument, line: number): string {
  return line >= 0 && line < document.lineCount ? document.lineAt(line).text : '';
}

/** The records and lines before a record, nearest first. Those of another source are empty. */
function* linesAbove(
  document: vscode.TextDocument,
  line: number,
  records: readonly WrappedRecord[],
  index: number,
): Generator<string> {
  for (const { text } of records.slice(0, index).reverse()) yield text;
  const sourceAt = (at: number): number => sourceKey(sourceName(textAt(document, at)));
  const source = sourceAt(line);
  for (let at = line - 1; at >= Math.max(0, line - maxDistance); at--)
    yield isSameSource(source, sourceAt(at)) ? textAt(document, at) : '';
}
