import * as vscode from 'vscode';

/** Answers in the place of a person until `stopAnswering`. */
export function answer(name: keyof typeof vscode.window, by: (...given: never[]) => unknown): void {
  const { [name]: own } = vscode.window;
  const set = (value: unknown): void => void Object.assign(vscode.window, { [name]: value });
  undo.push(() => set(own));
  set((...given: never[]) => Promise.resolve(by(...given)));
}

const undo: (() => void)[] = [];

export function stopAnswering(): void {
  // The last first: a function may have been answered for twice.
  for (const one of undo.splice(0).reverse()) one();
}
