import * as vscode from 'vscode';
import { insightsLanguage } from '../platform/languageIds';
import type { StoredLogs } from '../../sources/model/insightsSource';
import { estimateBytes } from '../../sources/insights/queryCost';
import {
  parseQueryDocument,
  buildRunnableQuery,
  type HeaderError,
  type RunnableQuery,
} from '../../sources/insights/queryDocument';
import type { FindSource } from '../streams/streamDocuments';
import { onEachDocument, rangeBetween } from '../platform/openTexts';
import { problemAt } from '../problems/problemSource';

/** Diagnostics and scan estimates for open query documents. */
export class QueryDocuments implements vscode.Disposable {
  private readonly diagnostics = vscode.languages.createDiagnosticCollection('cloudhsm-insights');
  private readonly stored = new Map<string, StoredLogs>();
  private readonly changes = new vscode.EventEmitter<void>();
  /** Fires when an estimate may have changed. */
  readonly onDidChange = this.changes.event;
  private readonly subscription: vscode.Disposable;

  constructor(
    private readonly findSource: FindSource,
    private readonly nowMs: () => number,
  ) {
    this.subscription = vscode.Disposable.from(
      this.diagnostics,
      this.changes,
      onEachDocument((document) => this.check(document)),
      // Saving fires a change too, but must not clear the service's diagnostics.
      vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0) this.check(document);
      }),
      vscode.workspace.onDidCloseTextDocument(({ uri }) => this.diagnostics.delete(uri)),
    );
  }

  /**
   * Parses a document into a query, or returns the mistakes in its header.
   * @param clockAhead how far the service's clock is ahead, in ms; shifts ranges that end now
   */
  parse(document: vscode.TextDocument, clockAhead = 0): RunnableQuery | readonly HeaderError[] {
    return buildRunnableQuery(parseQueryDocument(document.getText()), {
      nowMs: this.nowMs() + clockAhead,
      newestMs: undefined,
    });
  }

  /** Shows diagnostics until the document changes. */
  mark(document: vscode.TextDocument, mistakes: readonly HeaderError[]): void {
    this.diagnostics.set(
      document.uri,
      mistakes.map(({ message, span: { from, to } }) =>
        problemAt(rangeBetween(document, from, to), message, vscode.DiagnosticSeverity.Error),
      ),
    );
  }

  /** Caches a log group's size and retention. */
  cacheSize(connection: string, logs: StoredLogs & { readonly logGroup: string }): void {
    this.stored.set(keyOf(connection, logs.logGroup), logs);
    this.changes.fire();
  }

  /** The most bytes a query can scan; undefined unless all its log groups are cached. */
  estimate({ connection, logGroups, range }: RunnableQuery): number | undefined {
    const logs = logGroups.flatMap((group) => this.stored.get(keyOf(connection, group)) ?? []);
    if (logs.length < logGroups.length) return undefined;
    return estimateBytes(logs, range, this.nowMs());
  }

  /** Fetches the sizes of the query's log groups that are not cached. */
  async loadSizes({ connection, logGroups }: RunnableQuery, signal: AbortSignal): Promise<void> {
    const unknown = logGroups.filter((group) => !this.stored.has(keyOf(connection, group)));
    await Promise.all(
      unknown.map(async (logGroup) => {
        // A query can name any log group in the account, not just the connection's clusters.
        const stored = await this.findSource(connection).insights?.stored(logGroup, signal);
        if (stored !== undefined) this.cacheSize(connection, { logGroup, ...stored });
      }),
    );
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private check(document: vscode.TextDocument): void {
    if (document.languageId !== insightsLanguage) return;
    const query = this.parse(document);
    this.mark(document, hasMistakes(query) ? query : []);
  }
}

export function hasMistakes(
  query: RunnableQuery | readonly HeaderError[],
): query is readonly HeaderError[] {
  return Array.isArray(query);
}

function keyOf(connection: string, logGroup: string): string {
  return JSON.stringify([connection, logGroup]);
}
