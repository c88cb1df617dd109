import type * as vscode from 'vscode';

/** The `source` of what the checks find. */
export const problemSource = 'CloudHSM';

/** The `source` of what the audit rules find. */
export const findingSource = 'CloudHSM audit';

/** The code of a finding, as the settings and docs/checks.md name it. */
export function problemCode({ code }: vscode.Diagnostic): string {
  return String(typeof code === 'object' ? code.value : code);
}
