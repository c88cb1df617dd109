/** Remembers the period of the last report, so that evidence can be exported for the same period. */
import * as vscode from 'vscode';
import { searchOfTime } from '../../../log/search/searchText';
import type { UsecsRange } from '../../../log/time/units';
import { clusterUri, parseExplorerUri, parseStreamScope } from '../../addresses/explorerAddress';
import { pickItem } from '../../ui/prompts';
import type { ChosenEvents } from '../activeLog';
import type { CommandContext } from '../context';
import { loadCluster } from '../record/activeRecord';
import {
  stateKeyFor,
  activeLogUri,
  findStoredOrigins,
  type LogOrigins,
} from '../record/logOrigins';
import { getChosenEvents, getContiguousEvents, replaceLogs, waitForEvents } from './chosenEvents';

interface LastPeriod {
  readonly name: string;
  /** The search that selects the period; '' for the whole log. */
  readonly search: string;
}

const lastPeriodKey = 'reportPeriod';

export async function rememberPeriod(
  { globalState }: CommandContext,
  logs: LogOrigins,
  name: string,
  period: UsecsRange,
): Promise<void> {
  const last: LastPeriod = { name, search: searchOfTime(period) };
  await globalState.update(stateKeyFor(logs, lastPeriodKey), last);
}

/**
 * Fetches a cluster's new events. Then asks whether to export the displayed events or the period of the last report, if the two differ.
 * @returns undefined on Escape
 */
export async function askForEvidenceEvents(
  commandContext: CommandContext,
): Promise<ChosenEvents | undefined> {
  const explorer = commandContext.activeExplorer();
  // The user may go to another tab during the fetch.
  const context = { ...commandContext, activeExplorer: () => explorer };
  const uri = activeLogUri(context);
  if (explorer?.document.address.kind === 'cluster')
    await waitForEvents(context, explorer, 'newest');
  const displayed = await getChosenEvents(context);
  const stored = uri && findStoredOrigins(uri);
  const last = stored && context.globalState.get<LastPeriod>(stateKeyFor(stored, lastPeriodKey));
  const isPart = displayed.logs.some(({ contiguousPart }) => contiguousPart !== undefined);
  if (last === undefined || (last.search === displayed.address.search && !isPart))
    return getNewestEvents(context);
  const tab = explorer?.document;
  const isOfStreams = tab !== undefined && parseStreamScope(tab.uri) !== undefined;
  const reportItem = {
    label: last.search === '' ? vscode.l10n.t('The whole log') : last.name,
    description: isOfStreams
      ? vscode.l10n.t('the whole cluster, as in the last report')
      : vscode.l10n.t('as in the last report'),
  };
  const items = [reportItem, { label: vscode.l10n.t('What is shown') }];
  const explored = tab?.address;
  const choice = await pickItem(items, {
    title: vscode.l10n.t('Export evidence of which period?'),
  });
  if (choice !== reportItem) return choice && getNewestEvents(context);
  const logs =
    explored?.kind === 'cluster'
      ? await loadCluster(context, clusterUri(explored.connection, explored.logGroup))
      : (await getNewestEvents(context)).logs;
  return {
    address: { ...displayed.address, search: last.search },
    logs,
    event: undefined,
    selected: [],
  };
}

/** The events of the active tab. A decoded text of a cluster may be hours old, so its new events are fetched. */
async function getNewestEvents(context: CommandContext): Promise<ChosenEvents> {
  const shown = await getContiguousEvents(context);
  const { sources, search } = shown.address;
  const [source, other] = context.activeExplorer() === undefined ? sources : [];
  if (source === undefined || other !== undefined || parseExplorerUri(source)?.kind !== 'cluster')
    return shown;
  return replaceLogs(shown, await loadCluster(context, source, search));
}
