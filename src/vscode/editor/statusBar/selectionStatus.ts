import * as vscode from 'vscode';
import { formatDuration } from '../../../log/time/moments';
import type { AuditDocuments } from '../reading/auditDocuments';
import { isReadInPlace } from '../reading/rawLines';
import type { DecodedLookup } from '../decoded/decodedViews';
import { auditLanguage } from '../../platform/languageIds';
import { selectedLines, selectedRows } from '../selectedEvents';
import { tallyEvents, type EventTally } from '../../../answers/decoded/eventTally';

const debounceMs = 100;

/** Shows the count, time span and failures of the selected events in the status bar. */
export class SelectionStatus implements vscode.Disposable {
  private readonly item = vscode.window.createStatusBarItem(
    'cloudhsm.selection',
    vscode.StatusBarAlignment.Right,
    101, // next to VS Code's selection count
  );
  private timer: NodeJS.Timeout | undefined;
  private readonly subscription: vscode.Disposable;

  constructor(
    private readonly documents: AuditDocuments,
    private readonly viewOf: DecodedLookup,
    private readonly logError: (error: unknown) => void,
  ) {
    this.item.name = vscode.l10n.t('CloudHSM: Selected Events');
    this.subscription = vscode.Disposable.from(
      vscode.window.onDidChangeTextEditorSelection(() => this.scheduleUpdate()),
      vscode.window.onDidChangeActiveTextEditor(() => this.scheduleUpdate()),
    );
    this.scheduleUpdate();
  }

  dispose(): void {
    clearTimeout(this.timer);
    vscode.Disposable.from(this.subscription, this.item).dispose();
  }

  private scheduleUpdate(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.update().catch(this.logError), debounceMs);
  }

  private async update(): Promise<void> {
    const editor = vscode.window.activeTextEditor;
    const timer = this.timer;
    const isSelected = editor?.selections.some(({ isEmpty }) => !isEmpty) === true;
    const count = isSelected ? await this.tallyOf(editor) : undefined;
    if (this.timer !== timer) return; // the selection has changed
    if (count === undefined || count.events === 0) {
      this.item.hide();
      return;
    }
    const text = formatStatus(count);
    this.item.text = text;
    this.item.tooltip = vscode.l10n.t('In the selection: {0}', text);
    this.item.accessibilityInformation = { label: vscode.l10n.t('In the selection: {0}', text) };
    this.item.show();
  }

  private async tallyOf(editor: vscode.TextEditor): Promise<EventTally | undefined> {
    const { document } = editor;
    if (document.languageId === auditLanguage) {
      const log = await this.documents.read(document);
      if (log === undefined || !isReadInPlace(log)) return undefined;
      return tallyEvents([{ log }], selectedRows(log, editor));
    }
    const view = this.viewOf(document.uri);
    return view && tallyEvents(view.logs, selectedLines(view, editor));
  }
}

function formatStatus({ events, failures, firstUsecs, lastUsecs }: EventTally): string {
  const parts = [
    events === 1 ? vscode.l10n.t('1 event') : vscode.l10n.t('{0} events', events),
    ...(lastUsecs > firstUsecs
      ? [vscode.l10n.t('over {0}', formatDuration(BigInt(Math.round(lastUsecs - firstUsecs))))]
      : []),
    failures === 0
      ? vscode.l10n.t('no failure')
      : failures === 1
        ? vscode.l10n.t('1 failure')
        : vscode.l10n.t('{0} failures', failures),
  ];
  return parts.join(', ');
}
