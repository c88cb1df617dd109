import * as vscode from 'vscode';
import type { AuditLog } from '../../../log/table/auditLog';
import { printable } from '../../../log/text/printable';
import { usecsToMs } from '../../../log/time/units';
import { parseSearchUri } from '../../addresses/legacyAddresses';
import { eventGoneError } from '../../streams/fetchedLog';
import { parseStreamUri, type StreamAddress, streamUri } from '../../addresses/streamAddress';
import { activeTabUri } from '../../platform/openTexts';
import { resultId } from '../../queries/resultDocuments';
import { HumanError } from '../../../sources/humanError';
import { rangeAround } from '../../../sources/model/timeRange';
import { requireSelection } from '../activeLog';
import type { CommandFactory, CommandContext } from '../context';
import { getChosenEvents } from '../export/chosenEvents';
import { withCancellableProgress } from '../../ui/progress';
import { showAt, showInText } from './showAt';
import { locateRowEvent } from '../../queries/rowEvents';

/** Goes from an explorer row, decoded line, search result or query result to the raw event. */
export const goToRawEvent: CommandFactory = (context) => async () => {
  requireSelection(context);
  const tab = context.activeExplorer();
  await showRawEvent(context);
  const text = vscode.window.activeTextEditor?.document.uri ?? activeTabUri();
  if (tab !== undefined && text !== undefined) (await context.explorers()).noteOrigin(text, tab);
};

async function showRawEvent(context: CommandContext): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  if (editor !== undefined && resultId(editor.document.uri) !== undefined) {
    await goToRowEvent(context, editor);
    return;
  }
  const client = context.activeExplorer()?.selectedClientRow;
  if (client !== undefined) {
    const { origin, name, log, row, isCompressed } = client;
    if (isCompressed === true) throw noLineError();
    if (origin === undefined)
      throw new HumanError(
        vscode.l10n.t(
          'Right-click {0} in the sidebar and choose Open Stream as Raw Text.',
          printable(name),
        ),
      );
    await showAt(vscode.Uri.parse(origin), new vscode.Position(log.lineNumber(row) - 1, 0));
    return;
  }
  const { logs, event } = await getChosenEvents(context);
  const named = logs[event?.log ?? 0];
  if (named === undefined) throw new HumanError(vscode.l10n.t('Select an event first.'));
  const { source, log, isExplored, rawOffset, locationOf } = named;
  const stream =
    parseSearchUri(source) ?? (isExplored === true ? parseStreamUri(source) : undefined);
  if (event === undefined) await showAt(source);
  else if (stream !== undefined) await showInStream(context, stream, log, event.row);
  else if (rawOffset !== undefined) {
    const document = await vscode.workspace.openTextDocument(source);
    await showAt(source, document.positionAt(rawOffset(event.row) ?? 0));
  } else if (locationOf === undefined) {
    await showAt(
      source,
      new vscode.Position(log.table.line(event.row), log.table.column(event.row)),
    );
  } else {
    const { line } = locationOf(event.row);
    if (line === undefined) throw noLineError();
    await showAt(source, new vscode.Position(line - 1, 0));
  }
}

function noLineError(): HumanError {
  return new HumanError(
    vscode.l10n.t(
      'This file is compressed or encoded, so the event has no line in it. The explorer shows its raw text.',
    ),
  );
}

/** Shows an event in its stream, with the events around it. */
async function showInStream(
  { streams }: Pick<CommandContext, 'streams'>,
  address: StreamAddress,
  log: AuditLog,
  row: number,
): Promise<void> {
  const time = Math.floor(usecsToMs(log.table.timeUsecs(row)));
  const eventText = log.eventText(row);
  const around = Number.isNaN(time) ? [] : [streamUri({ ...address, range: rangeAround(time) })];
  let unread: string | undefined;
  // An event's CloudWatch timestamp can be far from the time it prints.
  for (const uri of [...around, streamUri(address)]) {
    const isFound = await streams.owners.during([uri], async () => {
      const { text, missing } = await withCancellableProgress(
        vscode.l10n.t('Fetching log stream {0}', address.stream),
        (signal) => streams.openWith(uri, eventText, signal),
      );
      unread ??= missing;
      const offset = text.indexOf(eventText);
      if (offset >= 0) await showInText(uri, text, offset);
      return offset >= 0;
    });
    if (isFound) return;
  }
  throw eventGoneError(unread);
}

/** Goes from the query result row at the cursor to the event in its stream. */
async function goToRowEvent(
  context: CommandContext,
  { document, selection }: vscode.TextEditor,
): Promise<void> {
  const row = await context.results.rowAt(document.uri, selection.active.line);
  if (row === undefined) {
    throw new HumanError(vscode.l10n.t('Put the cursor on a row of the result first.'));
  }
  const location = await withCancellableProgress(
    vscode.l10n.t('Fetching the event and its context'),
    (signal) => locateRowEvent(context, row, signal),
  );
  if (location === undefined) {
    throw new HumanError(
      vscode.l10n.t(
        'This row stands for more than one event. Remove the stats command to get one row per event.',
      ),
    );
  }
  const { uri, text, offset } = location;
  await context.streams.owners.during([uri], () => showInText(uri, text, offset));
}
