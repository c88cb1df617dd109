import type { ContainerHead } from './containerHead';
import type { ContainerSink, ReaderOptions, UnwrapOptions, Unwrapper } from './unwrapper';

/**
 * A container is whatever wraps a log's events: nothing, a tool's line prefix, a JSON response, a
 * table. It is detected by content, never by file name. Each has a detector and an unwrapper.
 */
export interface Container {
  /** `raw` is the HSM's own format, which the index reads without unwrapping. */
  readonly name: string;
  /**
   * Whether events are read in place: plain text, optionally with a prefix from `prefixForms.ts`.
   */
  readonly isText: boolean;
  recognises(head: ContainerHead): boolean;
  /** Loads a library that `unwrap` needs among its options. */
  readonly load?: () => Promise<Pick<UnwrapOptions, 'yaml'>>;
  readonly unwrap: (sink: ContainerSink, options: ReaderOptions) => Unwrapper;
}
