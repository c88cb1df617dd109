import * as vscode from 'vscode';

/** Replaces a prompt of `vscode.window` with a function that answers it, until `restorePrompts`. */
export function answer(name: keyof typeof vscode.window, by: (...given: never[]) => unknown): void {
  const { [name]: own } = vscode.window;
  const set = (value: unknown): void => void Object.assign(vscode.window, { [name]: value });
  undo.push(() => set(own));
  set((...given: never[]) => Promise.resolve(by(...given)));
}

const undo: (() => void)[] = [];

export function stopAnswering(): void {
  // In reverse order, because a prompt may have been replaced twice.
  for (const one of undo.splice(0).reverse()) one();
}
