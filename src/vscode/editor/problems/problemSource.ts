import * as vscode from 'vscode';

/** The diagnostic source of the checks. */
export const problemSource = 'CloudHSM';

/** The diagnostic source of the audit rules. */
export const findingSource = 'CloudHSM audit';

/** A problem's code, as used in the settings and docs/checks.md. */
export function problemCode({ code }: vscode.Diagnostic): string {
  return String(typeof code === 'object' ? code.value : code);
}

export function problemAt(
  range: vscode.Range,
  message: string,
  severity: vscode.DiagnosticSeverity,
  code?: vscode.Diagnostic['code'],
): vscode.Diagnostic {
  const problem = new vscode.Diagnostic(range, message, severity);
  problem.source = problemSource;
  if (code !== undefined) problem.code = code;
  return problem;
}
