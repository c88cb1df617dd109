import * as vscode from 'vscode';
import { hostSlicing, inSlices } from '../../log/collections/slices';
import type { LogEvent } from '../../log/syntax/auditEvent';
import type { DecodedColumn } from '../../log/export/decodedColumns';
import { describeSenderColumn } from '../../cluster/describe/describeSender';
import { lineLink, type HoverContext } from '../../cluster/describe/hoverContext';
import { hoverTitle, prose, type HoverDescription } from '../../log/reference/hoverDescription';
import { emptyCell } from '../../log/export/decodedCell';
import { describeField } from '../../cluster/describe/describeField';
import type { Locale } from '../../log/time/moments';
import { renderHover } from './hoverMarkdown';
import { exactLine } from '../editor/decoded/decodedNavigation';
import { cellAt, type DecodedLookup } from '../editor/decoded/decodedViews';

/** Explains the cell under the mouse in a decoded view. */
export class DecodedHover implements vscode.HoverProvider {
  constructor(
    private readonly lookup: DecodedLookup,
    private readonly locale: Locale,
  ) {}

  async provideHover(
    document: vscode.TextDocument,
    position: vscode.Position,
  ): Promise<vscode.Hover | undefined> {
    const view = this.lookup(document.uri);
    const viewEvent = view?.eventAt(position.line);
    const log = viewEvent && view?.logs[viewEvent.log]?.log;
    if (view === undefined || viewEvent === undefined || log === undefined) return undefined;
    const cell = cellAt(view.columns, document, position);
    if (cell === undefined) return undefined;
    // The view itself replays only senders.
    const { set } = view.parts;
    const needsKeys =
      cell.column === 'subject' &&
      log.table.hasKey(viewEvent.row, Boolean) &&
      set.refusal === undefined;
    const record = needsKeys ? await inSlices(set.replay(), hostSlicing) : undefined;
    const context: HoverContext = {
      log,
      row: viewEvent.row,
      logNumber: viewEvent.log,
      record: record ?? view.parts.records,
      cluster: record && { record, logs: view.logs },
      names: view.parts.names,
      locate: (number, row) => {
        const line = exactLine(view, { log: number, row });
        return line === undefined ? undefined : lineLink(line);
      },
    };
    const descriptions = this.describeCell(cell.column, cell.text, context);
    if (descriptions.length === 0) return undefined;
    return new vscode.Hover(
      linkPagesOnce(descriptions).map((one) => renderHover(one, document.uri)),
      new vscode.Range(position.line, cell.start, position.line, cell.start + cell.text.length),
    );
  }

  private describeCell(
    column: DecodedColumn,
    text: string,
    context: HoverContext,
  ): readonly HoverDescription[] {
    if (column === 'copies') return text === emptyCell ? [] : [describeCopies(text)];
    if (column === 'by') return [describeSenderColumn(context) ?? []].flat();
    const event = context.log.event(context.row);
    const fields = fieldsByColumn[column].flatMap(
      (wanted) => event.fields.find(({ id }) => id === wanted) ?? [],
    );
    // The cell shows each key once, and leaves out handle 0.
    const isShown = ({ id, value }: (typeof fields)[number], at: number): boolean =>
      !/key$/i.test(id) || (value !== '0' && fields.findIndex((one) => one.value === value) === at);
    return fields.filter(isShown).map((field) => describeField(field, event, this.locale, context));
  }
}

/** Removes repeated links to a documentation page, keeping the last. */
function linkPagesOnce(descriptions: readonly HoverDescription[]): readonly HoverDescription[] {
  return descriptions.map((one) =>
    one === descriptions.findLast(({ page }) => page?.url === one.page?.url)
      ? one
      : { ...one, page: undefined },
  );
}

function describeCopies(text: string): HoverDescription {
  return {
    title: hoverTitle(vscode.l10n.t('Same action'), text),
    paragraphs: [prose('Inferred: matching events that are close in time count as one action.')],
    reference: [prose('A client logs in to every HSM, and copies each new key to the other HSMs.')],
  };
}

/** The fields that each column shows, of audit events and then of certificate events. */
const fieldsByColumn: Readonly<Record<DecodedColumn, readonly LogEvent['fields'][number]['id'][]>> =
  {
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
