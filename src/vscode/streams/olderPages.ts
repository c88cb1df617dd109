import * as vscode from 'vscode';
import { parseStreamUri } from '../addresses/streamAddress';
import type { VirtualFile } from '../files/readonlyFiles';
import { getOrAdd } from '../../log/collections/maps';
import { findOpenDocument, onEachDocument } from '../platform/openTexts';
import { countLineBreaks, placedEditors, scrollTo } from './editorPositions';

/** The lines of an insertion times the lines below it. This much stalls the extension host for up to a second. */
const maxInsertionCost = 200_000_000;

/** The first lines of a document, by which it is found in a longer text. They span many events, since one may be repeated. */
function readHead(document: vscode.TextDocument): string {
  return document.getText(new vscode.Range(0, 0, 1000, 0)).trimEnd();
}

function moveDown(editor: vscode.TextEditor, lines: number): void {
  if (lines === 0) return;
  editor.selections = editor.selections.map(
    ({ anchor, active }) => new vscode.Selection(anchor.translate(lines), active.translate(lines)),
  );
  scrollTo(editor, (editor.visibleRanges[0]?.start.line ?? 0) + lines);
}

/** A tab that was hidden. VS Code shows it again in a new editor, at the same line numbers whatever their text. */
interface HiddenTab {
  readonly selection: vscode.Selection;
  /** How many lines have been prepended since. */
  missed: number;
}

/** Gets prepended events into the document of a raw stream quickly, and keeps its editors on the same lines. */
export class OlderPages implements vscode.Disposable {
  private readonly heads = new WeakMap<vscode.TextDocument, string>();
  private readonly hidden = new WeakMap<vscode.TextDocument, HiddenTab[]>();
  private visible = vscode.window.visibleTextEditors;
  /** New editors that have not been moved by what their tabs missed. */
  private readonly arriving = new WeakSet<vscode.TextEditor>();
  private readonly subscription = vscode.Disposable.from(
    onEachDocument((document) => {
      if (parseStreamUri(document.uri)) this.heads.set(document, readHead(document));
    }),
    vscode.workspace.onDidChangeTextDocument(({ document }) => this.keepPlace(document)),
    vscode.window.onDidChangeVisibleTextEditors((editors) => this.followEditors(editors)),
  );

  /**
   * What VS Code should read next. It edits only the lines between those that two texts share at their start and
   * end, and its extension host inserts each line by moving all lines below it. For a large page, that takes
   * longer than replacing everything. So the text first comes without its last blank line, which leaves nothing to
   * share at the end. `ReadonlyFiles` then has it read again, and that line is appended.
   * The price: replacing everything may open folded regions, and VS Code's undo stack keeps each replaced text.
   */
  nextFile(uri: vscode.Uri, stream: VirtualFile): VirtualFile {
    const document = findOpenDocument(uri);
    const { text, changedMs } = stream;
    if (document === undefined || text.startsWith(document.lineAt(0).text)) return stream;
    const { lineCount } = document;
    if ((countLineBreaks(text) - lineCount) * lineCount <= maxInsertionCost) return stream;
    // If the document still lacks its last blank line, the whole text differs at the end too.
    const hasSameEnd = document.lineAt(lineCount - 2).text === '';
    return hasSameEnd ? { text: text.slice(0, -1), changedMs } : stream;
  }

  dispose(): void {
    this.subscription.dispose();
  }

  /** VS Code reports a new text before its effect on the editors, which therefore still tell where they were. */
  private keepPlace(document: vscode.TextDocument): void {
    const before = this.heads.get(document);
    if (before === undefined) return;
    const now = readHead(document);
    this.heads.set(document, now);
    if (now.startsWith(before)) return;
    const text = document.getText();
    const tabs = this.hidden.get(document) ?? [];
    const [firstLine = ''] = before.split('\n', 1);
    // If the old first line is gone, a reload has dropped the older pages, so hidden tabs must not move.
    if (!text.includes(firstLine)) for (const tab of tabs) tab.missed = 0;
    const offset = text.indexOf(before);
    if (offset < 0) return;
    const added = document.positionAt(offset).line;
    for (const editor of this.visible)
      if (editor.document === document) moveDown(editor, this.takeMissed(editor) + added);
    for (const tab of tabs) tab.missed += added;
  }

  private followEditors(editors: readonly vscode.TextEditor[]): void {
    const before = this.visible;
    this.visible = editors;
    for (const editor of before) {
      const { document, selection } = editor;
      if (editors.includes(editor) || !this.heads.has(document) || this.arriving.delete(editor))
        continue;
      getOrAdd(this.hidden, document, () => []).push({ selection, missed: 0 });
    }
    for (const editor of editors) {
      if (before.includes(editor) || !this.hidden.has(editor.document)) continue;
      this.arriving.add(editor);
      // VS Code reports a new editor before its restored place, which is here once the window has answered.
      void vscode.commands
        .executeCommand('noop')
        .then(() => moveDown(editor, this.takeMissed(editor)));
    }
  }

  /** The lines that a new editor's tab has missed, unless it was opened at another place. */
  private takeMissed(editor: vscode.TextEditor): number {
    if (!this.arriving.delete(editor) || placedEditors.has(editor)) return 0;
    const tabs = this.hidden.get(editor.document) ?? [];
    // The same line numbers now have other text, so VS Code may have shortened the columns.
    const at = tabs.findLastIndex(({ selection }) =>
      editor.document.validateRange(selection).isEqual(editor.selection),
    );
    return at < 0 ? 0 : (tabs.splice(at, 1)[0]?.missed ?? 0);
  }
}
