/** The events for a report or evidence. A cluster's newest ones are fetched first. */
import * as vscode from 'vscode';
import { HumanError } from '../../../sources/humanError';
import { raceAbort } from '../../../sources/raceAbort';
import { parseExplorerUri } from '../../addresses/explorerAddress';
import type { SourceLog } from '../../decodedText/sourceLogs';
import { withCancellableProgress } from '../../ui/progress';
import type { ChosenEvents } from '../activeLog';
import type { CommandContext } from '../context';
import { getContiguousEvents, replaceLogs } from './chosenEvents';

/** The events of the active tab. A decoded text of a cluster may be hours old, so its new events are fetched. */
export async function getNewestEvents(context: CommandContext): Promise<ChosenEvents> {
  const shown = await getContiguousEvents(context).catch(sayNothingWritten);
  const { sources, search } = shown.address;
  const [source, other] = context.activeExplorer() === undefined ? sources : [];
  if (source === undefined || other !== undefined || parseExplorerUri(source)?.kind !== 'cluster')
    return shown;
  return replaceLogs(shown, await loadCluster(context, source, search));
}

/**
 * Reads a cluster up to its newest events.
 * @param search limits it to what a tab with this search reads. Otherwise it reads all, whatever part its tab holds
 */
export function loadCluster(
  { explorers }: CommandContext,
  source: vscode.Uri,
  search?: string,
): Promise<readonly SourceLog[]> {
  return withCancellableProgress(vscode.l10n.t('Reading the cluster’s logs'), async (signal) => {
    const request = {
      source,
      search: search ?? '',
      isTail: false,
      isWhole: search === undefined,
      isNewest: true,
      changed: () => undefined,
    };
    const held = await (await explorers()).hold(request);
    try {
      const logs = await raceAbort(held.logs(), signal);
      return logs.map((log) => log.contiguousPart?.() ?? log);
    } finally {
      held.dispose();
    }
  }).catch(sayNothingWritten);
}

/** Rethrows an error with its remedy, and adds that there is no file. A failed fetch alone does not imply that. */
function sayNothingWritten(error: unknown): never {
  if (!(error instanceof HumanError)) throw error;
  const message = vscode.l10n.t('Nothing was written. {0}', error.message);
  throw new HumanError(message, error.remedy, error);
}
