/** Without a network a read takes minutes to fail, and only then are the cached events shown. Cancel shows them at once. */
import { once } from 'node:events';
import * as vscode from 'vscode';
import { type Search, searchedStreams } from '../../log/search/search';
import { clusterFromLogGroup } from '../../sources/model/logGroup';
import { CancelledFetch, type TabFetches } from '../files/tabFetches';
import type { ExplorerDocument } from './explorerSource';
import type { ExplorerTab } from './explorerTab';
import { hasEvents } from './readAhead';

/** The streams of a search, or else its cluster; undefined for files. */
function nameOfRead({ address }: ExplorerDocument, search: Search): string | undefined {
  if (address.kind !== 'cluster') return undefined;
  return searchedStreams(search).join(', ') || clusterFromLogGroup(address.logGroup).name;
}

/** Makes the running read fail with a reason if the user cancels before `ended` aborts. */
export function cancelReadOn(
  cancelled: AbortSignal,
  document: ExplorerDocument,
  search: Search,
  ended: AbortSignal,
): void {
  const reason = new CancelledFetch(nameOfRead(document, search) ?? '');
  cancelled.addEventListener('abort', () => document.source.loading.cancel(reason), {
    signal: ended,
  });
}

/** Offers to cancel the running read of a cluster, until `ended` aborts. */
export function offerCancel(
  document: ExplorerDocument,
  search: Search,
  tabFetches: TabFetches,
  ended: AbortSignal,
): void {
  const name = nameOfRead(document, search);
  if (name === undefined) return;
  void tabFetches.run(name, (cancelled) => {
    cancelReadOn(cancelled, document, search, ended);
    return once(ended, 'abort');
  });
}

/** Makes that offer whenever an explorer is in sight, and is waiting for its first events or is trying again. */
export function offerCancelWhileWaiting(
  tab: ExplorerTab,
  panel: vscode.WebviewPanel,
  tabFetches: TabFetches,
): vscode.Disposable {
  const { loading } = tab.document.source;
  let offer: AbortController | undefined;
  const update = (): void => {
    const mayHang = loading.hasLastReadFailed || !hasEvents(loading.loaded);
    if (!panel.visible || !loading.isReading || !mayHang) {
      offer?.abort();
      offer = undefined;
    } else if (offer === undefined) {
      offer = new AbortController();
      offerCancel(tab.document, tab.search, tabFetches, offer.signal);
    }
  };
  update();
  return vscode.Disposable.from(loading.onDidChange(update), panel.onDidChangeViewState(update), {
    dispose: () => offer?.abort(),
  });
}
