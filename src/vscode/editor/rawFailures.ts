/** Says what failed in a raw log: a count above it, and marks in its scroll bar. */
import * as vscode from 'vscode';
import { OutcomeCode } from '../../log/event/outcome';
import type { EventTable } from '../../log/table/eventTable';
import { commandLink } from '../platform/commandIds';
import { isAudit } from '../platform/languageIds';
import type { AuditDocuments } from './reading/auditDocuments';
import { isReadInPlace } from './reading/rawLines';

/** The lens `422 events · 76 failed`, which goes to the next failure. */
export class FailureLens implements vscode.CodeLensProvider {
  /** @param isStream a stream is scrolled to its end, so it has the lens there too */
  constructor(
    private readonly documents: AuditDocuments,
    private readonly isStream: (uri: vscode.Uri) => boolean,
  ) {}

  async provideCodeLenses(document: vscode.TextDocument): Promise<vscode.CodeLens[]> {
    const log = await this.documents.read(document);
    if (log === undefined || log.length === 0 || !isReadInPlace(log)) return [];
    const command = buildCountCommand(log.table);
    const lines = this.isStream(document.uri) ? [0, document.lineCount - 1] : [0];
    return lines.map((line) => new vscode.CodeLens(new vscode.Range(line, 0, line, 0), command));
  }
}

function buildCountCommand(table: EventTable): vscode.Command {
  const { t } = vscode.l10n;
  const format = (count: number): string => count.toLocaleString(vscode.env.language);
  const failed = findRows(table, OutcomeCode.failure).length;
  const unknown = findRows(table, OutcomeCode.unknown).length;
  const title = [
    table.length === 1 ? t('1 event') : t('{0} events', format(table.length)),
    ...(failed > 0 ? [t('{0} failed', format(failed))] : []),
    ...(unknown > 0 ? [t('{0} without a readable response', format(unknown))] : []),
    ...(failed + unknown === 0 ? [t('none failed')] : []),
  ].join(' · ');
  if (failed === 0) return { title, command: '' };
  return { ...nextFailureLink(title), tooltip: t('Go to the next failure') };
}

export function nextFailureLink(title: string): vscode.Command {
  return commandLink(title, 'cloudhsm.goToNextFailure', { wraps: true });
}

export function findRows(table: EventTable, outcome: number): readonly number[] {
  const rows: number[] = [];
  for (let row = 0; row < table.length; row++) if (table.outcome(row) === outcome) rows.push(row);
  return rows;
}

/** Marks move with the text, so they and the count can wait until typing pauses. */
export const debounceMs = 400;

/** A scroll bar cannot show more, and VS Code draws all of them again on every edit. */
const maxMarks = 500;

/** Keeps the marks of all visible raw logs up to date. */
export function markRawFailures(
  documents: AuditDocuments,
  logError: (error: unknown) => void,
): vscode.Disposable {
  const { window, workspace } = vscode;
  const decoration = window.createTextEditorDecorationType({
    overviewRulerColor: new vscode.ThemeColor('cloudhsm.failureForeground'),
    // Problems have the right lane, and search matches the centre.
    overviewRulerLane: vscode.OverviewRulerLane.Left,
  });
  const marked = new WeakSet<vscode.TextEditor>();
  const mark = async (editor: vscode.TextEditor): Promise<void> => {
    const { document } = editor;
    const log = isAudit(document) ? await documents.read(document) : undefined;
    if (log !== undefined) marked.add(editor);
    else if (!marked.delete(editor)) return;
    const isRaw = log !== undefined && isAudit(document) && isReadInPlace(log);
    editor.setDecorations(decoration, isRaw ? findMarks(log.table, document.lineCount) : []);
  };
  const markAll = (): void => {
    for (const editor of window.visibleTextEditors) mark(editor).catch(logError);
  };
  let timer: NodeJS.Timeout | undefined;
  markAll();
  return vscode.Disposable.from(
    decoration,
    window.onDidChangeVisibleTextEditors(markAll),
    workspace.onDidOpenTextDocument(markAll), // also fires when the language changes
    workspace.onDidChangeTextDocument(({ document }) => {
      if (!isAudit(document)) return;
      clearTimeout(timer);
      timer = setTimeout(markAll, debounceMs);
    }),
    new vscode.Disposable(() => clearTimeout(timer)),
  );
}

/** Leaves out a failure that the scroll bar would draw on top of the one before. */
function findMarks(table: EventTable, lineCount: number): readonly vscode.Range[] {
  const marks: vscode.Range[] = [];
  let nextLine = 0;
  for (const row of findRows(table, OutcomeCode.failure)) {
    const line = table.line(row);
    if (line < nextLine) continue;
    marks.push(new vscode.Range(line, 0, line, 0));
    nextLine = line + lineCount / maxMarks;
  }
  return marks;
}
