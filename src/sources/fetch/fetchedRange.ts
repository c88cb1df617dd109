import { systemClock } from '../clock';
import { type StreamEvent, orderedFetch } from './eventMerge';
import type { FetchTarget } from './lanePlan';
import { RangeFetch, type FetchProgress, type Unread } from './rangeFetch';
import type { LogSource } from '../logSource';
import type { KnownStream } from '../logGroup';
import type { TimeRange } from '../timeRange';
import { tmpdir } from 'node:os';
import * as l10n from '@vscode/l10n';
import { makeTemporaryFolder, type TemporaryPath } from '../files/temporaryPath';
import { HumanError } from '../humanError';
import { diskDirectory, folderName, SpoolDirectory } from '../spool/spoolDirectory';
import type { OnTrouble } from './retries';

export interface RangeRequest {
  readonly source: LogSource;
  readonly streams: readonly KnownStream[];
  readonly range: TimeRange;
  readonly signal: AbortSignal;
  readonly onTrouble?: OnTrouble;
  readonly onProgress?: (progress: FetchProgress) => void;
}

/** Fetches a time range of several streams, oldest first. Pages that arrive early wait on disk. */
export class FetchedRange {
  /** The missing ranges. Set before any later event is yielded, because `--limit` or a closed pipe stops early. */
  unread: readonly Unread[] = [];

  constructor(private readonly asked: RangeRequest) {}

  async *events(): AsyncGenerator<readonly StreamEvent[], void, undefined> {
    const { streams, range, onProgress } = this.asked;
    if (streams.length === 0) return;
    const folder = scratchFolder();
    const directory = new SpoolDirectory(diskDirectory(folder.path));
    try {
      const into: FetchTarget[] = [];
      for (const stream of streams)
        into.push({ stream, spool: await directory.peek(folderName([stream.name])) });
      const fetching = new RangeFetch({
        ...this.asked,
        streams: into,
        clock: systemClock,
        random: () => Math.random(),
      });
      yield* orderedFetch(fetching, into, range, onProgress, (unread) => (this.unread = unread));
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
