import * as vscode from 'vscode';
import { inBatches } from '../../../log/collections/batches';
import {
  exportSteps,
  includesSenders,
  type EventList,
  type ExportedRow,
  type ExportFormat,
} from '../../../answers/export/exportedEvents';
import { toExportSource } from '../../export/exportSource';
import { hostSlicing, inSlices, type Steps } from '../../../log/collections/slices';
import { bareName } from '../../addresses/tabName';
import { writeFileAtomically } from '../../files/atomicFiles';
import type { VisibleClientRows } from '../../../answers/explorerModel/client/clientSelection';
import { listMissing } from '../../../answers/input/namedLog';
import type { CommandFactory } from '../context';
import { askForExportChoice, waitForEvents } from './chosenEvents';
import { askForTarget, proposeFolder, offerToOpenEvents } from './exportTarget';
import { withCancellableProgress } from '../../ui/progress';
import { confirm, pickItem, withFocus } from '../../ui/prompts';

/** Writes the events and client lines that the editor shows, or the selected ones, into a file. */
export const exportEvents: CommandFactory = (context) => async () => {
  const tab = context.activeExplorer();
  const chosen = await waitForEvents(context, tab, 'matches');
  const clients = await tab?.findClientRows();
  let choice = await askForExportChoice(chosen, context.nowMs(), clients?.count);
  if (choice === undefined) return;
  if (!choice.isSelection && !(await confirmPartialExport(choice.list))) return;
  const format = await askForFormat();
  if (format === undefined) return;
  if (chosen.isReading === true && includesSenders(format.format)) {
    const { logs } = await waitForEvents(context, tab, 'senders');
    choice = await askForExportChoice({ ...chosen, logs }, context.nowMs(), clients?.count);
    if (choice === undefined) return;
  }
  const list = await inSlices(mergeClientRows(choice.list, clients), hostSlicing);
  const [source, second] = chosen.address.sources;
  // The tab of a stream reads its whole cluster, but has the stream's name.
  const named = tab?.document.address.kind === 'cluster' ? tab.document.uri : source;
  const stem = `${named ? bareName(named) : 'events'}${second ? '-merged' : ''}`;
  const file = `${stem}-${format.format === 'table' ? 'table' : 'events'}${format.description}`;
  const target = await askForTarget(vscode.l10n.t('Export events'), proposeFolder(source), file);
  if (target === undefined) return;
  await withCancellableProgress(
    vscode.l10n.t('Exporting {0} events', list.events.length.toLocaleString(vscode.env.language)),
    async (signal, progress) => {
      const bytes = await inSlices(exportSteps(list, format.format, progress), hostSlicing, signal);
      signal.throwIfAborted();
      await writeFileAtomically(target, bytes);
    },
  );
  await offerToOpenEvents(target, list.events.length);
};

/** Merges client rows into the events by time. */
function* mergeClientRows(
  list: EventList,
  clients: VisibleClientRows | undefined,
): Steps<EventList<ExportedRow>> {
  if (clients === undefined) return list;
  const { rows, found, hsms } = clients;
  const files = rows.logs.map(({ origin, name }) =>
    origin === undefined ? name : toExportSource(vscode.Uri.parse(origin)).file,
  );
  const merged: ExportedRow[] = [];
  let next = 0;
  yield* inBatches(0, rows.length, (from, to) => {
    for (let clientIndex = from; clientIndex < to; clientIndex++) {
      if (found[clientIndex] === 0) continue;
      for (let event = list.events[next]; event !== undefined; event = list.events[++next]) {
        if (
          (list.logs[event.log]?.log.table.timeUsecs(event.row) ?? NaN) >
          (rows.times[clientIndex] ?? 0)
        )
          break;
        merged.push(event);
      }
      const { log, index, row, name } = rows.at(clientIndex);
      merged.push({ client: log, row, name, file: files[index] ?? '' });
    }
  });
  return { ...list, hsms, events: merged.concat(list.events.slice(next)) };
}

/** Asks for confirmation if events are known to be missing, since the file cannot record that. */
async function confirmPartialExport({ logs }: EventList): Promise<boolean> {
  const missing = listMissing(logs);
  if (missing.length === 0) return true;
  const question = vscode.l10n.t('Export although events may be missing?');
  const yes = vscode.l10n.t('Export What Is Shown');
  return withFocus(() => confirm(question, missing.join('\n\n'), yes));
}

/** The description is the file's extension. */
type Format = vscode.QuickPickItem & { format: ExportFormat; description: string };

async function askForFormat(): Promise<Format | undefined> {
  const items: Format[] = [
    {
      label: vscode.l10n.t('JSON lines'),
      description: '.ndjson',
      detail: vscode.l10n.t('One JSON object per event, as the command line writes it'),
      format: 'ndjson',
    },
    {
      label: vscode.l10n.t('JSON lines with who did it'),
      description: '.ndjson',
      detail: vscode.l10n.t('Format version 2, which adds the user who sent each command'),
      format: 'ndjson-who',
    },
    {
      label: vscode.l10n.t('CSV'),
      description: '.csv',
      detail: vscode.l10n.t('Every field in a column of its own; nothing in it runs as a formula'),
      format: 'csv',
    },
    {
      label: vscode.l10n.t('Table for a spreadsheet'),
      description: '.csv',
      detail: vscode.l10n.t('When, who and what happened, in the words of the explorer'),
      format: 'table',
    },
    {
      label: vscode.l10n.t('Raw text'),
      description: '.log',
      detail: vscode.l10n.t(
        'The text of the events as it is stored, in UTF-8, with a blank line after each',
      ),
      format: 'raw',
    },
  ];
  return pickItem(items, { title: vscode.l10n.t('Export as') });
}
