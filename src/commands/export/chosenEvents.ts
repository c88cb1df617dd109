import * as vscode from 'vscode';
import { clusterInPath } from '../../audit/containers/streamNames';
import type { ShownEvent } from '../../audit/decoded/decodedView';
import { foundOrder } from '../../audit/decoded/foundOrder';
import type { EventOrder } from '../../audit/decoded/mergedOrder';
import { viewRecords } from '../../audit/decoded/viewRecords';
import { hostSlicing, inSlices } from '../../audit/slices';
import {
  type DecodedAddress,
  decodedAddress,
  wantedEvents,
} from '../../documents/asText/decodedAddress';
import type { SourceLog } from '../../documents/asText/sourceLogs';
import { explorerUri } from '../../documents/explorerAddress';
import type { EventList } from '../../documents/export/exportedEvents';
import { auditLanguage } from '../../editor/languages';
import { selectedLines, selectedRows } from '../../editor/selectedEvents';
import { HumanError } from '../../sources/humanError';
import { noLogError } from '../activeLog';
import type { Context } from '../context';

/** The events a command acts on: those in the active editor (raw, decoded or explorer). */
export interface ChosenEvents {
  readonly address: DecodedAddress;
  readonly logs: readonly SourceLog[];
  /** The event at or before the cursor. */
  readonly event: ShownEvent | undefined;
  /** The selected events in display order, without duplicates; undefined if there are none. */
  readonly selected: readonly ShownEvent[] | undefined;
  /** Whether the logs are still loading. */
  readonly isReading?: boolean;
}

/** @throws HumanError if the active editor shows no audit events, nor client lines that the command takes */
export async function chosenEvents(
  {
    audit,
    decoded,
    logs: sources,
    activeExplorer,
  }: Pick<Context, 'activeExplorer' | 'audit' | 'decoded' | 'logs'>,
  { takesClients = false } = {},
): Promise<ChosenEvents> {
  const tab = activeExplorer();
  if (tab !== undefined) {
    if (!takesClients && tab.hasClientLogs && tab.logs.every(({ log }) => log.length === 0))
      throw new HumanError(
        vscode.l10n.t(
          'This command is for audit events. To export client lines, use Export Events.',
        ),
      );
    const { events, at } = tab.events();
    const { address, explored } = tab.document;
    return {
      address: { sources: [explorerUri(address)], search: tab.fixedSearch },
      logs: tab.logs,
      event: events.at(at),
      selected: undefined,
      isReading: explored.reading.isReading,
    };
  }
  const editor = vscode.window.activeTextEditor;
  const address = editor && decodedAddress(editor.document.uri);
  if (editor !== undefined && address !== undefined) {
    const view = await decoded.current(editor.document.uri);
    const selected = view === undefined ? [] : [...selectedLines(view, editor)];
    return {
      address,
      logs: decoded.logsOf(editor.document.uri),
      event: view?.eventAtOrBefore(editor.selection.active.line),
      selected: selected.length > 0 ? selected : undefined,
    };
  }
  if (editor?.document.languageId !== auditLanguage) {
    throw await noLogError(vscode.l10n.t('Open an audit log or the explorer first.'));
  }
  const { document, selection } = editor;
  const log = audit.log(document);
  const row = log.rowAtOrBefore(document.offsetAt(selection.active));
  const selected = [...selectedRows(log, editor)];
  return {
    address: { sources: [document.uri], search: '' },
    logs: [
      {
        source: document.uri,
        log,
        name: sources.nameOf(document.uri),
        cluster: clusterInPath(document.uri.path),
      },
    ],
    event: row === undefined ? undefined : { log: 0, row },
    selected: selected.length > 0 ? selected : undefined,
  };
}

/** Like `chosenEvents`, but throws while the logs are still loading. */
export async function allChosenEvents(
  ...args: Parameters<typeof chosenEvents>
): Promise<ChosenEvents> {
  const chosen = await chosenEvents(...args);
  if (chosen.isReading === true)
    throw new HumanError(
      vscode.l10n.t('The logs are still being read. Try again when that is done.'),
      'retry',
    );
  return chosen;
}

/** Narrows logs to a contiguous part: in evidence and reports, unread events would look lost. */
export async function contiguousEvents(
  context: Parameters<typeof chosenEvents>[0],
): Promise<ChosenEvents> {
  const chosen = await allChosenEvents(context);
  if (chosen.logs.every(({ unbroken }) => unbroken === undefined)) return chosen;
  return {
    ...chosen,
    logs: chosen.logs.map((log) => log.unbroken?.() ?? log),
    event: undefined,
    selected: undefined,
  };
}

export interface ExportChoice {
  readonly list: EventList;
  readonly isSelection: boolean;
}

/**
 * The events to export: all that the editor shows or, if the user prefers, the selection.
 * @param now Unix ms
 * @param clientLines how many will be exported with the events
 * @returns undefined on Escape
 */
export async function exportChoice(
  { address, logs, selected }: ChosenEvents,
  now: number,
  clientLines = 0,
): Promise<ExportChoice | undefined> {
  const sources = logs.map(({ source }) => source);
  const wanted = wantedEvents(address, logs, now);
  // Includes events that did not fit in the tab.
  const order = foundOrder(
    wanted,
    wanted.search && (await inSlices(viewRecords(logs), hostSlicing)),
  );
  const all = (): ExportChoice => ({
    list: { sources, logs, events: allEvents(order, order.length + clientLines) },
    isSelection: false,
  });
  if (selected === undefined) return all();
  const count = ({ length }: { readonly length: number }): string =>
    length === 1
      ? vscode.l10n.t('1 event')
      : vscode.l10n.t('{0} events', length.toLocaleString(vscode.env.language));
  const items = [
    { label: vscode.l10n.t('The selection'), description: count(selected), isSelection: true },
    {
      label: vscode.l10n.t('Everything shown'),
      description: count(order),
      isSelection: false,
    },
  ];
  const title = vscode.l10n.t('Export which events?');
  const chosen = await vscode.window.showQuickPick(items, { title });
  if (chosen === undefined) return undefined;
  const { isSelection } = chosen;
  return isSelection ? { list: { sources, logs, events: selected }, isSelection } : all();
}

/** Exports are built in memory. */
const maxEvents = 1_500_000;

function allEvents(order: EventOrder, total: number): readonly ShownEvent[] {
  if (total === 0) throw new HumanError(vscode.l10n.t('There is no event to export here.'));
  if (total > maxEvents) {
    throw new HumanError(
      vscode.l10n.t(
        'More than 1.5 million events cannot be exported here. Narrow the search, or use cloudhsm-logs decode.',
      ),
    );
  }
  return Array.from(order.rows, (row, entry) => ({ log: order.logs[entry] ?? 0, row }));
}
