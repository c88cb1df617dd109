import type { ExplorerModel } from '../../answers/explorerModel/explorerModel';
import type { Steps } from '../../log/collections/slices';
import type { Badge, ToPage } from '../../webview/explorer/messages';
import type { ExplorerDocument } from './explorerSource';
import type { TabRequest } from './tabRequest';
import type { TabHost } from './tabHost';

/** What a tab offers its parts. */
export interface TabContext {
  /** Its `facts` have the record, the verdict and the time format; its `logSet` answers questions. */
  readonly model: ExplorerModel;
  readonly send: (message: ToPage) => void;
  /** Shows a toast, which screen readers announce. */
  readonly showToast: (sentence: string) => void;
  readonly request: (request: TabRequest) => void;
  /** Like `request`, but Back restores the search that it replaces. */
  readonly open: (request: TabRequest) => void;
  readonly logError: (error: unknown) => void;
}

/** What a tab offers a view. */
export interface ViewContext<Posted = unknown> extends Omit<TabContext, 'send'> {
  readonly document: ExplorerDocument;
  readonly host: TabHost;
  /** Whether the view is on screen. A hidden view need only keep its badge up to date. */
  readonly isVisible: () => boolean;
  /** Posts a message to the view's `PageView`, unless the page is unloaded. */
  readonly post: (message: Posted) => void;
  readonly setBadge: (badge: Badge | undefined) => void;
  readonly copy: (text: string) => void;
  /** Copies the link to a search. */
  readonly copyLink: (search: string) => void;
  /** Runs long work in slices. Read the model inside `question`: the next replay consumes `facts.record`. */
  readonly ask: <Answer>(question: () => Steps<Answer>) => Promise<Answer>;
}

/** The extension's half of a view. Errors that its methods throw are logged. */
export interface TabView<Received = unknown, State = unknown> {
  /** The page has loaded, and shows nothing yet: VS Code unloads it with a hidden tab. `update` follows. */
  load(state: State | undefined): void;
  /** The logs, the record, the verdict, the loading state, the time format, the search or `isVisible` changed. */
  update(): void;
  /** Receives what the view's `PageView` sends. */
  receive(message: Received): void;
}
