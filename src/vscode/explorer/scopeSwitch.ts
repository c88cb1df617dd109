import type * as vscode from 'vscode';
import { leavesScope } from '../../answers/explorerModel/incidentSearch';
import type { FollowedLink } from '../../webview/explorer/messages';
import { explorerUri, streamsTabUri } from '../addresses/explorerAddress';
import type { ExplorerDocument } from './explorerSource';
import type { LiveSwitch } from './liveSwitch';
import type { TabRequest } from './tabRequest';
import type { TabContext } from './tabView';

/** Opens another explorer in a tab's group, and closes that tab unless it is to be kept. */
export type TabReplacer = (uri: vscode.Uri, request: TabRequest, isKept?: boolean) => Promise<void>;

/** Goes from the tab of a stream to that of its cluster, and back. */
export class ScopeSwitch {
  /** The search of a cluster's tab that was open already when a stream's link led to it. */
  private ownSearch: string | undefined;

  constructor(
    private readonly tab: TabContext,
    private readonly document: ExplorerDocument,
    private readonly live: LiveSwitch,
    private readonly replaceWith: TabReplacer,
  ) {}

  /** Follows a link of the page. That of an incident leads out of a stream. */
  async follow(link: FollowedLink, event: string | undefined): Promise<void> {
    const { model, request } = this.tab;
    const { to: search, toView: view } = link;
    const { facts } = model;
    if (!leavesScope(model.parse(search), facts)) {
      request({ search, event });
      return;
    }
    const followed = { ...link, streams: facts.scope?.streams };
    await this.leave({ search, event, view: view ?? 'events', focus: 'focusTable', followed });
  }

  leave(request: TabRequest): Promise<void> {
    return this.replaceWith(explorerUri(this.document.address), this.withLive(request));
  }

  /** Remembers what to show again once the user has gone back to the stream. */
  keep(search: string): void {
    this.ownSearch = search;
  }

  /** Returns to the tab that a link has left. */
  async goBack({ from: search, view, streams = [] }: FollowedLink): Promise<void> {
    const { ownSearch } = this;
    this.ownSearch = undefined;
    if (ownSearch !== undefined) this.tab.request({ search: ownSearch });
    await this.replaceWith(
      streamsTabUri(explorerUri(this.document.address), streams),
      this.withLive({ search, view, focus: 'focusTable' }),
      ownSearch !== undefined,
    );
  }

  /** The other tab may be open and live already, so this never turns Live off. Nor does it end a pause, which is free. */
  private withLive(request: TabRequest): TabRequest {
    const { mode } = this.live;
    return mode === 'off' || mode === 'paused' ? request : { ...request, live: mode };
  }
}
