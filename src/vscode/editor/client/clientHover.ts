import * as vscode from 'vscode';
import { causeOf } from '../../../log/client/failureCauses';
import { contextBelow } from '../../../log/client/lines/lineContext';
import { isSameSource, sourceKey, sourceName } from '../../../log/client/lines/lineSource';
import { decodeClientLine, decodeRecord } from '../../../log/client/lines/decodeClientLine';
import { describeClientLine } from '../../../log/client/lines/describeClientLine';
import { withoutColours } from '../../../log/text/printable';
import { recordsIn, type WrappedRecord } from '../../../log/client/lines/wrappedRecords';
import { descriptionMarkdown } from '../descriptionMarkdown';

/** How many lines above a failed call to search for its cause. */
const maxAbove = 500;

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
      const description = describeClientLine(
        line,
        causeOf(line, linesAbove(document, at, records, index)),
      );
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
  for (let at = line - 1; at >= Math.max(0, line - maxAbove); at--)
    yield isSameSource(source, sourceAt(at)) ? textAt(document, at) : '';
}
