import * as vscode from 'vscode';
import { explorerScheme, explorerViewTypes } from '../addresses/schemes';
import { allTabs, sameUri, waitFor } from '../platform/openTexts';

// VS Code's own list of tabs. It includes explorers that are not restored yet, and those of an earlier extension host.

/** The longest wait for VS Code to list a new tab. */
const maxListingMs = 2000;

/** The URI of a tab, if that is an explorer. */
export function explorerUriOf(tab: vscode.Tab | undefined): vscode.Uri | undefined {
  const input = tab?.input;
  if (!(input instanceof vscode.TabInputCustom)) return undefined;
  return explorerViewTypes.some((type) => type === input.viewType) ? input.uri : undefined;
}

export function activeExplorerUri(): vscode.Uri | undefined {
  return explorerUriOf(vscode.window.tabGroups.activeTabGroup.activeTab);
}

/** The explorers of a URI, beginning with that of the active group. */
export function findEditorTabs(uri: vscode.Uri): readonly vscode.Tab[] {
  return allTabs()
    .filter((tab) => {
      const own = explorerUriOf(tab);
      return own !== undefined && sameUri(own, uri);
    })
    .toSorted((one, other) => Number(other.group.isActive) - Number(one.group.isActive));
}

/** Opens or reveals an explorer. A tab that was not restored yet is restored when this resolves. */
export async function openEditorTab(
  uri: vscode.Uri,
  viewColumn: vscode.ViewColumn | undefined,
): Promise<void> {
  const viewType = uri.scheme === explorerScheme ? 'cloudhsm.explorer' : 'cloudhsm.explorer.file';
  await vscode.commands.executeCommand('vscode.openWith', uri, viewType, {
    viewColumn,
    preview: false,
  });
}

/** Resolves once a panel is the active editor, or has closed. */
export async function waitUntilActive(
  panel: vscode.WebviewPanel,
  closed: AbortSignal,
): Promise<void> {
  if (closed.aborted || panel.active) return;
  // The listeners end with the panel.
  await new Promise<void>((resolve) => {
    panel.onDidChangeViewState(() => panel.active && resolve());
    panel.onDidDispose(() => resolve());
  });
}

/**
 * Closes all explorers of a URI, because VS Code keeps their shared document until the last has closed.
 * An empty tab holds each one's place until `openAgain` has finished: a group would close with its last tab.
 */
export async function replaceEditorTabs(
  uri: vscode.Uri,
  openAgain: () => Promise<void>,
): Promise<void> {
  const { tabGroups } = vscode.window;
  const placeholders: vscode.WebviewPanel[] = [];
  try {
    for (const { label, group } of findEditorTabs(uri)) {
      placeholders.push(
        vscode.window.createWebviewPanel('cloudhsm.placeholder', label, group.viewColumn),
      );
      await waitFor(tabGroups.onDidChangeTabs, maxListingMs, ({ opened }) => opened.length > 0);
    }
    await tabGroups.close(findEditorTabs(uri), true);
    await openAgain();
  } finally {
    for (const placeholder of placeholders) placeholder.dispose();
  }
}
