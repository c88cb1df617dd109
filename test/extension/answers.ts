import * as vscode from 'vscode';

/** Replaces a prompt of `vscode.window` with a function that answers it, until `restorePrompts`. */
export function stubPrompt(
  name: keyof typeof vscode.window,
  respond: (...args: never[]) => unknown,
): void {
  const { [name]: original } = vscode.window;
  const set = (value: unknown): void => void Object.assign(vscode.window, { [name]: value });
  undo.push(() => set(original));
  set((...args: never[]) => Promise.resolve(respond(...args)));
}

const undo: (() => void)[] = [];

export function restorePrompts(): void {
  // In reverse order, because a prompt may have been replaced twice.
  for (const one of undo.splice(0).reverse()) one();
}
