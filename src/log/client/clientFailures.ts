import * as l10n from '@vscode/l10n';
import {
  ErrorChain,
  placed,
  type NewFailure,
  type PlacedLine,
  type SeenLine,
  type Tally,
} from './errorChain';
import { givesCause } from './failureCauses';
import type { ClientPiece } from './indexing/clientPiece';
import { addRowsOfKinds } from './indexing/pieceColumns';
import { failureKey, isReturn, roleOf, type Role } from './lineRoles';
import { processOf, type ClientLine } from './lines/clientLine';
import { explanationOf } from './lines/describeClientLine';
import { isSameSource, sourceOf } from './lines/lineSource';

/** All occurrences of one failure. */
export interface ClientFailure {
  readonly first: PlacedLine;
  readonly last: Pick<PlacedLine, 'at'> & Pick<ClientLine, 'time'>;
  readonly count: number;
  /** The call that failed as a result, if a later line reports it. */
  readonly result?: PlacedLine | undefined;
  /** The error next to its first occurrence, if that says why it happened. */
  readonly cause: ClientLine | undefined;
  /** Other lines of its first occurrence: the log message above an exception, its causes, the frame that names the HSM. */
  readonly related: readonly PlacedLine[];
  /** After repeated connection attempts, the line that reports success. */
  readonly connected?: PlacedLine | undefined;
}

/** Bounds memory by limiting distinct unknown failures and tracked threads. */
const most = 900;
/** Searching a piece for this many threads takes as long as looking up each of its rows. */
const fewThreads = 16;
/**
 * An attempt to connect after a longer pause is a new start: a container has the same process id
 * each time. Linux gives up on a silent address after about two minutes.
 */
const maxRetryPauseMs = 600_000;

interface Counted extends NewFailure {
  first: PlacedLine;
  readonly last: { at: number; time: number; thread: number };
  count: number;
  result?: PlacedLine | undefined;
  connected?: PlacedLine | undefined;
}

/** Attempts of one process to connect to one HSM. */
interface Attempts {
  /** The first, until a retry makes it count. */
  uncounted: SeenLine | undefined;
  /** Of the latest, in Unix ms; NaN if it has none. */
  time: number;
}

interface FailedLine {
  readonly sample: ClientLine;
  readonly time: number;
  readonly failure: Counted;
  /** In the current piece; -1 if it is before. */
  row: number;
}

/**
 * Collects a log's failures piece by piece. An error followed by `… failed, returning …` in the same
 * process and thread counts as one failure.
 */
export class ClientFailures {
  private readonly found = new Map<string, Counted>();
  /** Each thread's last failure. Between pieces, only if no line of the thread has followed. */
  private readonly above = new Map<number, FailedLine>();
  /** Pending attempts, by process and HSM. */
  private readonly tries = new Map<string, Attempts>();
  /** The HSM that each thread is connecting to. */
  private readonly tried = new Map<number, string | undefined>();
  /** The last key into `tries`, since building one takes longer than counting an attempt. */
  private attempt = { process: NaN, hsm: undefined as string | undefined, key: '' };

  /** By `sourceKey`. */
  private readonly chains = new Map<number, ErrorChain>();
  /** The last source that a line has named. The later lines of a message do not repeat it. */
  private source = 0;
  private others = 0;

  private readonly tally: Tally = {
    count: (seen) => {
      const failure = this.failure(seen, seen.role?.key ?? '', undefined);
      return failure.first.at === seen.at && failure.count === 1 ? failure : undefined;
    },
    nameCall: (failure, call) => this.nameCall(failure, call),
    countOther: () => this.others++,
  };

  /** @param isAllOurs whether every error counts, as in a text that somebody asks about */
  constructor(private readonly isAllOurs = false) {}

  /** @param wanted by row; 0 skips the row */
  addPiece(piece: ClientPiece, wanted?: Uint8Array): void {
    this.addRows(piece, piece.samples.map(roleOf), wanted);
    this.forgetFollowed(piece.columns.threads);
    // A line that is not decoded would keep its piece in memory.
    for (const { uncounted } of this.tries.values())
      if (uncounted?.piece !== undefined) placed(uncounted);
    for (const chain of this.chains.values()) chain.endPiece();
  }

  get isEmpty(): boolean {
    return this.found.size === 0;
  }

  /** How many errors of the application name nothing of the HSM. */
  get otherErrors(): number {
    for (const chain of this.chains.values()) chain.end();
    return this.others;
  }

  /** In the order of their first lines. */
  get all(): readonly ClientFailure[] {
    for (const chain of this.chains.values()) chain.end();
    return Array.from(this.found.values(), ({ last: { at, time }, ...failure }) => ({
      ...failure,
      last: { at, time: Number.isNaN(time) ? undefined : time },
    })).sort((one, other) => one.first.at - other.first.at);
  }

  private addRows(
    piece: ClientPiece,
    roles: readonly Role[],
    wanted: Uint8Array | undefined,
  ): void {
    const { kinds, threads, times } = piece.columns;
    const rows: number[] = [];
    addRowsOfKinds(rows, kinds, new Uint8Array(roles.map((role) => Number(role !== undefined))));
    for (const row of rows) {
      const role = roles[kinds[row] ?? 0];
      if (role === undefined || wanted?.[row] === 0) continue;
      const thread = threads[row] ?? 0;
      const sample = piece.sample(row);
      const time = times[row] ?? NaN;
      const seen = { line: sample, role, piece, row, at: piece.lineNumber(row) - 1, time, thread };
      if (role.is === 'connecting') {
        this.connecting(seen, role.key);
        setRecent(this.tried, thread, sample.hsm);
      } else if (role.is === 'connected') {
        this.connected(sample.hsm ?? this.tried.get(thread), seen);
      } else if (role.is === 'trace') {
        this.chainOf(thread).addTrace(seen, role.key);
      } else if (sample.thread === undefined) {
        this.chainOf(thread).add(seen);
      } else {
        const above = this.above.get(thread);
        const isNext = above !== undefined && nextRow(threads, thread, above.row) === row;
        const failure = this.failure(seen, role.key, isNext ? above : undefined);
        this.above.set(thread, { sample, time, failure, row });
      }
    }
  }

  private chainOf(thread: number): ErrorChain {
    const { chains } = this;
    const source = (this.source = sourceOf(thread) || this.source);
    let chain = chains.get(source);
    if (chain === undefined) {
      if (chains.size === most) chains.values().next().value?.end();
      setRecent(chains, source, (chain = new ErrorChain(this.tally, this.isAllOurs)));
    }
    return chain;
  }

  private nameCall({ first, related }: NewFailure, call: string): NewFailure | undefined {
    const key = failureKey(first.line);
    const unnamed = this.found.get(key);
    if (unnamed === undefined) return undefined;
    if (--unnamed.count === 0) this.found.delete(key);
    const line = { ...first.line, function: call };
    const named = this.tally.count({
      ...unnamed.last,
      at: first.at,
      line,
      role: roleOf(line),
      piece: undefined,
      row: 0,
    });
    return named && Object.assign(named, { related });
  }

  /** Forgets the failures that are not the last line of their thread in a piece. */
  private forgetFollowed(threads: Float64Array): void {
    const { above } = this;
    if (above.size <= fewThreads) {
      for (const [thread, { row }] of above)
        if (nextRow(threads, thread, row) < threads.length) above.delete(thread);
    } else {
      threads.forEach(
        (thread, row) => row > (above.get(thread)?.row ?? row) && above.delete(thread),
      );
    }
    if (above.size > most) {
      const oldest = [...above].sort(([, one], [, other]) => one.row - other.row).slice(0, -most);
      for (const [thread] of oldest) above.delete(thread);
    }
    for (const failed of above.values()) failed.row = -1;
  }

  /** @param above the previous line of the thread, if it was a failure */
  private failure(seen: SeenLine, key: string, above: FailedLine | undefined): Counted {
    const { line: sample, time: ms } = seen;
    if (above !== undefined && isReturn(sample) && !isReturn(above.sample)) {
      above.failure.result ??= placed(seen);
      return above.failure;
    }
    const known = this.found.get(key);
    // An error is logged twice when it passes from one module to another.
    const isRelogged = above?.sample.module !== sample.module && Object.is(above?.time, ms);
    if (known !== undefined && above?.failure === known && isRelogged) return known;
    if (known !== undefined || this.found.size < most || explanationOf(sample) !== undefined) {
      return this.count(key, seen);
    }
    const { kind, level, time, printedTime } = placed(seen).line;
    const message = l10n.t('Other failures, too many to list');
    const other = { kind, level, time, printedTime, message, codes: [], lines: 1 };
    return this.count('other', { ...seen, line: other });
  }

  private count(key: string, seen: SeenLine): Counted {
    const known = this.found.get(key);
    if (known !== undefined) {
      known.count++;
      // An error is counted when its source goes on, which may be after a later one of another source.
      if (seen.at < known.first.at) [known.first, known.related] = [placed(seen), []];
      if (seen.at < known.last.at) return known;
      known.last.at = seen.at;
      known.last.time = seen.time;
      known.last.thread = seen.thread;
      return known;
    }
    const last = { at: seen.at, time: seen.time, thread: seen.thread };
    const made = { first: placed(seen), last, cause: this.causeOf(seen), related: [], count: 1 };
    this.found.set(key, made);
    return made;
  }

  private causeOf({ line, at, time, thread }: SeenLine): ClientLine | undefined {
    if (explanationOf(line)?.fact.guessesAt === undefined) return undefined;
    return [...this.found.values()].findLast(
      ({ first, result, last }) =>
        isSameSource(thread, last.thread) &&
        givesCause(
          { cause: first.line, result: result?.line, lines: at - last.at, ms: time - last.time },
          line,
        ),
    )?.first.line;
  }

  /** One attempt is normal at startup, so it counts only once a retry follows. */
  private connecting(seen: SeenLine, key: string): void {
    const { time, thread } = seen;
    const attempt = this.attemptKey(thread, seen.line.hsm);
    const before = this.tries.get(attempt);
    if (before === undefined || Math.abs(time - before.time) > maxRetryPauseMs) {
      setRecent(this.tries, attempt, { uncounted: seen, time });
      return;
    }
    if (before.uncounted !== undefined) this.count(key, before.uncounted);
    before.uncounted = undefined;
    before.time = time;
    this.count(key, seen).connected = undefined;
  }

  private attemptKey(thread: number, hsm: string | undefined): string {
    const process = processOf(thread);
    if (process !== this.attempt.process || hsm !== this.attempt.hsm)
      this.attempt = { process, hsm, key: `${process} ${hsm}` };
    return this.attempt.key;
  }

  private connected(hsm: string | undefined, seen: SeenLine): void {
    if (!this.tries.delete(this.attemptKey(seen.thread, hsm))) return;
    const failure = this.found.get(`connecting ${hsm}`);
    if (failure !== undefined) failure.connected ??= placed(seen);
  }
}

/** The next row of a thread, or the number of rows. */
function nextRow(threads: Float64Array, thread: number, after: number): number {
  let row = after + 1;
  while (row < threads.length && threads[row] !== thread) row++;
  return row;
}

/** Sets a value, evicting the oldest entry if the map is full. */
function setRecent<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  if (map.size === most) map.delete(key);
  map.set(key, value);
  if (map.size > most) map.delete(map.keys().next().value as Key);
}
