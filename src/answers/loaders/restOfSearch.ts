import { parseSearch } from '../../log/search/parseSearch';
import type { SearchClock } from '../../log/search/searchTimes';
import { mayMatchStream } from '../../log/search/termPredicates';

/** One tab's **Read the rest** for a search. It lasts while that tab searches the same times and streams. */
export class RestOfSearch {
  private asked: { readonly text: string; readonly ending: AbortController } | undefined;

  /** @returns a signal that aborts when the rest is no longer wanted */
  begin(text: string): AbortSignal {
    this.end();
    this.asked = { text, ending: new AbortController() };
    return this.asked.ending.signal;
  }

  /**
   * Call it with each new search of the tab.
   * @param clock dates both searches, so that `since:2d` stays the same time
   * @param streams the names of the cluster's streams
   */
  update(text: string, clock: SearchClock, streams: readonly string[]): void {
    if (this.asked === undefined) return;
    const before = parseSearch(this.asked.text, clock);
    const now = parseSearch(text, clock);
    const isSame =
      before.time.from === now.time.from &&
      before.time.to === now.time.to &&
      streams.every((name) => mayMatchStream(before, name) === mayMatchStream(now, name));
    if (!isSame) this.end();
  }

  end(): void {
    this.asked?.ending.abort();
    this.asked = undefined;
  }
}
