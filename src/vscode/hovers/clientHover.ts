import * as vscode from 'vscode';
import { findRowAt, type ClientLog } from '../../log/client/clientLog';
import { describeClientRow } from '../../log/client/describeClientRow';
import { maxErrorRows } from '../../log/client/errorRows';
import { indexClientLog } from '../../log/client/indexing/clientIndex';
import { unwrapFileLine } from '../../log/client/indexing/documentRecords';
import { isLineFragment } from '../../log/client/lines/lineFragments';
import { hostSlicing, inSlices } from '../../log/collections/slices';
import { withoutColours } from '../../log/text/printable';
import { renderHover } from './hoverMarkdown';

/** What the lines around a hover cannot tell. */
interface WholeLogs {
  readHead(document: vscode.TextDocument): string;
  read(document: vscode.TextDocument): Promise<Pick<ClientLog, 'isReversed'> | undefined>;
}

/** Explains the error that a line belongs to, or else its own message and codes. */
export class ClientHover implements vscode.HoverProvider {
  /** @param logs undefined for a live tail, which is in order */
  constructor(private readonly logs?: WholeLogs) {}

  async provideHover(
    document: vscode.TextDocument,
    { line: at, character }: vscode.Position,
  ): Promise<vscode.Hover | undefined> {
    const { text, range } = document.lineAt(at);
    const around = Math.max(0, at - maxErrorRows);
    const indexed = await this.index(document, new vscode.Range(around, 0, at + maxErrorRows, 0));
    const own = findOwnLine(indexed, document, around, at);
    // A line that is only a copy has no row.
    const log = own === undefined ? await inSlices(indexClientLog(text), hostSlicing) : indexed;
    const from = own === undefined ? at : around;
    const lineOf = (row: number): number => from + log.lineNumber(row) - 1;
    const records = unwrapFileLine(text, this.logs?.readHead(document) ?? text);
    const column = withoutColours(text.slice(0, character)).length;
    const start = (
      records.findLast((one) => one.start - (one.copyDistance ?? 0) <= column) ?? records[0]
    )?.start;
    // Lines inside one JSON string share its columns. Use the last one that has an explanation.
    for (const [part, record] of [...records.entries()].reverse()) {
      const row = record.start === start ? findRowAt(log, own ?? 1, part) : undefined;
      const description = row === undefined ? undefined : describeClientRow(log, row, lineOf);
      if (description === undefined) continue;
      const isPart = records.length > 1 && !record.hasCopy && withoutColours(text) === text;
      const span = isPart ? new vscode.Range(at, record.start, at, record.end) : range;
      return new vscode.Hover(renderHover(description, document.uri), span);
    }
    return undefined;
  }

  /** A part of a log is reversed only if the whole is. */
  private async index(document: vscode.TextDocument, range: vscode.Range): Promise<ClientLog> {
    const text = document.getText(range);
    const head = this.logs?.readHead(document) ?? text;
    const log = await inSlices(indexClientLog(text, { head }), hostSlicing);
    if (!log.isReversed || (await this.logs?.read(document))?.isReversed === true) return log;
    return inSlices(indexClientLog(text, { head, isInOrder: true }), hostSlicing);
  }
}

/**
 * The number in the log of the line on which the record at a line of the document begins, which may be above it.
 * @param from the line of the document at which the log begins
 */
function findOwnLine(
  log: ClientLog,
  document: vscode.TextDocument,
  from: number,
  at: number,
): number | undefined {
  const lines = Array.from(log.kinds, (_, row) => from + log.lineNumber(row) - 1);
  const first = lines.reduce((last, line) => (line <= at ? Math.max(last, line) : last), -1);
  const row = lines.lastIndexOf(first);
  if (row < 0) return undefined;
  const isJoined = at > 0 && isLineFragment(document.lineAt(at - 1).text);
  return isJoined || first + log.line(row).lines > at ? log.lineNumber(row) : undefined;
}
