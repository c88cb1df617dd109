import type { KeptPage, RangeRead, RangeReadOptions } from '../../sources/fetch/rangeReader';
import type * as vscode from 'vscode';
import type { StreamAddress } from '../addresses/streamAddress';

/** Stream storage that outlives the window. */
export interface StreamStore {
  /** Reads a time range of a stream, fetching only what the cache may lack. */
  readonly read: (connection: string, options: Omit<RangeReadOptions, 'key'>) => Promise<RangeRead>;
  /**
   * Caches a page in the background. A failure is not shown to the user: the page is just fetched
   * again.
   * @returns from when the cache has only the page's events, in Unix ms; undefined if it was not cached
   */
  readonly cachePage: (
    connection: string,
    page: Omit<KeptPage, 'key'>,
  ) => Promise<number | undefined>;
  readonly extents: LoadedExtents;
}

const stateKey = 'shownStreams';
/** Only the most recently extended streams are remembered. */
const maxRemembered = 100;

/** Remembers how far back each stream is loaded (Unix ms), to restore it after a window reload. */
export class LoadedExtents {
  /** @param state the workspace state */
  constructor(
    private readonly state: Pick<vscode.Memento, 'get' | 'update'>,
    private readonly logError: (error: unknown) => void,
  ) {}

  /** Undefined for a stream that no tab shows. */
  fromMs(address: StreamAddress): number | undefined {
    const from = this.entries().find(([key]) => key === keyOf(address))?.[1];
    return typeof from === 'number' ? from : undefined;
  }

  remember(address: StreamAddress, fromMs: number): void {
    const key = keyOf(address);
    const others = this.entries().filter(([other]) => other !== key);
    this.write([...others, [key, fromMs]]);
  }

  forget(address: StreamAddress): void {
    const entries = this.entries();
    const rest = entries.filter(([key]) => key !== keyOf(address));
    if (rest.length < entries.length) this.write(rest);
  }

  private entries(): readonly (readonly [string, unknown])[] {
    return Object.entries(Object(this.state.get(stateKey)) as Record<string, unknown>);
  }

  private write(entries: readonly (readonly [string, unknown])[]): void {
    const kept = Object.fromEntries(entries.slice(-maxRemembered));
    Promise.resolve(this.state.update(stateKey, kept)).catch(this.logError);
  }
}

function keyOf({ connection, logGroup, stream }: StreamAddress): string {
  return JSON.stringify([connection, logGroup, stream]);
}
