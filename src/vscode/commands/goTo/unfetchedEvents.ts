/** A raw stream's tab has only part of its stream, so an event that is not there may still exist. */
import * as vscode from 'vscode';
import { VisibleEvents } from '../../../answers/decoded/visibleEvents';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { formatErrorForLog } from '../../../sources/errorText';
import { streamUri } from '../../addresses/streamAddress';
import { executeCommand } from '../../platform/commandIds';
import { countLineBreaks, waitForLineCount } from '../../streams/editorPositions';
import type { FetchedLog } from '../../streams/fetchedLog';
import { showStatusNote } from '../../ui/statusNote';
import { type ActiveLog, getActiveLog } from '../activeLog';
import type { CommandContext } from '../context';
import { withErrorReporting } from '../errorReporting';
import { fetchOlderEvents } from '../streams';
import { editorBehindError } from './showAt';

/** The event that a command looks for. */
export interface Destination {
  /** Whether it may lie before the first event of the tab. */
  readonly mayBeOlder: boolean;
  /** What to say if there is none, without a full stop: `No failure above`. */
  readonly absence: string;
  /** Moves the cursor to it. False if the log does not have it. */
  readonly reach: (log: ActiveLog) => boolean;
}

/** One click fetches at most this many pages, of up to 1 MB each. */
const maxPages = 10;

function listFetchedLogs(
  { streams }: CommandContext,
  { address }: ActiveLog,
): readonly FetchedLog[] {
  return address.sources.flatMap((uri) => streams.get(uri) ?? []);
}

export function canFetchOlder(context: CommandContext, log: ActiveLog): boolean {
  return listFetchedLogs(context, log).some(({ hasOlder, isRange }) => hasOlder && !isRange);
}

/** Goes to an event. If the tab has none, says what it has not fetched, and offers that. */
export function goToOrOffer(
  context: CommandContext,
  log: ActiveLog,
  destination: Destination,
): void {
  if (destination.reach(log)) return;
  const { t } = vscode.l10n;
  const { absence, mayBeOlder } = destination;
  const editor = vscode.window.activeTextEditor;
  const fetched = listFetchedLogs(context, log);
  const missing = fetched.find((one) => one.missing !== undefined)?.missing;
  const range = fetched.find(({ isRange }) => isRange);
  const offer = (sentence: string, button: string, run: () => Thenable<unknown>): void => {
    const accept = withErrorReporting(
      async () => {
        if (editor !== undefined)
          await vscode.window.showTextDocument(editor.document, editor.viewColumn);
        await run();
      },
      (error) => context.log.error(formatErrorForLog(error)),
    );
    // The command does not wait, because a notification may never be answered.
    void vscode.window
      .showInformationMessage(withoutLinks(sentence), button)
      .then((chosen) => (chosen === undefined ? undefined : accept()));
  };
  if (missing !== undefined) {
    offer(
      t('{0} among the fetched events. {1}', absence, missing),
      t('Fetch What Is Missing'),
      () => executeCommand('cloudhsm.openNewerEvents'),
    );
  } else if (range !== undefined) {
    const { connection, logGroup, stream } = range.address;
    offer(
      t('{0} in this tab, which has only a time range of its stream.', absence),
      t('Open Stream Decoded'),
      () => executeCommand('cloudhsm.explore', streamUri({ connection, logGroup, stream })),
    );
  } else if (mayBeOlder && canFetchOlder(context, log)) {
    offer(
      t('{0} among the fetched events. The stream may have older ones.', absence),
      t('Fetch Older Events'),
      async () => fetchUntilReached(context, await getActiveLog(context), destination),
    );
  } else showStatusNote([`${absence}.`]);
}

/** Goes to an event, and first adds older events to the active tab until it has that one. */
export async function fetchUntilReached(
  context: CommandContext,
  active: ActiveLog,
  destination: Destination,
): Promise<void> {
  const { streams, decoded } = context;
  const document = vscode.window.activeTextEditor?.document;
  const targets = active.address.sources.filter((uri) => streams.get(uri) !== undefined);
  if (document === undefined || targets.length === 0) {
    goToOrOffer(context, active, destination);
    return;
  }
  const isActive = (): boolean => vscode.window.activeTextEditor?.document === document;
  let pages = 0;
  const needsMore = async (): Promise<boolean> =>
    pages++ < maxPages &&
    canFetchOlder(context, active) &&
    !destination.reach(keepPosition(active, await previewLog(context, document.uri, active))) &&
    isActive();
  if (await needsMore()) await fetchOlderEvents(context, targets, needsMore);
  if (!isActive()) return;
  // A decoded view is built before its lines can be counted.
  await decoded.read(document.uri);
  const isCurrent = await waitForLineCount(
    document,
    () => decoded.get(document.uri)?.lineCount ?? countLineBreaks(streams.get(document.uri)?.text),
  );
  if (!isActive()) return;
  if (!isCurrent) throw editorBehindError();
  goToOrOffer(context, keepPosition(active, await getActiveLog(context)), destination);
}

/** The log as its tab will have it once it shows all fetched events. It moves no cursor. */
async function previewLog(
  { decoded, logs }: CommandContext,
  tab: vscode.Uri,
  { address, selected }: ActiveLog,
): Promise<ActiveLog> {
  const built = await decoded.read(tab);
  const sourceLogs = built?.logs ?? [(await logs.open(tab)) ?? []].flat();
  const events =
    built === undefined
      ? new VisibleEvents(sourceLogs.map(({ log }) => log))
      : VisibleEvents.fromView(built.view);
  const cursor = { at: -1, event: undefined, selected, show: () => undefined };
  return { address, logs: sourceLogs, events, ...cursor };
}

/** Stays at the same event after older ones were added. VS Code may report the new text before the moved cursor. */
function keepPosition(before: ActiveLog, grown: ActiveLog): ActiveLog {
  const event = before.events.at(Math.max(before.at, 0));
  if (event === undefined) return grown;
  const rowsToEnd = event.auditLog.length - event.row;
  const at = grown.events.findNeighbour(
    -1,
    'next',
    (table, row, log) => log === event.log && table.length - row === rowsToEnd,
  );
  return at === undefined ? grown : { ...grown, at, event: grown.events.at(at) };
}
