import * as vscode from 'vscode';
import type { DecodedView } from '../../answers/decoded/decodedView';
import type { LogRow } from '../../answers/input/namedLog';
import { countUnchangedRows, type UnchangedRows } from '../../log/table/unchangedRows';

/** A selection within an event's line: the columns of its anchor and its cursor. */
interface Anchor {
  event: LogRow;
  readonly from: number;
  readonly to: number;
}

/** The selections and scroll position to restore in an editor. */
interface EditorState {
  readonly editor: vscode.TextEditor;
  selections: readonly (Anchor | undefined)[];
  top: Anchor | undefined;
}

interface Pending {
  view: DecodedView;
  editors: readonly EditorState[];
}

/**
 * Keeps the cursor and scroll position on the same events when a merged view grows. New events land
 * between existing lines, so VS Code replaces that whole stretch and loses the cursor.
 */
export class MergedViewCursors implements vscode.Disposable {
  private readonly pending = new Map<string, Pending>();
  private readonly subscription = vscode.workspace.onDidChangeTextDocument(
    ({ document, contentChanges }) => {
      if (contentChanges.length > 0) this.restore(document);
    },
  );

  /** Call before the editors switch from the older view to the newer one. */
  replace(uri: vscode.Uri, older: DecodedView, newer: DecodedView): void {
    if (newer.logs.length < 2 || older.text === newer.text) return;
    const key = uri.toString();
    const editors = this.pending.get(key)?.editors ?? captureEditors(key, older);
    const rows = newer.logs.map(({ log }, index) => {
      const before = older.logs[index]?.log ?? log;
      return { ...countUnchangedRows(before, log), before: before.length, now: log.length };
    });
    const move = (anchor: Anchor | undefined): Anchor | undefined => {
      const event = anchor && movedEvent(anchor.event, rows[anchor.event.log]);
      return event && { ...anchor, event };
    };
    for (const one of editors) {
      one.selections = one.selections.map(move);
      one.top = move(one.top);
    }
    if (editors.length > 0) this.pending.set(key, { view: newer, editors });
  }

  forget(uri: vscode.Uri): void {
    this.pending.delete(uri.toString());
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private restore(document: vscode.TextDocument): void {
    const key = document.uri.toString();
    const pending = this.pending.get(key);
    // An intermediate text: another change will follow.
    if (pending?.view.lineCount !== document.lineCount - 1) return;
    this.pending.delete(key);
    const { editors, view } = pending;
    const selectionOf = (anchor: Anchor | undefined): vscode.Selection | undefined => {
      if (anchor === undefined) return undefined;
      const line = view.lineOf(anchor.event);
      return line === undefined
        ? undefined
        : new vscode.Selection(line, anchor.from, line, anchor.to);
    };
    for (const { editor, selections, top } of editors) {
      const restored = selections.flatMap((anchor) => selectionOf(anchor) ?? []);
      if (restored.length > 0) editor.selections = restored;
      const first = selectionOf(top);
      if (first !== undefined) editor.revealRange(first, vscode.TextEditorRevealType.AtTop);
    }
  }
}

function captureEditors(key: string, view: DecodedView): readonly EditorState[] {
  const anchorAt = (line: number, from: number, to: number): Anchor | undefined => {
    const event = view.eventAt(line);
    return event && { event, from, to };
  };
  return vscode.window.visibleTextEditors
    .filter(
      ({ document }) =>
        document.uri.toString() === key && document.lineCount === view.lineCount + 1,
    )
    .map((editor) => {
      const top = editor.visibleRanges[0]?.start.line ?? 0;
      return {
        editor,
        // A multi-line selection may now span new lines, so leave it to VS Code.
        selections: editor.selections.every(({ isSingleLine }) => isSingleLine)
          ? editor.selections.map(({ anchor, active }) =>
              anchorAt(active.line, anchor.character, active.character),
            )
          : [],
        top: anchorAt(Math.max(1, top), 0, 0),
      };
    });
}

function movedEvent(
  { log, row }: LogRow,
  rows: (UnchangedRows & { readonly before: number; readonly now: number }) | undefined,
): LogRow | undefined {
  if (rows === undefined) return undefined;
  if (row < rows.first) return { log, row };
  const fromEnd = rows.before - row;
  return fromEnd <= rows.last ? { log, row: rows.now - fromEnd } : undefined;
}
