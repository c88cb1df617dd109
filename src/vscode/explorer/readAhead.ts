import * as vscode from 'vscode';
import type { LoadedLogs } from '../../answers/loaders/logLoader';
import { HumanError } from '../../sources/humanError';
import { executeCommand } from '../platform/commandIds';
import { withCancellableProgress } from '../ui/progress';
import { offerRemedy } from '../ui/remedies';
import type { ExplorerSource } from './explorerSource';
import type { ExplorerTab } from './explorerTab';

/**
 * Reads a tab's search with the new settings of its connection, before the tab gives up its rows. If that
 * fails, the tab's note says why.
 * @returns whether the tab may be replaced: the events have arrived, or it has none to lose
 */
export async function readAhead(tab: ExplorerTab, { loading }: ExplorerSource): Promise<boolean> {
  const { connection, loading: former } = tab.document.source;
  if (!hasEvents(former.loaded)) return true;
  const isStopped = await withCancellableProgress(
    vscode.l10n.t('Reading events with the new settings'),
    async (cancelled) => {
      const signal = AbortSignal.any([cancelled, tab.closed]);
      await loading.loadFor(tab.search, signal);
      return signal.aborted;
    },
  );
  // The user may have edited the connection again, or undone the edit.
  if (isStopped || loading.isSuspended || connection?.isOutdated !== true) return false;
  const { error, loaded } = loading;
  // An error may concern only one stream or client log, and come with every attempt. The new tab shows it.
  if (error === undefined || hasEvents(loaded)) return true;
  const message = vscode.l10n.t(
    'The connection has changed, and reading with its new settings failed. These are the earlier events. {0}',
    error.message,
  );
  former.suspend(new HumanError(message, undefined, { summary: error.summary }));
  offerRemedy(error, () => executeCommand('cloudhsm.searchAgain', tab.document.uri));
  return false;
}

export function hasEvents({ logs }: LoadedLogs): boolean {
  return logs.some(({ log }) => log.length > 0);
}
