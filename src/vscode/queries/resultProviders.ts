import * as vscode from 'vscode';
import { emptyCell } from '../../log/export/decodedCell';
import { colourLegend } from '../editor/colours/viewportColours';
import type { ResultDocuments } from './resultDocuments';
import { findOpenDocument } from '../platform/openTexts';
import { countLineBreaks, waitForLineCount } from '../streams/editorPositions';
import { locateRowEvent, type RowSources } from './rowEvents';
import { splitTableLine } from '../../log/text/tableCells';

/** Far more lines than any viewport shows. */
const maxLines = 2000;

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
    const titles = document.lineAt(0).text.trim().split(/ {2,}/);
    const last = Math.min(end.line, start.line + maxLines, document.lineCount - 1);
    for (let line = Math.max(1, start.line); line <= last; line++) {
      const { text: row } = document.lineAt(line);
      if (row.startsWith('! ')) continue; // a note
      for (const { column, start: at, text } of splitTableLine(titles, row)) {
        if (!/response/i.test(column) || text === emptyCell || successes.has(text)) continue;
        builder.push(line, at, text.length, failure);
      }
    }
    return builder.build();
  }
}

/** Go to Definition from a result row to its event. */
export class ResultDefinitions implements vscode.DefinitionProvider {
  constructor(
    private readonly results: ResultDocuments,
    private readonly sources: RowSources,
  ) {}

  async provideDefinition(
    document: vscode.TextDocument,
    { line }: vscode.Position,
    token: vscode.CancellationToken,
  ): Promise<vscode.LocationLink[]> {
    const row = await this.results.rowAt(document.uri, line);
    if (row === undefined) return [];
    const abort = new AbortController();
    const subscription = token.onCancellationRequested(() => abort.abort());
    try {
      const location = await locateRowEvent(this.sources, row, abort.signal);
      if (location === undefined) return [];
      // VS Code may have kept the document of a closed tab, with older text.
      const kept = findOpenDocument(location.uri);
      if (kept !== undefined)
        await this.sources.streams.owners.during([location.uri], () =>
          waitForLineCount(kept, () => countLineBreaks(location.text)),
        );
      const originSelectionRange = document.lineAt(line).range;
      const targetLine = countLineBreaks(location.text.slice(0, location.offset));
      const targetRange = new vscode.Range(targetLine, 0, targetLine, 0);
      return [{ targetUri: location.uri, targetRange, originSelectionRange }];
    } catch (error) {
      if (token.isCancellationRequested) return [];
      throw error;
    } finally {
      subscription.dispose();
    }
  }
}
