import * as vscode from 'vscode';
import {
  fieldOf,
  type AuditEvent,
  type AuditField,
  type CertificateField,
} from '../../audit/event/auditEvent';
import type { DecodedColumn } from '../../audit/decoded/decodedColumns';
import type { DecodedView, ShownEvent } from '../../audit/decoded/decodedView';
import { describeActor } from '../../audit/describe/describeWho';
import type { Description } from '../../audit/describe/description';
import { none } from '../../audit/decoded/decodedCell';
import { printedActor } from '../../audit/record/actors';
import { describeCertificateField } from '../../audit/describe/describeCertificateField';
import { describeField } from '../../audit/describe/describeField';
import type { Locale } from '../../audit/time/moments';
import { descriptionMarkdown } from '../descriptionMarkdown';
import { loginLine } from './decodedNavigation';
import { cellsOf } from './decodedViews';

/** Returns the view behind a decoded document. */
export type DecodedLookup = (uri: vscode.Uri) => DecodedView | undefined;

/** Explains the cell under the mouse in a decoded view. */
export class DecodedHover implements vscode.HoverProvider {
  constructor(
    private readonly lookup: DecodedLookup,
    private readonly locale: Locale,
  ) {}

  provideHover(document: vscode.TextDocument, position: vscode.Position): vscode.Hover | undefined {
    const view = this.lookup(document.uri);
    const shown = view?.eventAt(position.line);
    const log = shown && view?.logs[shown.log]?.log;
    if (view === undefined || shown === undefined || log === undefined) return undefined;
    const cell = cellsOf(view.columns, document.lineAt(position.line).text).find(
      ({ start, text }) => position.character >= start && position.character <= start + text.length,
    );
    if (cell === undefined) return undefined;
    const { row } = shown;
    const event = log.event(row);
    const descriptions =
      cell.column === 'copies'
        ? copies(cell.text)
        : cell.column === 'by'
          ? who(view, shown)
          : event.kind === 'audit'
            ? auditFields(event, cell.column).map((field) =>
                describeField(field, log, row, this.locale),
              )
            : certificateFields(event.fields, cell.column).map((field) =>
                describeCertificateField(field, log, this.locale),
              );
    if (descriptions.length === 0) return undefined;
    return new vscode.Hover(
      descriptions.map((one) => descriptionMarkdown(one, document.uri)),
      new vscode.Range(position.line, cell.start, position.line, cell.start + cell.text.length),
    );
  }
}

/** Who sent the command, with a link to the login if it is in the view. */
function who(view: DecodedView, event: ShownEvent): readonly Description[] {
  const table = view.logs[event.log]?.log.table;
  const actor = view.parts.records?.by(event.log, event.row);
  if (table === undefined || actor === undefined) return [];
  const line = loginLine(view, event);
  const isPrinted = printedActor(table, event.row) !== undefined;
  const login =
    line === undefined ? undefined : { place: vscode.l10n.t('line {0}', line + 1), line };
  return [describeActor(actor, isPrinted, login)];
}

function copies(text: string): readonly Description[] {
  if (text === none) return [];
  return [
    {
      title: vscode.l10n.t('Same action: {0}', text),
      sentences: [
        vscode.l10n.t(
          'Inferred, not logged: a client logs in to every HSM of a cluster, and a new key is extracted from one HSM and inserted into the others under the same handle. Matching events close in time are treated as one action.',
        ),
      ],
      facts: [],
      link: undefined,
    },
  ];
}

function auditFields(event: AuditEvent, column: DecodedColumn): readonly AuditField[] {
  const pick = (...ids: Parameters<typeof fieldOf>[1][]): AuditField[] =>
    ids.flatMap((id) => fieldOf(event, id) ?? []);
  switch (column) {
    case 'time':
      return pick('time');
    case 'sequence':
      return pick('sequence', 'rebootCounter');
    case 'reboot':
      return pick('rebootCounter');
    case 'session':
      return pick('sessionHandle');
    case 'opcode':
    case 'meaning':
    case 'category':
      return pick('opcode');
    case 'subject':
      return pick(
        'targetUserName',
        'targetUserType',
        'userName',
        'userType',
        'privateKey',
        'publicKey',
        'key',
      );
    case 'outcome':
    case 'response':
      return pick('response');
    case 'hsm':
    case 'by':
    case 'copies':
      return [];
  }
}

function certificateFields(
  fields: readonly CertificateField[],
  column: DecodedColumn,
): readonly CertificateField[] {
  const ids: Readonly<Record<DecodedColumn, CertificateField['id'] | undefined>> = {
    time: 'timestamp',
    outcome: 'response',
    opcode: 'opCode',
    subject: 'objectHandle',
    response: 'response',
    meaning: 'opCode',
    hsm: undefined,
    by: undefined,
    sequence: undefined,
    reboot: undefined,
    session: undefined,
    category: 'opCode',
    copies: undefined,
  };
  return fields.filter(({ id }) => id === ids[column]);
}
