import * as vscode from 'vscode';
import { decodedLanguage } from '../../platform/languageIds';
import type { DecodedLookup } from './decodedViews';

/** Marks the failed events of a decoded view: a bar before the line and a mark in the scroll bar. */
export function markFailures(lookup: DecodedLookup): vscode.Disposable {
  const decoration = vscode.window.createTextEditorDecorationType({
    isWholeLine: true,
    borderStyle: 'solid',
    borderWidth: '0 0 0 3px',
    // Unlike many colours, these two are defined in high contrast themes.
    borderColor: new vscode.ThemeColor('editorError.foreground'),
    overviewRulerColor: new vscode.ThemeColor('editorOverviewRuler.errorForeground'),
    overviewRulerLane: vscode.OverviewRulerLane.Right,
  });
  const mark = (editor: vscode.TextEditor): void => {
    const { languageId, uri } = editor.document;
    const view = languageId === decodedLanguage ? lookup(uri) : undefined;
    if (view === undefined) return;
    const failed = view.failedLines().map((line) => new vscode.Range(line, 0, line, 0));
    editor.setDecorations(decoration, failed);
  };
  vscode.window.visibleTextEditors.forEach(mark);
  return vscode.Disposable.from(
    decoration,
    vscode.window.onDidChangeVisibleTextEditors((editors) => editors.forEach(mark)),
    vscode.workspace.onDidChangeTextDocument(({ document }) =>
      vscode.window.visibleTextEditors.filter((one) => one.document === document).forEach(mark),
    ),
  );
}
