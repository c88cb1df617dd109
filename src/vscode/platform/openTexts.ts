import * as vscode from 'vscode';

export function sameUri(one: vscode.Uri, other: vscode.Uri): boolean {
  return one.toString() === other.toString();
}

export function allTabs(): readonly vscode.Tab[] {
  return vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs);
}

/** The URIs of the text tabs, whether or not VS Code has a document for them. */
export function textTabUris(tabs = allTabs()): readonly vscode.Uri[] {
  return tabs.flatMap(({ input }) => (input instanceof vscode.TabInputText ? input.uri : []));
}

/** The texts that a tab shows: its own, or both sides of a comparison. */
export function textUrisOf({ input }: vscode.Tab): readonly vscode.Uri[] {
  if (input instanceof vscode.TabInputTextDiff) return [input.original, input.modified];
  return input instanceof vscode.TabInputText ? [input.uri] : [];
}

/** The active tab's URI, even if VS Code failed to open it and there is no editor. */
export function activeTabUri(): vscode.Uri | undefined {
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  return input instanceof vscode.TabInputText ? input.uri : undefined;
}

export function findOpenDocument(uri: vscode.Uri): vscode.TextDocument | undefined {
  return vscode.workspace.textDocuments.find((open) => !open.isClosed && sameUri(open.uri, uri));
}

/** The range between two offsets. */
export function rangeBetween(document: vscode.TextDocument, from: number, to: number) {
  return new vscode.Range(document.positionAt(from), document.positionAt(to));
}

/** Calls back for each document that is open now, opens later or changes its language. */
export function onEachDocument(
  listener: (document: vscode.TextDocument) => void,
): vscode.Disposable {
  const subscription = vscode.workspace.onDidOpenTextDocument(listener);
  for (const document of vscode.workspace.textDocuments) listener(document);
  return subscription;
}

/** Resolves at the first wanted event, or after the timeout. */
export function waitFor<Value>(
  event: vscode.Event<Value>,
  timeoutMs: number,
  isWanted: (value: Value) => boolean,
): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      clearTimeout(timer);
      subscription.dispose();
      resolve();
    };
    const timer = setTimeout(done, timeoutMs);
    const subscription = event((value) => isWanted(value) && done());
  });
}
