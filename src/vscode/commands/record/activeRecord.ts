import { once } from 'node:events';
import * as vscode from 'vscode';
import { LogSet } from '../../../answers/logSet/logSet';
import { whyNoRecord } from '../../../answers/questions/audit';
import { readLogs } from '../../../answers/loaders/fileReading';
import { withAddedListings } from '../../../answers/loaders/loaderWithListings';
import type { ClusterRecord } from '../../../cluster/record/clusterRecord';
import { hostSlicing, inSlices } from '../../../log/collections/slices';
import { HumanError } from '../../../sources/humanError';
import { parseExplorerUri } from '../../addresses/explorerAddress';
import { parseSearchUri } from '../../addresses/legacyAddresses';
import type { SourceLog } from '../../decodedText/sourceLogs';
import { fileInputOf } from '../../explorer/explorerSource';
import type { CommandContext } from '../context';
import { getContiguousEvents } from '../export/chosenEvents';
import { withCancellableProgress } from '../../ui/progress';

interface ReplayedLogs {
  /** The URI of each log in the set. */
  readonly sources: readonly vscode.Uri[];
  readonly set: LogSet;
  readonly record: ClusterRecord;
}

/**
 * Replays the logs that are shown, or else all of a cluster, which need not be open.
 * @throws HumanError for search results, several clusters, or logs without times
 */
export async function replayActiveLogs(
  context: CommandContext,
  cluster?: vscode.Uri,
): Promise<ReplayedLogs> {
  const activeLogs = cluster
    ? await loadCluster(context, cluster)
    : (await getContiguousEvents(context)).logs;
  const address = cluster && parseExplorerUri(cluster);
  const isEmpty = activeLogs.every(({ log, missing }) => log.content.length === 0 && !missing);
  if (address?.kind === 'cluster' && isEmpty)
    throw new HumanError(vscode.l10n.t('This cluster has no logs.'), 'checkLogs', address);
  if (activeLogs.some(({ source }) => parseSearchUri(source) !== undefined)) {
    throw new HumanError(
      vscode.l10n.t(
        'This needs the whole logs of one cluster. Explore those, not the results of a search.',
      ),
    );
  }
  return withCancellableProgress(vscode.l10n.t('Reading the logs'), async (signal) => {
    const logs = await rereadDocuments(activeLogs, context, signal);
    const set = new LogSet(logs);
    const record = await inSlices(set.record(), hostSlicing, signal);
    if (!Number.isFinite(record.firstUsecs)) throw new HumanError(whyNoRecord(set.logs));
    return { sources: logs.map(({ source }) => source), set, record };
  });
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
      changed: () => undefined,
    };
    const held = await (await explorers()).hold(request);
    try {
      signal.throwIfAborted();
      const logs = await Promise.race([held.logs(), once(signal, 'abort').then(() => [])]);
      signal.throwIfAborted();
      return logs.map((log) => log.contiguousPart?.() ?? log);
    } finally {
      held.dispose();
    }
  });
}

/** Rereads open documents as the explorer would. Saved ones come from disk, because a report prints their checksums. */
async function rereadDocuments(
  logs: readonly SourceLog[],
  { logs: documents, streams, listings }: CommandContext,
  signal: AbortSignal,
): Promise<readonly SourceLog[]> {
  if (logs.some(({ isExplored }) => isExplored === true)) return logs;
  const inputs = logs.map(({ source }) => fileInputOf(source, { documents, streams }));
  const added = listings.of(...logs.map(({ source }) => source));
  return (await readLogs(inputs, signal)).map((log) => ({
    ...withAddedListings(log, added),
    source: vscode.Uri.parse(log.origin),
  }));
}
