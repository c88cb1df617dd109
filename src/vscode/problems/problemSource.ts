import * as vscode from 'vscode';
import type { EditorRemarkCode } from '../../cluster/check/editorRemarks';

/** The diagnostic source of the checks. */
export const problemSource = 'CloudHSM';

/** The diagnostic source of the audit rules. */
export const findingSource = 'CloudHSM audit';

/** The diagnostic code for a partly loaded stream. */
export const partlyLoadedCode = 'partly-loaded' satisfies EditorRemarkCode;

/** The diagnostic code for a text that may be an excerpt, and so is not fully checked. */
export const excerptCode = 'excerpt' satisfies EditorRemarkCode;

/** The diagnostic code for text outside any event. */
export const otherTextCode = 'other-text' satisfies EditorRemarkCode;

/** The diagnostic code for content that could not be decoded. */
export const notUnderstoodCode = 'not-understood' satisfies EditorRemarkCode;

/** VS Code's limit per file. */
export const maxProblems = 1000;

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
