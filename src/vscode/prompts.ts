// Every prompt stays open until it is answered or cancelled. When the palette or an earlier prompt
// closes, VS Code returns the focus to an open explorer, sometimes only after the next prompt has
// opened. By default, that would close the prompt without a word.

/* oxlint-disable no-restricted-properties -- this is the only place that opens prompts */
import * as vscode from 'vscode';

type PickOptions = Omit<vscode.QuickPickOptions, 'ignoreFocusOut' | 'canPickMany'>;

/** Undefined on Escape. */
export function pickItem<Item extends vscode.QuickPickItem>(
  items: readonly Item[] | Thenable<readonly Item[]>,
  options: PickOptions,
): Thenable<Item | undefined> {
  return vscode.window.showQuickPick(items, { ...options, ignoreFocusOut: true });
}

/** Undefined on Escape. */
export function pickItems<Item extends vscode.QuickPickItem>(
  items: readonly Item[],
  title: string,
): Thenable<Item[] | undefined> {
  return vscode.window.showQuickPick(items, { title, canPickMany: true, ignoreFocusOut: true });
}

/** Undefined on Escape. */
export function askText(
  options: Omit<vscode.InputBoxOptions, 'ignoreFocusOut'>,
): Thenable<string | undefined> {
  return vscode.window.showInputBox({ ...options, ignoreFocusOut: true });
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

/** For a list that changes while it is open. The caller shows and disposes it. */
export function createPick<Item extends vscode.QuickPickItem>(
  title: string,
): vscode.QuickPick<Item> {
  const pick = vscode.window.createQuickPick<Item>();
  pick.title = title;
  pick.matchOnDescription = true;
  pick.ignoreFocusOut = true;
  return pick;
}

/** Asks in a modal dialog. False on Cancel or Escape. */
export async function confirm(question: string, detail: string, yes: string): Promise<boolean> {
  return (await vscode.window.showWarningMessage(question, { modal: true, detail }, yes)) === yes;
}
