import * as vscode from 'vscode';
import { OutcomeCode } from '../../../log/event/outcome';
import { auditLanguage } from '../../platform/languageIds';
import { findingSource, problemCode, problemSource } from '../../problems/problemSource';
import { HumanError } from '../../../sources/humanError';
import type { CommandFactory } from '../context';
import { pickItem } from '../../ui/prompts';

export const foldSuccessfulEvents = createFoldCommand('editor.fold');
export const unfoldSuccessfulEvents = createFoldCommand('editor.unfold');

/** Folds or unfolds all successful events. Folding them makes failures stand out. */
function createFoldCommand(command: 'editor.fold' | 'editor.unfold'): CommandFactory {
  return ({ audit }) =>
    async () => {
      const document = vscode.window.activeTextEditor?.document;
      if (document?.languageId !== auditLanguage) {
        throw new HumanError(vscode.l10n.t('Open an audit log first: this folds its events.'));
      }
      const { table } = audit.readSync(document);
      const selectionLines: number[] = [];
      for (let row = 0; row < table.length; row++) {
        if (table.outcome(row) === OutcomeCode.success) selectionLines.push(table.line(row));
      }
      await vscode.commands.executeCommand(command, { selectionLines, levels: 1 });
    };
}

/** Quick fix that hides one kind of problem in one file. Asks which if run without arguments. */
export const hideProblems: CommandFactory =
  ({ hiddenProblems }) =>
  async (chosen?: vscode.Uri, chosenCode?: string) => {
    const uri = chosen ?? vscode.window.activeTextEditor?.document.uri;
    const code = chosenCode ?? (uri && (await askForCode(uri)));
    if (uri !== undefined && code !== undefined) await hiddenProblems.hide(uri, code);
  };

async function askForCode(uri: vscode.Uri): Promise<string | undefined> {
  const codes = vscode.languages
    .getDiagnostics(uri)
    .filter(
      ({ source, code }) =>
        code !== undefined && (source === problemSource || source === findingSource),
    )
    .map(problemCode);
  if (codes.length === 0) throw new HumanError(vscode.l10n.t('No problem is shown in this file.'));
  const items = [...new Set(codes)].map((code) => {
    const count = codes.filter((one) => one === code).length;
    return { label: code, description: vscode.l10n.t('{0} in this file', count) };
  });
  const title = vscode.l10n.t('Hide which problems in this file?');
  return (await pickItem(items, { title }))?.label;
}

export const showHiddenProblems: CommandFactory =
  ({ hiddenProblems }) =>
  async () => {
    const uri = vscode.window.activeTextEditor?.document.uri;
    if (uri === undefined) {
      throw new HumanError(vscode.l10n.t('Open the log with the hidden problems first.'));
    }
    const count = await hiddenProblems.showAll(uri);
    const sentence =
      count === 0
        ? vscode.l10n.t('No problem is hidden in this file.')
        : vscode.l10n.t('All problems of this file are shown again.');
    vscode.window.setStatusBarMessage(`$(check) ${sentence}`, 8000);
  };

/** Runs all checks on a log that may be an excerpt. */
export const checkWholeLog: CommandFactory =
  ({ hiddenProblems }) =>
  async (chosen?: vscode.Uri) => {
    const document = chosen
      ? await vscode.workspace.openTextDocument(chosen)
      : vscode.window.activeTextEditor?.document;
    if (document === undefined) throw new HumanError(vscode.l10n.t('Open an audit log first.'));
    hiddenProblems.checkAsWhole(document);
  };
