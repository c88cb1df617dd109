import * as vscode from 'vscode';
import { getSingleLogRecord } from '../../cluster/subjects/singleLogRecord';
import type { AuditLog } from '../../log/table/auditLog';
import { printedSenderName } from '../../log/table/sender';
import { rowOf } from '../../cluster/record/recordLog';
import { printable } from '../../log/text/printable';
import { findDestroyedKind, opcodeOfEvent } from '../../cluster/describe/eventOpcode';
import { describeFieldBriefly } from '../../cluster/describe/shortMeaning';
import { formatDuration } from '../../log/time/moments';
import { eventRange } from './eventRange';
import type { AuditDocuments } from './reading/auditDocuments';
import { hasChangedLines } from './reading/rawLines';
import type { LabelSource } from '../listings/labelSource';
import { keyHandleOfField } from '../../cluster/describe/describeLabel';
import type { ClusterNames } from '../../cluster/record/names/clusterNames';
import { formatKeyLabel } from '../../log/event/keyLabel';
import type { ConfigValue } from '../platform/configValue';

/** Longer hints are truncated; the tooltip has the full text. */
const maxLength = 72;

/**
 * Hints for the visible lines: the meaning of opcodes, failures and user types, the time since the
 * previous event, the labels of keys, and who sent the command.
 */
export class InlayHints implements vscode.InlayHintsProvider {
  readonly onDidChangeInlayHints: vscode.Event<void>;

  constructor(
    private readonly documents: AuditDocuments,
    private readonly setting: Pick<ConfigValue<'on' | 'off'>, 'value' | 'onDidChange'>,
    private readonly labels?: LabelSource,
  ) {
    const sources = [setting, ...(labels ? [labels] : [])];
    this.onDidChangeInlayHints = (listener, self) =>
      vscode.Disposable.from(...sources.map((source) => source.onDidChange(listener, self)));
  }

  async provideInlayHints(
    document: vscode.TextDocument,
    { start, end }: vscode.Range,
    token: vscode.CancellationToken,
  ): Promise<vscode.InlayHint[]> {
    if (this.setting.value === 'off' || hasChangedLines(document)) return [];
    const log = await this.documents.readRecord(document);
    if (log === undefined) return [];
    const hints: vscode.InlayHint[] = [];
    const names = this.labels?.namesOf(document.uri, log);
    const first = Math.max(0, log.table.rowAtLine(start.line));
    for (let row = first; row < log.length && log.table.line(row) <= end.line; row++) {
      if (token.isCancellationRequested) return [];
      for (const hint of eventHints(log, row, document.uri, names)) {
        if (hint.position.line >= start.line && hint.position.line <= end.line) hints.push(hint);
      }
    }
    return hints;
  }
}

function* eventHints(
  log: AuditLog,
  row: number,
  uri: vscode.Uri,
  names: ClusterNames | undefined,
): Generator<vscode.InlayHint> {
  const event = log.event(row);
  const keyKind = findDestroyedKind(getSingleLogRecord(log), 0, row);
  const opcode = event.kind === 'audit' ? opcodeOfEvent(event, keyKind) : undefined;
  for (const field of event.fields) {
    const { line, column, length } = field.valueSpan;
    const handle = keyHandleOfField(field);
    const label = handle === undefined ? undefined : names?.label(handle, log.table.timeUsecs(row));
    const parts = [
      textPart(field.id === 'time' ? formatElapsed(log, row) : undefined),
      textPart(describeFieldBriefly(field, opcode)),
      textPart(label === undefined ? undefined : formatKeyLabel(label)),
      field.id === 'opcode' ? senderHint(log, row, uri) : undefined,
    ].filter((part) => part !== undefined);
    if (parts.length === 0) continue;
    // One hint for all, because VS Code runs hints at the same position together.
    const hint = new vscode.InlayHint(
      new vscode.Position(line, column + length),
      parts.flatMap((part) => [new vscode.InlayHintLabelPart(' · '), part]).slice(1),
    );
    hint.paddingLeft = true;
    yield hint;
  }
}

/** Names the sender if the event does not, with a link to the login. */
function senderHint(
  log: AuditLog,
  row: number,
  uri: vscode.Uri,
): vscode.InlayHintLabelPart | undefined {
  const { table } = log;
  const actor = getSingleLogRecord(log).senderAt(0, row);
  if (actor.name === undefined || printedSenderName(table, row) !== undefined) return undefined;
  const name = printable(actor.name, maxLength);
  const part = new vscode.InlayHintLabelPart(
    actor.sure === 'inferred'
      ? vscode.l10n.t('by {0} (inferred)', name)
      : vscode.l10n.t('by {0}', name),
  );
  if (actor.login !== undefined) {
    part.location = new vscode.Location(uri, eventRange(log, rowOf(actor.login)));
  }
  return part;
}

/** Undefined for the first event, and unless time has moved on. */
function formatElapsed({ table }: AuditLog, row: number): string | undefined {
  if (row === 0) return undefined;
  const elapsed = table.timeUsecs(row) - table.timeUsecs(row - 1);
  return elapsed > 0 ? `+${formatDuration(BigInt(Math.round(elapsed)))}` : undefined;
}

function textPart(text: string | undefined): vscode.InlayHintLabelPart | undefined {
  if (text === undefined) return undefined;
  if (text.length <= maxLength) return new vscode.InlayHintLabelPart(text);
  const part = new vscode.InlayHintLabelPart(`${text.slice(0, maxLength)}…`);
  part.tooltip = text;
  return part;
}
