import * as vscode from 'vscode';
import type { DecodedView } from '../audit/decoded/decodedView';
import { ShownEvents } from '../audit/decoded/shownEvents';
import { decodedAddress } from '../documents/asText/decodedAddress';
import { eventStart } from '../editor/eventRange';
import { auditLanguage, isAudit } from '../editor/languages';
import { maxSyncedBytes } from '../editor/largeTabs';
import type { ExplorerTab } from '../explorer/explorerTab';
import { idOfRow } from '../explorerModel/columns/eventIds';
import { HumanError } from '../sources/humanError';
import type { Context } from './context';

/** The events in the active editor (raw, decoded or explorer) and the cursor's position in them. */
export interface ActiveLog {
  readonly events: ShownEvents;
  /** Index of the event at or before the cursor; -1 before the first. */
  readonly at: number;
  /** Cursor offset in the raw text (UTF-16 code units); undefined in other views. */
  readonly offset: number | undefined;
  /** Moves the cursor to an event and reveals it. */
  readonly show: (entry: number) => void;
}

type LogContext = Pick<Context, 'activeExplorer' | 'audit' | 'decoded'>;

/** @throws HumanError if the active editor shows no log */
export async function activeLog({
  activeExplorer,
  audit,
  decoded,
}: LogContext): Promise<ActiveLog> {
  const tab = activeExplorer();
  if (tab !== undefined) return inExplorer(tab);
  const editor = vscode.window.activeTextEditor;
  const uri = editor?.document.uri;
  const view = uri && (await decoded.current(uri));
  if (editor !== undefined && view !== undefined) return inView(editor, view);
  if (editor?.document.languageId !== auditLanguage) {
    throw await noLogError(vscode.l10n.t('Open an audit log first, and put the cursor in it.'));
  }
  const { document, selection } = editor;
  const log = audit.log(document);
  const offset = document.offsetAt(selection.active);
  return {
    events: ShownEvents.ofLog(log),
    at: log.rowAtOrBefore(offset) ?? -1,
    offset,
    show: (row) => reveal(editor, eventStart(log, row)),
  };
}

/** The event at the cursor, if the active editor shows `chosen` as raw or decoded text. */
export async function cursorEvent(
  context: LogContext,
  chosen: unknown,
): Promise<ReturnType<ShownEvents['at']>> {
  const document = vscode.window.activeTextEditor?.document;
  if (!(chosen instanceof vscode.Uri) || document?.uri.toString() !== chosen.toString())
    return undefined;
  if (!isAudit(document) && decodedAddress(chosen) === undefined) return undefined;
  // A cursor at the very start has not been moved.
  if (vscode.window.activeTextEditor?.selection.active.isEqual(new vscode.Position(0, 0)))
    return undefined;
  const { events, at } = await activeLog(context);
  return events.at(at);
}

function inExplorer(tab: ExplorerTab): ActiveLog {
  const { events, at } = tab.events();
  const show = (entry: number): void => {
    const event = events.at(entry);
    if (event !== undefined) tab.reveal(idOfRow(event.of.table, event.row));
  };
  return { events, at, offset: undefined, show };
}

function inView(editor: vscode.TextEditor, view: DecodedView): ActiveLog {
  return {
    events: ShownEvents.ofView(view),
    at: view.entryAtOrBefore(editor.selection.active.line),
    offset: undefined,
    show: (entry) => {
      const line = view.parts.lineOfEntry[entry];
      if (line !== undefined) reveal(editor, new vscode.Position(line, 0));
    },
  };
}

function reveal(editor: vscode.TextEditor, position: vscode.Position): void {
  editor.selection = new vscode.Selection(position, position);
  editor.revealRange(
    new vscode.Range(position, position),
    vscode.TextEditorRevealType.InCenterIfOutsideViewport,
  );
}

/** The active tab's URI, even if VS Code failed to open it and there is no editor. */
export function activeTabUri(): vscode.Uri | undefined {
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  return input instanceof vscode.TabInputText ? input.uri : undefined;
}

/** The active tab's file. Extensions see no editor for a file that is too large for them. */
export function activeFile(): vscode.Uri | undefined {
  const uri = activeTabUri();
  return uri?.scheme === 'file' ? uri : undefined;
}

/**
 * The error for a command run without a log. Extensions cannot see files over 50 MB, so for those
 * it offers the explorer instead of asking to open a log that is already open.
 * @param otherwise the message for any other editor
 */
export async function noLogError(otherwise: string): Promise<HumanError> {
  const file = vscode.window.activeTextEditor === undefined ? activeFile() : undefined;
  if (file === undefined) return new HumanError(otherwise);
  const size = await vscode.workspace.fs.stat(file).then(
    (found) => found.size,
    () => 0, // deleted
  );
  if (size <= maxSyncedBytes) return new HumanError(otherwise);
  return new HumanError(
    vscode.l10n.t(
      'This file is larger than 50 MB: VS Code does not let extensions read its text. The explorer reads any size.',
    ),
    'openLargeLog',
  );
}
