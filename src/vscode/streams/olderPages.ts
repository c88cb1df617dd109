import * as vscode from 'vscode';
import { parseStreamUri } from '../addresses/streamAddress';
import type { VirtualFile } from '../files/readonlyFiles';
import { findOpenDocument, onEachDocument } from '../platform/openTexts';
import { countLineBreaks, scrollTo } from './editorPositions';

/** The lines of an insertion times the lines below it. This much stalls the extension host for up to a second. */
const maxInsertionCost = 200_000_000;

/** The first lines of a document, by which it is found in a longer text. They span many events, since one may be repeated. */
function readHead(document: vscode.TextDocument): string {
  return document.getText(new vscode.Range(0, 0, 1000, 0)).trimEnd();
}

/** Gets prepended events into the document of a raw stream quickly, and keeps its editors on the same lines. */
export class OlderPages implements vscode.Disposable {
  private readonly heads = new WeakMap<vscode.TextDocument, string>();
  private readonly subscription = vscode.Disposable.from(
    onEachDocument((document) => {
      if (parseStreamUri(document.uri)) this.heads.set(document, readHead(document));
    }),
    vscode.workspace.onDidChangeTextDocument(({ document }) => this.keepPlace(document)),
  );

  /**
   * What VS Code should read next. It edits only the lines between those that two texts share at their start and
   * end, and its extension host inserts each line by moving all lines below it. For a large page, that takes
   * longer than replacing everything. So the text first comes without its last blank line, which leaves nothing to
   * share at the end. `ReadonlyFiles` then has it read again, and that line is appended.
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
    const offset = document.getText().indexOf(before);
    if (offset < 0) return;
    const added = document.positionAt(offset).line;
    const moved = (position: vscode.Position): vscode.Position => position.translate(added);
    for (const editor of vscode.window.visibleTextEditors) {
      if (editor.document !== document) continue;
      editor.selections = editor.selections.map(
        ({ anchor, active }) => new vscode.Selection(moved(anchor), moved(active)),
      );
      scrollTo(editor, (editor.visibleRanges[0]?.start.line ?? 0) + added);
    }
  }
}
