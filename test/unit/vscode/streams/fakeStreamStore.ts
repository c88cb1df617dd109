import { type StreamStore, LoadedExtents } from '../../../../src/vscode/streams/streamStore';
import type { Clock } from '../../../../src/sources/clock';
import { RangeReader } from '../../../../src/sources/fetch/rangeReader';
import type { EventCache } from '../../../../src/sources/cache/eventCache';

/** Workspace state that outlives a window. */
export class FakeWorkspaceState {
  private readonly values = new Map<string, unknown>();

  get(key: string): never {
    return this.values.get(key) as never; // the caller knows the type
  }

  async update(key: string, value: unknown): Promise<void> {
    await Promise.resolve();
    this.values.set(key, value);
  }
}

/** A stream store, and a way to await its writes. */
export function createStreamStore(
  cache: EventCache,
  state: FakeWorkspaceState,
  clock: Clock,
): StreamStore & { readonly waitForWrites: () => Promise<void> } {
  const reader = new RangeReader(cache, clock, () => 0.5);
  const failures: unknown[] = [];
  let writing: Promise<void> = Promise.resolve();
  return {
    read: (connection, options) => reader.read({ ...options, key: [connection, 'stream'] }),
    cachePage: (connection, page) => {
      const key = [connection, 'stream'];
      const caching = reader.keep({ ...page, key }).catch((error: unknown) => {
        failures.push(error);
        return undefined;
      });
      writing = Promise.all([writing, caching]).then(() => undefined);
      return caching;
    },
    extents: new LoadedExtents(state, (error) => failures.push(error)),
    waitForWrites: async () => {
      await writing;
      const [first] = failures;
      if (first !== undefined) throw first as Error;
    },
  };
}
