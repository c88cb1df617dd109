import * as vscode from 'vscode';
import { OutcomeCode } from '../../../log/event/outcome';
import type { AuditLog } from '../../../log/table/auditLog';
import { isAudit } from '../../platform/languageIds';
import { debounceMs, findRows, nextFailureLink } from '../rawFailures';
import type { AuditDocuments } from '../reading/auditDocuments';
import { isReadInPlace } from '../reading/rawLines';
import { isCursorUnmoved } from '../selectedEvents';
import { describeFailureKeys } from './failureKeys';

/** The failures of a document, as of its last count. */
interface Failures {
  readonly document: vscode.TextDocument;
  readonly log: AuditLog;
  readonly rows: readonly number[];
}

/**
 * Counts the failures of the active raw log, and steps through them. Unlike the lens, it does not
 * scroll away, and VS Code keeps it for a long log.
 */
export class FailureStatus implements vscode.Disposable {
  private readonly item = vscode.window.createStatusBarItem(
    'cloudhsm.failures',
    vscode.StatusBarAlignment.Right,
    50, // right of the cursor's position, whose changing width would move it from under the mouse
  );
  private failures: Failures | undefined;
  private timer: NodeJS.Timeout | undefined;
  private readonly subscription: vscode.Disposable;

  constructor(
    private readonly documents: AuditDocuments,
    private readonly logError: (error: unknown) => void,
  ) {
    const { window, workspace } = vscode;
    this.item.name = vscode.l10n.t('CloudHSM: Failures');
    this.item.command = nextFailureLink(this.item.name);
    this.item.tooltip = describeFailureKeys(process.platform, vscode.env.remoteName);
    const recountIfActive = (document: vscode.TextDocument, delayMs: number): void => {
      if (document === window.activeTextEditor?.document) this.scheduleCount(delayMs);
    };
    this.subscription = vscode.Disposable.from(
      window.onDidChangeTextEditorSelection(({ textEditor }) => {
        if (textEditor.document === this.failures?.document) this.render();
      }),
      window.onDidChangeActiveTextEditor(() => this.scheduleCount(0)),
      // Also fires when the language changes.
      workspace.onDidOpenTextDocument((document) => recountIfActive(document, 0)),
      workspace.onDidChangeTextDocument(({ document }) => {
        if (isAudit(document)) recountIfActive(document, debounceMs);
      }),
    );
    this.scheduleCount(0);
  }

  dispose(): void {
    clearTimeout(this.timer);
    vscode.Disposable.from(this.subscription, this.item).dispose();
  }

  private scheduleCount(delayMs: number): void {
    this.render();
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.count().catch(this.logError), delayMs);
  }

  private async count(): Promise<void> {
    const document = vscode.window.activeTextEditor?.document;
    const isRaw = document !== undefined && isAudit(document);
    const read = isRaw ? await this.documents.read(document) : undefined;
    const log = read !== undefined && isReadInPlace(read) ? read : undefined;
    if (document !== vscode.window.activeTextEditor?.document) return;
    this.failures = document &&
      log && { document, log, rows: findRows(log.table, OutcomeCode.failure) };
    this.render();
  }

  private render(): void {
    const editor = vscode.window.activeTextEditor;
    const { failures } = this;
    if (
      editor === undefined ||
      failures?.document !== editor.document ||
      failures.rows.length === 0
    ) {
      this.item.hide();
      return;
    }
    this.item.text = formatStatus(failures, editor);
    this.item.show();
  }
}

function formatStatus({ document, log, rows }: Failures, editor: vscode.TextEditor): string {
  const format = (count: number): string => count.toLocaleString(vscode.env.language);
  const row = isCursorUnmoved(editor)
    ? undefined
    : log.rowAt(document.offsetAt(editor.selection.active));
  const index = row === undefined ? -1 : rows.indexOf(row);
  return index < 0
    ? vscode.l10n.t('{0} failed', format(rows.length))
    : vscode.l10n.t('Failure {0} of {1}', format(index + 1), format(rows.length));
}
