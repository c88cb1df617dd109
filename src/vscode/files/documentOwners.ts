import * as vscode from 'vscode';
import { sourceUrisOf } from '../addresses/decodedAddress';
import { allTabs, textUrisOf } from '../platform/openTexts';

/**
 * Knows which documents an open tab or a running command owns. Whoever owns a decoded view owns its logs too.
 * A document's own life says nothing about that: VS Code keeps it for minutes after its tab has closed.
 */
export class DocumentOwners implements vscode.Disposable {
  private readonly claims = new Set<readonly vscode.Uri[]>();
  private shown = indexWithSources(allTabs().flatMap(textUrisOf));
  private owned = this.shown;
  private readonly openings = new vscode.EventEmitter<vscode.Uri>();
  /** Fires when a document gets its first owner, or its first tab. */
  readonly onDidOpen = this.openings.event;
  private readonly closings = new vscode.EventEmitter<vscode.Uri>();
  /** Fires when its last owner has gone. Whatever works for it must stop. */
  readonly onDidClose = this.closings.event;
  private readonly drops = new vscode.EventEmitter<vscode.Uri>();
  /** Fires when VS Code keeps neither it nor a view of it, so that its last text is no longer needed. */
  readonly onDidDrop = this.drops.event;
  private readonly subscription = vscode.Disposable.from(
    vscode.window.tabGroups.onDidChangeTabs(() => this.update()),
    vscode.window.tabGroups.onDidChangeTabGroups(() => this.update()),
    vscode.workspace.onDidCloseTextDocument(({ uri }) => {
      for (const one of indexWithSources([uri]).values()) this.dropIfUnused(one);
    }),
  );

  has(uri: vscode.Uri): boolean {
    return this.owned.has(uri.toString());
  }

  isShown(uri: vscode.Uri): boolean {
    return this.shown.has(uri.toString());
  }

  /** Lets a command own documents while it runs. Those with a tab stay the tab's, so that closing it ends the work. */
  async during<Result>(uris: readonly vscode.Uri[], run: () => Thenable<Result>): Promise<Result> {
    const claim = uris.filter((uri) => !this.isShown(uri));
    this.claims.add(claim);
    try {
      this.update();
      return await run();
    } finally {
      this.claims.delete(claim);
      this.update();
    }
  }

  dispose(): void {
    vscode.Disposable.from(this.subscription, this.openings, this.closings, this.drops).dispose();
  }

  private update(): void {
    const { shown, owned } = this;
    this.shown = indexWithSources(allTabs().flatMap(textUrisOf));
    this.owned = new Map([...this.shown, ...indexWithSources([...this.claims].flat())]);
    for (const uri of owned.values()) {
      if (this.has(uri)) continue;
      this.closings.fire(uri);
      this.dropIfUnused(uri);
    }
    for (const [key, uri] of this.owned) {
      if (!owned.has(key) || (this.shown.has(key) && !shown.has(key))) this.openings.fire(uri);
    }
  }

  /** A change of language also reports a document as closed, although it stays open. */
  private dropIfUnused(uri: vscode.Uri): void {
    if (this.has(uri)) return;
    const kept = vscode.workspace.textDocuments.flatMap((one) => (one.isClosed ? [] : one.uri));
    if (!indexWithSources(kept).has(uri.toString())) this.drops.fire(uri);
  }
}

function indexWithSources(uris: readonly vscode.Uri[]): ReadonlyMap<string, vscode.Uri> {
  const all = uris.flatMap((uri) => [uri, ...sourceUrisOf(uri)]);
  return new Map(all.map((uri) => [uri.toString(), uri]));
}
