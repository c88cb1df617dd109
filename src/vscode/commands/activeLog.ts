import * as vscode from 'vscode';
import type { LogRow } from '../../answers/input/namedLog';
import { VisibleEvents } from '../../answers/decoded/visibleEvents';
import {
  parseDecodedUri,
  type DecodedAddress,
  type IncidentLookup,
} from '../addresses/decodedAddress';
import { eventStart, responseStart } from '../editor/eventRange';
import { auditLanguage, isAudit } from '../platform/languageIds';
import { maxSyncedBytes } from '../editor/largeTabs';
import { activeExplorerUri } from '../explorer/editorTabs';
import type { ExplorerTab } from '../explorer/explorerTab';
import { eventIdOfRow } from '../../answers/explorerModel/columns/eventIds';
import { HumanError } from '../../sources/humanError';
import type { CommandContext } from './context';
import { revealPosition } from './goTo/showAt';
import { isCursorUnmoved, selectedLines, selectedRows } from '../editor/selectedEvents';
import { explorerUri } from '../addresses/explorerAddress';
import type { SourceLog } from '../decodedText/sourceLogs';
import { clusterInPath } from '../../log/syntax/streamNames';
import { activeTabUri } from '../platform/openTexts';
import { tryStat } from '../files/atomicFiles';

/** The events a command acts on. */
export interface ChosenEvents {
  readonly address: DecodedAddress;
  readonly logs: readonly SourceLog[];
  /** The event at or before the cursor. */
  readonly event: LogRow | undefined;
  /** The selected events in display order, without duplicates. */
  readonly selected: readonly LogRow[];
  /** Whether the logs are still loading. */
  readonly isReading?: boolean;
  readonly withIncidents?: IncidentLookup | undefined;
}

/** The events in the active editor (raw, decoded or explorer) and the cursor's position in them. */
export interface ActiveLog extends ChosenEvents {
  readonly events: VisibleEvents;
  /** Index of the event at or before the cursor; -1 before the first. */
  readonly at: number;
  /** Cursor offset in the raw text (UTF-16 code units); undefined in other views. */
  readonly offset?: number;
  /** Moves the cursor to an event, or in raw text to a part of it, and reveals it. */
  readonly show: (entry: number, part?: 'response') => void;
}

export type LogContext = Pick<CommandContext, 'activeExplorer' | 'audit' | 'decoded' | 'logs'>;

/**
 * @param noLogMessage the error message
 * @throws HumanError if the active editor shows no log
 */
export async function getActiveLog(
  context: LogContext,
  noLogMessage = vscode.l10n.t('Open an audit log first, and put the cursor in it.'),
): Promise<ActiveLog> {
  const tab = context.activeExplorer();
  if (tab !== undefined) return readExplorer(tab);
  refuseDeadExplorer();
  const editor = vscode.window.activeTextEditor;
  const active =
    editor && ((await readDecodedView(editor, context)) ?? readRawLog(editor, context));
  if (active === undefined) throw await noLogError(noLogMessage);
  return active;
}

/**
 * Call it when there is no `activeExplorer`, so that a command does not ignore the search that the user sees.
 * @throws HumanError if the active tab is an explorer of an earlier extension host
 */
export function refuseDeadExplorer(): void {
  if (vscode.window.activeTextEditor === undefined && activeExplorerUri() !== undefined)
    throw new HumanError(
      vscode.l10n.t('This tab is not being updated. Run CloudHSM: Reload Events, then try again.'),
    );
}

/**
 * Checks that a command on a single event has one to act on.
 * @throws HumanError in an explorer that shows no selected row
 */
export function requireSelection(context: Pick<CommandContext, 'activeExplorer'>): void {
  if (context.activeExplorer()?.hasSelection === false)
    throw new HumanError(vscode.l10n.t('Select an event in the Events tab first.'));
}

/** The event at the cursor, if the active editor shows `chosen` as raw or decoded text. */
export async function findCursorEvent(
  context: LogContext,
  chosen: unknown,
): Promise<ReturnType<VisibleEvents['at']>> {
  const editor = vscode.window.activeTextEditor;
  if (!(chosen instanceof vscode.Uri) || editor?.document.uri.toString() !== chosen.toString())
    return undefined;
  if (!isAudit(editor.document) && parseDecodedUri(chosen) === undefined) return undefined;
  if (isCursorUnmoved(editor)) return undefined;
  const { events, at } = await getActiveLog(context);
  return events.at(at);
}

function readExplorer(tab: ExplorerTab): ActiveLog {
  const { events, at } = tab.events();
  const { address, source } = tab.document;
  const { logs } = tab;
  const { isReading, isFollowing, loaded } = source.loading;
  // The tab's model lags behind its loader. Ignore that in a live tab, which is nearly always behind.
  const isBehind =
    !isFollowing &&
    loaded.logs.some(({ log, notes }, at) => log !== logs[at]?.log || notes !== logs[at].notes);
  return {
    address: { sources: [explorerUri(address)], search: tab.fixedSearch },
    logs,
    event: events.at(at),
    selected: [],
    isReading: isReading || isBehind,
    withIncidents: (search) => tab.withIncidents(search),
    events,
    at,
    show: (entry) => {
      const event = events.at(entry);
      if (event !== undefined) tab.reveal(eventIdOfRow(event.auditLog.table, event.row));
    },
  };
}

async function readDecodedView(
  editor: vscode.TextEditor,
  { decoded }: LogContext,
): Promise<ActiveLog | undefined> {
  const { uri } = editor.document;
  const address = parseDecodedUri(uri);
  const view = await decoded.syncView(uri);
  if (address === undefined || view === undefined) return undefined;
  const events = VisibleEvents.fromView(view);
  const at = view.entryAtOrBefore(editor.selection.active.line);
  return {
    address,
    logs: decoded.logsOf(uri),
    withIncidents: () => decoded.incidentSearchOf(uri),
    event: view.eventAtOrBefore(editor.selection.active.line),
    selected: [...selectedLines(view, editor)],
    events,
    at,
    show: (entry) => {
      const line = view.parts.lineOfEntry[entry];
      if (line !== undefined) revealPosition(editor, new vscode.Position(line, 0));
    },
  };
}

function readRawLog(editor: vscode.TextEditor, { audit, logs }: LogContext): ActiveLog | undefined {
  const { document, selection } = editor;
  if (document.languageId !== auditLanguage) return undefined;
  const source = document.uri;
  const log = audit.readSync(document);
  const events = new VisibleEvents([log]);
  const offset = document.offsetAt(selection.active);
  const at = log.rowAtOrBefore(offset) ?? -1;
  return {
    address: { sources: [source], search: '' },
    logs: [{ source, log, name: logs.nameOf(source), cluster: clusterInPath(source.path) }],
    event: events.at(at),
    selected: [...selectedRows(log, editor)],
    events,
    at,
    offset,
    show: (row, part) =>
      revealPosition(editor, part === 'response' ? responseStart(log, row) : eventStart(log, row)),
  };
}

/** The active tab's file. Extensions see no editor for a file that is too large for them. */
export function activeFile(): vscode.Uri | undefined {
  const uri = activeTabUri();
  return uri?.scheme === 'file' ? uri : undefined;
}

/**
 * The error for a command run without a log. Extensions cannot see files over 50 MB, so for those
 * it offers the explorer instead of asking to open a log that is already open.
 * @param noLogMessage the message for any other editor
 */
async function noLogError(noLogMessage: string): Promise<HumanError> {
  const file = vscode.window.activeTextEditor === undefined ? activeFile() : undefined;
  const stat = file && (await tryStat(file));
  if (stat === undefined || stat.size <= maxSyncedBytes) return new HumanError(noLogMessage);
  return new HumanError(
    vscode.l10n.t(
      'This file is larger than 50 MB: VS Code does not let extensions read its text. The explorer reads any size.',
    ),
    'openLargeLog',
  );
}
