import type { ReadAction } from '../../answers/explorerModel/explorerAction';
import type { PageCommand, ViewId } from '../../webview/explorer/messages';
import type { LiveMode } from './liveStatus';

/** What a command wants a tab to show. Omitted members leave the tab unchanged. */
export interface TabRequest {
  readonly search?: string | undefined;
  /** Keeps the tab's search if it already shows the event. */
  readonly mayKeepSearch?: boolean;
  /** The id of the event to select. */
  readonly event?: string | undefined;
  /** Whether to fetch the event if it is older than what the search reads, and to say if it is gone. */
  readonly isLinked?: boolean;
  /** Selects the first event at or after this time, once the search has read it. */
  readonly timeUsecs?: number;
  readonly live?: LiveMode;
  readonly readAction?: ReadAction;
  /** Defaults to the table if an `event` or a time is given. */
  readonly focus?: PageCommand;
  /** Defaults to Events if an `event` is given. */
  readonly view?: ViewId;
}
