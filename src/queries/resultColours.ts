import * as vscode from 'vscode';
import { none } from '../audit/decoded/decodedCell';
import { colourLegend } from '../editor/viewportColours';

/** Far more lines than any viewport shows. */
const mostLines = 2000;

const failure = colourLegend.tokenTypes.indexOf('cloudhsmFailure');

/** The success responses of commands and certificate events. */
const successes: ReadonlySet<string> = new Set(['SUCCESS', 'OK']);

/**
 * Colours failed responses in a query result. The grammar misses those that are sentences: they
 * vary by firmware, and only their column identifies them.
 */
export class ResultColours implements vscode.DocumentRangeSemanticTokensProvider {
  provideDocumentRangeSemanticTokens(
    document: vscode.TextDocument,
    { start, end }: vscode.Range,
  ): vscode.SemanticTokens {
    const builder = new vscode.SemanticTokensBuilder(colourLegend);
    const columns = cellsOf(document.lineAt(0).text).map(({ text }) => /response/i.test(text));
    const last = Math.min(end.line, start.line + mostLines, document.lineCount - 1);
    for (let line = Math.max(1, start.line); line <= last; line++) {
      const { text: row } = document.lineAt(line);
      if (row.startsWith('! ')) continue; // a note
      for (const [index, { at, text }] of cellsOf(row).entries()) {
        if (columns[index] !== true || text === none || successes.has(text)) continue;
        builder.push(line, at, text.length, failure);
      }
    }
    return builder.build();
  }
}

interface ShownCell {
  readonly at: number;
  readonly text: string;
}

/** Cells are separated by two or more spaces, and never contain that many in a row. */
function cellsOf(line: string): readonly ShownCell[] {
  return Array.from(line.matchAll(/\S+(?: \S+)*/g), ({ 0: text, index: at }) => ({ at, text }));
}
