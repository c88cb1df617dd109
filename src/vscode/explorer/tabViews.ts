import {
  type FromPage,
  type ModuleViewId,
  type PageState,
  type ToPage,
  type ViewId,
  viewIds,
} from '../../webview/explorer/messages';
import { FindingsTab } from './findingsTab';
import { InventoryTab } from './inventoryTab';
import type { TabContext, TabView, ViewContext } from './tabView';

/** The views beside Events. The page lists their other halves in `pageViews`. */
const modules: Readonly<Record<ModuleViewId, (context: ViewContext) => TabView>> = {
  findings: (context) => new FindingsTab(context),
  users: (context) => new InventoryTab('users', context),
  keys: (context) => new InventoryTab('keys', context),
};

export interface ViewsInput extends Pick<
  ViewContext,
  'document' | 'host' | 'ask' | 'copy' | 'copyLink'
> {
  /** Whether the page is loaded. */
  readonly isReady: () => boolean;
}

/** Knows which view a tab shows, and tells each view when what it depends on has changed. */
export class TabViews {
  private readonly views = new Map<ModuleViewId, TabView>();
  /** What each view depended on at its last update. */
  private readonly lastInputs = new Map<ModuleViewId, readonly unknown[]>();
  private visibleView: ViewId = 'events';
  /** The view that a command chose, until it is sent to the page. */
  private wanted: ViewId | undefined;

  constructor(
    private readonly tab: TabContext,
    private readonly input: ViewsInput,
  ) {
    const send = (message: ToPage): void => {
      if (input.isReady()) tab.send(message);
    };
    for (const view of viewIds) {
      if (view === 'events') continue;
      const created = modules[view]({
        ...tab,
        ...input,
        isVisible: () => this.isVisible(view),
        post: (message) => send({ type: 'view', view, message }),
        setBadge: (badge) => send({ type: 'badge', view, badge }),
      });
      this.views.set(view, created);
    }
  }

  /** The view that the page shows, or is about to. */
  get current(): ViewId {
    return this.wanted ?? this.visibleView;
  }

  /** Switches the page to a view with the next `update`. */
  choose(view: ViewId): void {
    this.wanted = view;
  }

  load(state: PageState | undefined): void {
    this.visibleView = state?.view ?? 'events';
    this.lastInputs.clear();
    for (const [id, view] of this.views) view.load(state?.views?.[id]);
  }

  receive(message: Extract<FromPage, { type: 'showView' | 'view' }>): void {
    if (message.type === 'view') {
      this.views.get(message.view)?.receive(message.message);
      return;
    }
    this.visibleView = message.view;
    this.update();
  }

  update(): void {
    const { model, send, logError } = this.tab;
    if (this.wanted !== undefined && this.input.isReady()) {
      send({ type: 'showView', view: this.wanted });
      [this.visibleView, this.wanted] = [this.wanted, undefined];
    }
    const { logs, clients, record, verdict, incidents, format, state } = model.facts;
    const facts = [logs, clients.rows, record, verdict, incidents, format, JSON.stringify(state)];
    for (const [id, view] of this.views) {
      const now = [...facts, model.overview.search, this.isVisible(id)];
      if (this.lastInputs.get(id)?.every((value, at) => value === now[at]) === true) continue;
      this.lastInputs.set(id, now);
      try {
        view.update();
      } catch (error) {
        logError(error); // the other views still follow
      }
    }
  }

  private isVisible(view: ViewId): boolean {
    return this.input.isReady() && this.visibleView === view;
  }
}
