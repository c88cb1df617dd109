import * as vscode from 'vscode';
import type { LogEvent } from '../../../log/event/auditEvent';
import type { DecodedColumn } from '../../../log/export/decodedColumns';
import type { DecodedView } from '../../../answers/decoded/decodedView';
import type { ShownEvent } from '../../../answers/namedLog';
import { describeActor } from '../../../cluster/describe/describeWho';
import type { Description } from '../../../log/reference/description';
import { none } from '../../../log/export/decodedCell';
import { printedActor } from '../../../log/event/who';
import { describeField } from '../../../cluster/describe/describeField';
import type { Locale } from '../../../log/time/moments';
import { descriptionMarkdown } from '../descriptionMarkdown';
import { loginLine } from './decodedNavigation';
import { cellAt, type DecodedLookup } from './decodedViews';
import { describeLabel } from '../../../cluster/describe/describeLabel';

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
    const cell = cellAt(view.columns, document, position);
    if (cell === undefined) return undefined;
    const { row } = shown;
    const event = log.event(row);
    const ids = fieldsOf[cell.column];
    const descriptions =
      cell.column === 'copies'
        ? copies(cell.text)
        : cell.column === 'by'
          ? who(view, shown)
          : ids
              .flatMap((wanted) => event.fields.find(({ id }) => id === wanted) ?? [])
              .flatMap((field) => [
                ...describeLabel(field, log.table.time(row), view.parts.names),
                describeField(field, event, this.locale, { log, row }),
              ]);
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
          'Inferred, not logged: matching events that are close in time count as one action. A client logs in to every HSM, and copies each new key to the other HSMs.',
        ),
      ],
      facts: [],
      link: undefined,
    },
  ];
}

/** The fields that each column shows, of audit events and then of certificate events. */
const fieldsOf: Readonly<Record<DecodedColumn, readonly LogEvent['fields'][number]['id'][]>> = {
  time: ['time', 'timestamp'],
  outcome: ['response'],
  opcode: ['opcode', 'opCode'],
  subject: [
    'targetUserName',
    'targetUserType',
    'userName',
    'userType',
    'privateKey',
    'publicKey',
    'key',
    'objectHandle',
  ],
  by: [],
  response: ['response'],
  meaning: ['opcode', 'opCode'],
  hsm: [],
  sequence: ['sequence', 'rebootCounter'],
  reboot: ['rebootCounter'],
  session: ['sessionHandle'],
  category: ['opcode', 'opCode'],
  copies: [],
};
