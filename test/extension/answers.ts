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

/**
 * Agrees to every modal question, and leaves other warnings as they are.
 * @returns the details of the questions, as they are asked
 */
export function acceptQuestions(): readonly string[] {
  const details: string[] = [];
  const warn = vscode.window.showWarningMessage;
  stubPrompt(
    'showWarningMessage',
    (text: string, options?: vscode.MessageOptions, yes?: string) => {
      if (options?.modal !== true) return warn(text);
      details.push(options.detail ?? '');
      return yes;
    },
  );
  return details;
}

const undo: (() => void)[] = [];

export function restorePrompts(): void {
  // In reverse order, because a prompt may have been replaced twice.
  for (const one of undo.splice(0).reverse()) one();
}
