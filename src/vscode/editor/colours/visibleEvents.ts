import * as vscode from 'vscode';
import type { ConfigValue } from '../../platform/configValue';
import { findVisiblePieces } from '../reading/documentPieces';
import type { EmbeddedColours } from './embeddedColours';
import { clientLanguage, decodedLanguage, isAudit } from '../../platform/languageIds';

/** Scrolling and typing report many changes within this time. */
const delayMs = 40;

/**
 * Keeps the colours of events on the screen up to date.
 * @param enabled the per-file setting
 * @param loadColours loads the decoder, so it is called only if the text looks like an event
 */
export function watchVisibleEvents(
  enabled: ConfigValue<boolean>,
  loadColours: () => Promise<EmbeddedColours>,
  logError: (error: unknown) => void,
): vscode.Disposable {
  const { window, workspace } = vscode;
  const painted = new WeakSet<vscode.TextEditor>();
  const timers = new Map<vscode.TextEditor, NodeJS.Timeout>();
  const update = async (editor: vscode.TextEditor): Promise<void> => {
    timers.delete(editor);
    const { document } = editor;
    const isOn =
      ![clientLanguage, decodedLanguage].includes(document.languageId) &&
      findVisiblePieces(editor).length > 0 &&
      (isAudit(document) || enabled.valueFor(document.uri));
    if (isOn) painted.add(editor);
    else if (!painted.delete(editor)) return;
    const colours = await loadColours();
    if (window.visibleTextEditors.includes(editor)) await colours.paint(editor, isOn);
  };
  /** Without a document, updates every editor. */
  const schedule = (document?: vscode.TextDocument): void => {
    for (const editor of window.visibleTextEditors) {
      if (timers.has(editor) || (document ?? editor.document) !== editor.document) continue;
      const timer = setTimeout(() => void update(editor).catch(logError), delayMs);
      timers.set(editor, timer);
    }
  };
  schedule();
  return vscode.Disposable.from(
    window.onDidChangeVisibleTextEditors(() => schedule()),
    window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => schedule(textEditor.document)),
    workspace.onDidChangeTextDocument(({ document }) => schedule(document)),
    workspace.onDidOpenTextDocument(schedule), // also fires when the language changes
    // Besides our own setting, the theme and the user's colours decide what is painted.
    workspace.onDidChangeConfiguration(() => schedule()),
    window.onDidChangeActiveColorTheme(() => schedule()),
    new vscode.Disposable(() => timers.forEach((timer) => clearTimeout(timer))),
  );
}
