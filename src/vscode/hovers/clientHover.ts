import * as vscode from 'vscode';
import { describeClientRow } from '../../log/client/describeClientRow';
import { maxErrorRows } from '../../log/client/errorRows';
import { indexClientLog } from '../../log/client/indexing/clientIndex';
import { isLineFragment, unwrapRecords } from '../../log/client/lines/wrappedRecords';
import { hostSlicing, inSlices } from '../../log/collections/slices';
import { withoutColours } from '../../log/text/printable';
import { renderHover } from './hoverMarkdown';

/** Explains the error that a line belongs to, or else its own message and codes. */
export class ClientHover implements vscode.HoverProvider {
  async provideHover(
    document: vscode.TextDocument,
    { line: at, character }: vscode.Position,
  ): Promise<vscode.Hover | undefined> {
    const { text, range } = document.lineAt(at);
    const from = Math.max(0, at - maxErrorRows);
    const around = document.getText(new vscode.Range(from, 0, at + maxErrorRows, 0));
    const log = await inSlices(indexClientLog(around), hostSlicing);
    const lineOf = (row: number): number => from + log.lineNumber(row) - 1;
    const last = log.kinds.findLastIndex((_, row) => lineOf(row) <= at);
    // A record may have begun in the line above.
    const isJoined = at > 0 && isLineFragment(document.lineAt(at - 1).text);
    if (last < 0 || (lineOf(last) + log.line(last).lines <= at && !isJoined)) return undefined;
    const records = unwrapRecords(text);
    const column = withoutColours(text.slice(0, character)).length;
    const start = (records.findLast((one) => one.start <= column) ?? records[0])?.start;
    // Lines inside one JSON string share its columns. Use the last one that has an explanation.
    for (const [back, record] of records.toReversed().entries()) {
      const description =
        record.start === start ? describeClientRow(log, last - back, lineOf) : undefined;
      if (description === undefined) continue;
      const isPart = records.length > 1 && withoutColours(text) === text;
      const part = isPart ? new vscode.Range(at, record.start, at, record.end) : range;
      return new vscode.Hover(renderHover(description, document.uri), part);
    }
    return undefined;
  }
}
