import * as vscode from 'vscode';
import { streamUri } from '../../documents/streams/streamAddress';
import type { AuditDocuments } from '../../editor/reading/auditDocuments';
import { connectionOf, type StreamNode } from '../../sidebar/nodes';
import type { Command, CommandFactory } from '../context';
import { withCancellableProgress } from '../progress';
import { pickStreamRow } from '../tree/rowPick';

/** Opens a stream at its newest events, as the text that the HSM wrote. */
export const openStream: CommandFactory =
  (context): Command =>
  async (chosen?: StreamNode) => {
    const node = chosen ?? (await pickStreamRow(context, vscode.l10n.t('Open which log stream?')));
    if (node === undefined) return;
    const uri = streamUri({
      connection: connectionOf(node).name,
      logGroup: node.parent.cluster.logGroup,
      stream: node.stream.name,
    });
    await withCancellableProgress(
      vscode.l10n.t('Fetching the newest events of {0}', node.stream.name),
      (signal) => context.streams.open(uri, signal),
    );
    const editor = await vscode.window.showTextDocument(uri, { preview: false });
    revealEnd(editor, context.audit);
  };

/** Scrolls to the newest event, unless the cursor has already been moved. */
function revealEnd(editor: vscode.TextEditor, audit: AuditDocuments): void {
  const { document, selection } = editor;
  if (!selection.isEmpty || !selection.active.isEqual(new vscode.Position(0, 0))) return;
  const { table } = audit.log(document);
  const start = document.positionAt(table.length === 0 ? 0 : table.start(table.length - 1));
  const end = document.lineAt(document.lineCount - 1).range.end;
  editor.selection = new vscode.Selection(start, start);
  editor.revealRange(new vscode.Range(end, end));
  editor.revealRange(new vscode.Range(start, end));
}
