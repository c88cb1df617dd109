import { systemClock } from '../clock';
import { type StreamEvent, orderedFetch } from './eventMerge';
import { RangeFetch, type FetchProgress, type Unread } from './rangeFetch';
import type { LogSource } from '../logSource';
import type { KnownStream } from '../logGroup';
import type { TimeRange } from '../timeRange';
import { tmpdir } from 'node:os';
import * as l10n from '@vscode/l10n';
import { makeTemporaryFolder, type TemporaryPath } from '../files/temporaryPath';
import { HumanError } from '../humanError';
import { diskSpool } from '../spool/spool';
import type { OnTrouble } from './retries';

export interface RangeRequest {
  readonly source: LogSource;
  readonly streams: readonly KnownStream[];
  readonly range: TimeRange;
  readonly signal: AbortSignal;
  readonly onTrouble?: OnTrouble;
  readonly onProgress?: (progress: FetchProgress) => void;
}

/**
 * Fetches a time range of several streams, oldest first. Pages that arrive early are spooled to
 * disk.
 */
export class FetchedRange {
  /** What could not be read. Valid once `events` has finished. */
  unread: readonly Unread[] = [];

  constructor(private readonly asked: RangeRequest) {}

  async *events(): AsyncGenerator<readonly StreamEvent[], void, undefined> {
    const { streams, range, onProgress } = this.asked;
    if (streams.length === 0) return;
    const folder = scratchFolder();
    const spool = diskSpool(folder.path, () => Infinity);
    try {
      const into = [];
      for (const stream of streams) into.push({ stream, spool: await spool.open([stream.name]) });
      const fetching = new RangeFetch({
        ...this.asked,
        streams: into,
        spool,
        clock: systemClock,
        random: () => Math.random(),
      });
      yield* orderedFetch(fetching, into, range, onProgress);
      this.unread = fetching.unread;
    } finally {
      folder.remove();
    }
  }
}

function scratchFolder(): TemporaryPath {
  try {
    return makeTemporaryFolder();
  } catch (cause) {
    const { code } = Object(cause) as { readonly code?: unknown };
    throw new HumanError(
      l10n.t(
        'What is fetched cannot be put into the folder for temporary files, {0} ({1}). Make room there, or set {2} to another folder.',
        tmpdir(),
        String(code),
        process.platform === 'win32' ? 'TEMP' : 'TMPDIR',
      ),
      undefined,
      { cause },
    );
  }
}
