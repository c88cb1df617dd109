// Every prompt gets the keyboard, and stays open until it is answered or cancelled.

/* oxlint-disable no-restricted-properties -- this is the only place that opens prompts */
import * as vscode from 'vscode';
import { waitForEcho } from './pageEcho';

type PickOptions = Omit<vscode.QuickPickOptions, 'ignoreFocusOut' | 'canPickMany'>;

/** VS Code returns the focus to the active webview this long after the palette or a prompt closes. */
const refocusMs = 50;

/** Opens a prompt or dialog after VS Code has refocused the active webview, which would otherwise steal its focus. */
export async function withFocus<Answer>(open: () => Answer | Thenable<Answer>): Promise<Answer> {
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  if (input instanceof vscode.TabInputCustom || input instanceof vscode.TabInputWebview) {
    await waitForEcho(); // the previous prompt has closed
    await new Promise((resolve) => setTimeout(resolve, refocusMs));
    await waitForEcho();
  }
  return open();
}

/** Undefined on Escape. */
export function pickItem<Item extends vscode.QuickPickItem>(
  items: readonly Item[] | Thenable<readonly Item[]>,
  options: PickOptions,
): Thenable<Item | undefined> {
  return withFocus(() => vscode.window.showQuickPick(items, { ...options, ignoreFocusOut: true }));
}

/** Undefined on Escape. */
export function pickItems<Item extends vscode.QuickPickItem>(
  items: readonly Item[],
  title: string,
): Thenable<Item[] | undefined> {
  return withFocus(() =>
    vscode.window.showQuickPick(items, { title, canPickMany: true, ignoreFocusOut: true }),
  );
}

/** Undefined on Escape. */
export function askText(
  options: Omit<vscode.InputBoxOptions, 'ignoreFocusOut'>,
): Thenable<string | undefined> {
  return withFocus(() => vscode.window.showInputBox({ ...options, ignoreFocusOut: true }));
}

/** Like `askText`, for a text that must not be blank. */
export function askForAnswer(
  title: string,
  prompt: string,
  value = '',
): Thenable<string | undefined> {
  return askText({
    title,
    prompt,
    value,
    validateInput: (text) => (text.trim() === '' ? vscode.l10n.t('Type an answer.') : undefined),
  });
}

/** Creates a quick pick whose items can change. The caller shows it through `withFocus`, and disposes it. */
export function createPick<Item extends vscode.QuickPickItem>(
  title: string,
): vscode.QuickPick<Item> {
  const pick = vscode.window.createQuickPick<Item>();
  pick.title = title;
  pick.matchOnDescription = true;
  pick.ignoreFocusOut = true;
  return pick;
}

/** Shows the dialog for opening files or folders. Empty on Cancel. */
export async function pickFiles(options: vscode.OpenDialogOptions): Promise<readonly vscode.Uri[]> {
  return (await withFocus(() => vscode.window.showOpenDialog(options))) ?? [];
}

/** Asks in a modal dialog. False on Cancel or Escape. */
export async function confirm(question: string, detail: string, yes: string): Promise<boolean> {
  return (await vscode.window.showWarningMessage(question, { modal: true, detail }, yes)) === yes;
}
