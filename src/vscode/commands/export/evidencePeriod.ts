/** Remembers the period of the last report, so that evidence can be exported for the same period. */
import * as vscode from 'vscode';
import { searchOfTime } from '../../../log/search/searchText';
import type { SearchedTime } from '../../../log/search/searchTimes';
import { clusterUri } from '../../documents/explorerAddress';
import { pickItem } from '../../prompts';
import type { ChosenEvents } from '../activeLog';
import type { Context } from '../context';
import { wholeCluster } from '../record/shownRecord';
import { memoryKey, shownUri, storedOrigin, type VerifiedLogs } from '../record/verifiedLogs';
import { chosenEvents, contiguousEvents } from './chosenEvents';

interface LastPeriod {
  readonly name: string;
  /** The search that selects the period; '' for the whole log. */
  readonly search: string;
}

const lastPeriod = 'reportPeriod';

export async function rememberPeriod(
  { memory }: Context,
  logs: VerifiedLogs,
  name: string,
  period: SearchedTime,
): Promise<void> {
  const last: LastPeriod = { name, search: searchOfTime(period) };
  await memory.update(memoryKey(logs, lastPeriod), last);
}

/**
 * Asks whether to export the displayed events or the period of the last report, if the two differ.
 * @returns undefined on Escape
 */
export async function evidenceEvents(context: Context): Promise<ChosenEvents | undefined> {
  const [shown, uri] = [await chosenEvents(context), shownUri(context)];
  const stored = uri && storedOrigin(uri);
  const last = stored && context.memory.get<LastPeriod>(memoryKey(stored, lastPeriod));
  const isPart = shown.logs.some(({ unbroken }) => unbroken !== undefined);
  if (last === undefined || (last.search === shown.address.search && !isPart))
    return contiguousEvents(context);
  const ofReport = {
    label: last.search === '' ? vscode.l10n.t('The whole log') : last.name,
    description: vscode.l10n.t('as in the last report'),
  };
  const items = [ofReport, { label: vscode.l10n.t('What is shown') }];
  const explored = context.activeExplorer()?.document.address;
  const choice = await pickItem(items, {
    title: vscode.l10n.t('Export evidence of which period?'),
  });
  if (choice !== ofReport) return choice && contiguousEvents(context);
  const logs =
    explored?.kind === 'cluster'
      ? await wholeCluster(context, clusterUri(explored.connection, explored.logGroup))
      : (await contiguousEvents(context)).logs;
  return {
    address: { ...shown.address, search: last.search },
    logs,
    event: undefined,
    selected: [],
  };
}
