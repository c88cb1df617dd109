import * as vscode from 'vscode';
import { withoutLinks } from '../../audit/text/withoutLinks';
import {
  exportPieces,
  type EventList,
  type ExportFormat,
} from '../../documents/export/exportedEvents';
import { hostSlicing, inSlices } from '../../audit/slices';
import { baseName, bareName } from '../../documents/files/tabName';
import { joinedBytes, writeFileAtomically } from '../../documents/files/atomicFiles';
import type { CommandFactory } from '../context';
import { allChosenEvents, auditOnlyMessage, exportChoice } from './chosenEvents';
import { askForTarget, folderOf, offerToOpen } from './exportTarget';
import { withCancellableProgress } from '../progress';

/** Writes the events that the editor shows, or the selected ones, into a file. */
export const exportEvents: CommandFactory = (context) => async () => {
  const chosen = await allChosenEvents(context);
  const choice = await exportChoice(chosen, context.clock());
  if (choice === undefined) return;
  const { list } = choice;
  if (!choice.isSelection && !(await acceptsPart(list, context.activeExplorer()?.hasClientLogs)))
    return;
  const format = await askForFormat();
  if (format === undefined) return;
  const target = await targetOf(chosen.address.sources, list, format);
  if (target === undefined) return;
  await withCancellableProgress(
    vscode.l10n.t('Exporting {0} events', list.events.length.toLocaleString(vscode.env.language)),
    async (signal, progress) => {
      const bytes = await exported(list, format.format, signal, progress);
      signal.throwIfAborted();
      await writeFileAtomically(target, bytes);
    },
  );
  const { length } = list.events;
  const count = length.toLocaleString(vscode.env.language);
  const name = baseName(target);
  await offerToOpen(
    target,
    length === 1
      ? vscode.l10n.t('1 event is in {0}.', name)
      : vscode.l10n.t('{0} events are in {1}.', count, name),
  );
};

/** Asks for confirmation if events are known to be missing, since the file cannot record that. */
async function acceptsPart({ logs }: EventList, hasClientLogs = false): Promise<boolean> {
  const missing = new Set(logs.flatMap((log) => log.missing ?? []));
  if (hasClientLogs) missing.add(auditOnlyMessage());
  if (missing.size === 0) return true;
  const accept = hasClientLogs
    ? vscode.l10n.t('Export the Audit Events')
    : vscode.l10n.t('Export What Is Shown');
  return (
    (await vscode.window.showWarningMessage(withoutLinks([...missing].join(' ')), accept)) ===
    accept
  );
}

async function exported(
  list: EventList,
  format: ExportFormat,
  signal: AbortSignal,
  progress: (part: number) => void,
): Promise<Uint8Array> {
  const encoder = new TextEncoder();
  const pieces: Uint8Array[] = [];
  function* steps(): Generator<undefined, void, undefined> {
    for (const { text, done } of exportPieces(list, format)) {
      pieces.push(encoder.encode(text));
      progress(done / Math.max(1, list.events.length));
      yield;
    }
  }
  await inSlices(steps(), hostSlicing, signal);
  return joinedBytes(pieces);
}

interface Format {
  readonly format: ExportFormat;
  readonly extension: string;
}

async function askForFormat(): Promise<Format | undefined> {
  const items = [
    {
      label: vscode.l10n.t('JSON lines'),
      description: '.ndjson',
      detail: vscode.l10n.t('One JSON object per event, as the command line writes it'),
      format: 'ndjson' as const,
      extension: 'ndjson',
    },
    {
      label: vscode.l10n.t('JSON lines with who did it'),
      description: '.ndjson',
      detail: vscode.l10n.t('Format version 2, as “cloudhsm-logs decode --who” writes it'),
      format: 'ndjson-who' as const,
      extension: 'ndjson',
    },
    {
      label: vscode.l10n.t('CSV'),
      description: '.csv',
      detail: vscode.l10n.t('For spreadsheets; nothing in it runs as a formula'),
      format: 'csv' as const,
      extension: 'csv',
    },
    {
      label: vscode.l10n.t('Raw text'),
      description: '.log',
      detail: vscode.l10n.t(
        'The text of the events as it is stored, in UTF-8, with a blank line after each',
      ),
      format: 'raw' as const,
      extension: 'log',
    },
  ];
  return vscode.window.showQuickPick(items, { title: vscode.l10n.t('Export as') });
}

async function targetOf(
  sources: readonly vscode.Uri[],
  list: EventList,
  { extension }: Format,
): Promise<vscode.Uri | undefined> {
  const [source] = sources;
  const name = source === undefined ? 'events' : bareName(source);
  const file = `${name}${sources.length > 1 ? '-merged' : ''}-events.${extension}`;
  return askForTarget(vscode.l10n.t('Export events'), folderOf(list.sources[0]), file);
}
