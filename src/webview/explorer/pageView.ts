import type { Overview } from '../../answers/explorerModel/viewModel';
import type { ExplorerStrings } from './messages';
import type { LinkHost } from './richText';
import type { ViewStatus } from './spokenStatus';

/** What the page offers a view. Its `follow` leads to the Events view, and Escape there leads back. */
export interface ViewHost<Sent = unknown, Saved = unknown> extends LinkHost {
  readonly strings: ExplorerStrings;
  /** What the view kept before the page was last unloaded. */
  readonly savedState: Saved | undefined;
  saveState(state: Saved): void;
  /** Sends a message to the view's `TabView`. */
  send(message: Sent): void;
  /** Tells screen readers what the view shows. Call it on every update; repeats are left out. */
  report(status: ViewStatus): void;
}

/** A view in the page. Its counterpart in the extension is a `TabView`. */
export interface PageView<Received = unknown> {
  /** Becomes the tab panel. It gets the page's remaining height, and is hidden with its tab. */
  readonly root: HTMLElement;
  /** Controls beside the search box, shown with the view. */
  readonly tools?: HTMLElement;
  /** Whether `tools` stand in for the time menu. */
  readonly replacesTime?: boolean;
  /** Receives what the view's `TabView` posts. */
  receive(message: Received): void;
  /** Receives every overview, also while the view is hidden. */
  showOverview?(overview: Overview): void;
  /** A link has led here, and the result of its search follows. */
  expectLink?(): void;
  focus(): void;
}

export interface PageViewModule {
  /** The view's style sheet. It applies to the whole page, so scope its rules to `root`. */
  readonly style: string;
  create(host: ViewHost): PageView;
}
