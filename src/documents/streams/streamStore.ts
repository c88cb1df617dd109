import type { KeptPage, RangeRead, RangeReadOptions } from '../../sources/fetch/rangeReader';
import type { ShownStreams } from './shownStreams';

/** Reads a time range of a stream, fetching only what is not spooled. */
export type ReadRange = (
  connection: string,
  options: Omit<RangeReadOptions, 'key'>,
) => Promise<RangeRead>;

/** Stream storage that outlives the window. */
export interface StreamStore {
  readonly read: ReadRange;
  /**
   * Spools a page in the background. A failure is not shown to the user: the page is just fetched
   * again.
   */
  readonly keep: (connection: string, page: Omit<KeptPage, 'key'>) => void;
  readonly shown: ShownStreams;
}
