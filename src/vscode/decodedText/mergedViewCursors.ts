import * as vscode from 'vscode';
import type { DecodedView } from '../../answers/decoded/decodedView';
import type { LogRow } from '../../answers/input/namedLog';
import { partitionPoint } from '../../log/collections/binarySearch';
import { countUnchangedRows } from '../../log/table/unchangedRows';
import { scrollTo } from '../streams/editorPositions';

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
 * between existing lines, so VS Code replaces that whole stretch and loses the cursor. So it does in
 * the view of one log, if the note at its top changes while events are added.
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
    const key = uri.toString();
    const isOneEdit = newer.logs.length < 2 && older.logs[0]?.missing === newer.logs[0]?.missing;
    if ((isOneEdit && !this.pending.has(key)) || older.text === newer.text) return;
    const editors = this.pending.get(key)?.editors ?? captureEditors(key, older);
    const followers = older.logs.map((_, index) => followLog(older, index, newer));
    const move = (anchor: Anchor | undefined): Anchor | undefined => {
      const event = anchor && followers[anchor.event.log]?.(anchor.event.row);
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
      const line = top && view.lineOf(top.event);
      // The header stays in sight above the first event.
      if (line !== undefined) scrollTo(editor, line === 1 ? 0 : line);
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

/** Returns a function that finds the events of one of the older view's logs in the newer view. */
function followLog(
  older: DecodedView,
  index: number,
  newer: DecodedView,
): (row: number) => LogRow | undefined {
  const { name, log: before } = older.logs[index] ?? {};
  // A cluster's streams may come in another order when they are fetched again.
  const log =
    newer.logs[index]?.name === name ? index : newer.logs.findIndex((one) => one.name === name);
  const now = newer.logs[log]?.log;
  if (before === undefined || now === undefined) return () => undefined;
  const { first, last } = countUnchangedRows(before, now);
  return (row) => {
    if (row < first) return { log, row };
    const fromEnd = before.length - row;
    if (fromEnd <= last) return { log, row: now.length - fromEnd };
    // The log has grown at both ends.
    const usecs = before.table.timeUsecs(row);
    const found = partitionPoint(now.length, (one) => now.table.timeUsecs(one) < usecs);
    return found < now.length && now.table.timeUsecs(found) === usecs
      ? { log, row: found }
      : undefined;
  };
}
