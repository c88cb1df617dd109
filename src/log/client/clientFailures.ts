import * as l10n from '@vscode/l10n';
import { secondMs } from '../time/units';
import { ErrorChains, type ErrorSink } from './errorChains';
import {
  hasFailureRole,
  maxQuotedLines,
  decodeLazyLine,
  type ErrorReport,
  type NumberedLine,
  type LazyLine,
} from './errorReport';
import { CauseWeight } from './evidence';
import { givesCause, maxCauseLines } from './failureCauses';
import type { ClientPiece } from './indexing/clientPiece';
import { addRowsOfKinds } from './indexing/pieceColumns';
import {
  failureKey,
  isBareAnswer,
  isReturnCodeLine,
  lineRoleOf,
  errorIdOf,
  type LineRole,
} from './lineRoles';
import { processOf, type ClientLine } from './lines/clientLine';
import { explanationOf } from './lines/describeClientLine';
import { isSameSource } from './lines/lineSource';

/** All occurrences of one failure. */
export interface ClientFailure {
  /** The most specific line of its first occurrence. */
  readonly first: NumberedLine;
  /** The earliest time, which is not that of `first` if the log is out of order. */
  readonly earliest: Pick<ClientLine, 'timeMs' | 'printedTime'>;
  /** The occurrence with the latest time. */
  readonly last: Pick<NumberedLine, 'at'> & Pick<ClientLine, 'timeMs'>;
  readonly count: number;
  /** The call that failed as a result, if a later line reports it. */
  readonly result?: NumberedLine | undefined;
  /**
   * Its other lines: what a tool prints around it, the log message above an exception, the frame that names the HSM.
   */
  readonly related: readonly NumberedLine[];
  /** After repeated connection attempts, the latest line that reports their success. */
  readonly connected?: NumberedLine | undefined;
}

/** Bounds memory by limiting distinct unknown failures and tracked threads. */
const maxTracked = 900;
/** Searching a piece for this many threads takes as long as looking up each of its rows. */
const fewThreads = 16;
/**
 * An attempt to connect after a longer pause means a restart: a container has the same process id
 * each time. Linux gives up on a silent address after about two minutes.
 */
const maxRetryPauseMs = 600_000;

interface CountedFailure {
  first: NumberedLine;
  earliest: ClientFailure['earliest'];
  readonly related: (NumberedLine & { readonly key: string })[];
  readonly last: { at: number; index: number; timeMs: number };
  count: number;
  result?: NumberedLine | undefined;
  connected?: NumberedLine | undefined;
  /** Kept when a further attempt clears `connected`. */
  latestConnection?: NumberedLine;
}

/** Attempts of one process to connect to one HSM. */
interface Attempts {
  /** The first attempt, which is counted only once a retry follows. */
  uncounted: LazyLine | undefined;
  /** The time of the latest attempt, Unix ms; NaN if it has none. */
  timeMs: number;
}

interface FailedLine {
  readonly sample: ClientLine;
  readonly timeMs: number;
  readonly failure: CountedFailure;
  /** Its row in the current piece; -1 if it is in an earlier one. */
  row: number;
  readonly index: number;
  readonly thread: number;
  /** The `index` of the failure's lead line. */
  readonly lead: number;
}

/**
 * Collects a log's failures piece by piece, oldest first (see `LogOrder`). An error followed by `… failed, returning …` in the same
 * process and thread counts as one failure.
 */
export class ClientFailures {
  private readonly found = new Map<string, CountedFailure>();
  /** Each thread's last failure. Between pieces, only if no line of the thread has followed. */
  private readonly lastByThread = new Map<number, FailedLine>();
  /** Pending attempts, by process and HSM. */
  private readonly attempts = new Map<string, Attempts>();
  /** The HSM that each thread is connecting to. */
  private readonly hsmByThread = new Map<number, string | undefined>();
  /** The last key into `attempts`, since building one takes longer than counting an attempt. */
  private attempt = { process: NaN, hsm: undefined as string | undefined, key: '' };

  private readonly chains: ErrorChains;
  private latest: FailedLine | undefined;
  /** The value of `latest` when each line was read. Its report is counted later, once the next one begins. */
  private readonly before = new WeakMap<LazyLine, FailedLine>();
  /** The number of rows in earlier pieces. */
  private rowsBefore = 0;
  private others = 0;

  /**
   * @param isAllAboutHsm whether every error counts, as in a text that somebody asks about
   * @param join receives the rows of each error, numbered across all pieces, and its lead row
   */
  constructor(
    isAllAboutHsm = false,
    private readonly join?: ErrorSink['join'],
  ) {
    this.chains = new ErrorChains(
      { count: (report) => this.countReport(report), join },
      isAllAboutHsm,
    );
  }

  /** @param wanted by row; 0 skips the row */
  addPiece(piece: ClientPiece, wanted?: Uint8Array): void {
    this.addRows(piece, piece.samples.map(lineRoleOf), wanted);
    this.forgetFollowed(piece.columns.threads);
    // Decode the lines that are kept, or they would hold their piece in memory.
    for (const { uncounted } of this.attempts.values())
      if (uncounted?.piece !== undefined) decodeLazyLine(uncounted);
    this.chains.endPiece();
    this.rowsBefore += piece.length;
  }

  get isEmpty(): boolean {
    return this.found.size === 0;
  }

  /** How many errors of the application name nothing of the HSM. */
  get otherErrors(): number {
    this.chains.end();
    return this.others;
  }

  /** In the order of their first lines. */
  get all(): readonly ClientFailure[] {
    this.chains.end();
    return Array.from(this.found.values(), ({ last: { at, timeMs }, ...failure }) => ({
      ...failure,
      last: { at, timeMs: Number.isNaN(timeMs) ? undefined : timeMs },
    })).sort((one, other) => one.first.index - other.first.index);
  }

  private addRows(
    piece: ClientPiece,
    roles: readonly (LineRole | undefined)[],
    wanted: Uint8Array | undefined,
  ): void {
    const { kinds, threads, times } = piece.columns;
    const rows: number[] = [];
    addRowsOfKinds(rows, kinds, new Uint8Array(roles.map((role) => Number(role !== undefined))));
    let next = 0;
    for (const row of rows) {
      if (this.chains.isFollowing) this.follow(piece, next, row);
      next = row + 1;
      const role = roles[kinds[row] ?? 0];
      if (role === undefined || wanted?.[row] === 0) continue;
      const thread = threads[row] ?? 0;
      const sample = piece.sample(row);
      const timeMs = times[row] ?? NaN;
      const at = piece.lineNumber(row) - 1;
      const index = this.rowsBefore + row;
      const seen = { line: sample, role, piece, row, index, at, timeMs, thread };
      if (role.is === 'connecting') {
        this.addAttempt(seen, role.key);
        setRecent(this.hsmByThread, thread, sample.hsm);
      } else if (role.is === 'connected') {
        this.addConnection(sample.hsm ?? this.hsmByThread.get(thread), seen);
      } else if (sample.thread === undefined) {
        this.chains.add(seen);
        if (this.latest && index - this.latest.lead <= maxCauseLines.connection)
          this.before.set(seen, this.latest);
      } else {
        const above = this.lastByThread.get(thread);
        const isNext = above !== undefined && nextRow(threads, thread, above.row) === row;
        this.addRecord(seen, isNext ? above : undefined, piece.form.isNewestFirst);
      }
    }
    this.follow(piece, next, piece.length);
  }

  private follow(piece: ClientPiece, from: number, to: number): void {
    for (let row = from; row < to && this.chains.isFollowing; row++) {
      const timeMs = piece.columns.times[row] ?? NaN;
      const position = { index: this.rowsBefore + row, at: piece.lineNumber(row) - 1, timeMs };
      this.chains.follow(piece, row, position);
    }
  }

  private countReport(report: ErrorReport): void {
    const { first, lead, lines, listed, rows, isAboutHsm } = report;
    const start = [lead, first].find(
      (seen) => isAboutHsm && followsFrom(this.before.get(seen), lead, seen),
    );
    const above = start && this.before.get(start);
    if (above !== undefined || rows.length > 1) this.join?.(above?.lead ?? lead.index, rows);
    if (!isAboutHsm) {
      this.others++;
      return;
    }
    const failure = above?.failure ?? this.countLead(report);
    for (const seen of lines) if (above !== undefined || seen !== lead) this.quote(seen, failure);
    for (const { line, at, index } of listed) {
      const { related } = failure;
      if (related.length < maxQuotedLines && !related.some(({ key }) => key === line.message))
        related.push({ line, at, index, key: line.message });
    }
  }

  /** Counts a report that follows from no earlier failure, under its lead line and the call that failed. */
  private countLead({ lead, lines, call }: ErrorReport): CountedFailure {
    const { line: sample, index, timeMs, thread } = lead;
    if (sample.function === undefined && sample.codes.length > 0)
      lead.call = call ?? lines.find(({ line }) => line.function !== undefined)?.line.function;
    const key = lead.call
      ? failureKey({ ...sample, function: lead.call, isSample: false })
      : lead.role.key;
    const failure = this.countFailure(lead, key);
    if (index > (this.latest?.index ?? -1))
      this.latest = { sample, timeMs, failure, row: -1, index, thread, lead: index };
    return failure;
  }

  /** Adds a line to `related`: any line of the first occurrence, and only new failures of later ones. */
  private quote(seen: LazyLine, { count, related }: CountedFailure): void {
    const { key } = seen.role;
    const isNew = hasFailureRole(seen) && !related.some((one) => one.key === key);
    const isHeading = seen.role.weight === CauseWeight.frame && seen.role.is !== 'trace';
    if (isBareAnswer(seen.line) || isHeading || (count > 1 && !isNew)) return;
    if (related.length < maxQuotedLines) related.push({ ...decodeLazyLine(seen), key });
    else if (isNew) this.countFailure(seen, key);
  }

  /** Forgets the failures that are not the last line of their thread in a piece. */
  private forgetFollowed(threads: Float64Array): void {
    const { lastByThread } = this;
    if (lastByThread.size <= fewThreads) {
      for (const [thread, { row }] of lastByThread)
        if (nextRow(threads, thread, row) < threads.length) lastByThread.delete(thread);
    } else {
      threads.forEach(
        (thread, row) =>
          row > (lastByThread.get(thread)?.row ?? row) && lastByThread.delete(thread),
      );
    }
    if (lastByThread.size > maxTracked) {
      const oldest = [...lastByThread]
        .sort(([, one], [, other]) => one.row - other.row)
        .slice(0, -maxTracked);
      for (const [thread] of oldest) lastByThread.delete(thread);
    }
    for (const failed of lastByThread.values()) failed.row = -1;
  }

  /** @param above the previous line of the thread, if it was a failure */
  private addRecord(seen: LazyLine, above: FailedLine | undefined, isNewestFirst: boolean): void {
    const { line: sample, role, timeMs, row, index, thread } = seen;
    const isJoined = above !== undefined && this.tryJoin(above, seen);
    const joined = isJoined ? above : followsFrom(this.latest, seen) ? this.latest : undefined;
    const failure = joined?.failure ?? this.countFailure(seen, role.key);
    this.latest = { sample, timeMs, failure, row, index, thread, lead: joined?.lead ?? index };
    this.lastByThread.set(thread, this.latest);
    if (joined !== undefined) {
      if (!isJoined) this.quote(seen, failure);
      this.join?.(joined.lead, [index]);
    } else if (
      isNewestFirst &&
      above &&
      above.lead === above.index &&
      isReturnCodeLine(above.sample) &&
      !isReturnCodeLine(sample)
    ) {
      failure.result ??= above.failure.first;
      if (--above.failure.count === 0) this.found.delete(failureKey(above.sample));
      this.join?.(index, [above.index]);
      this.lastByThread.delete(thread);
    }
  }

  /** Joins a line to the failure above if it is its return code or a repetition. @returns whether it did */
  private tryJoin(above: FailedLine, seen: LazyLine): boolean {
    const { line, timeMs, role } = seen;
    if (isReturnCodeLine(line) && !isReturnCodeLine(above.sample)) {
      above.failure.result ??= decodeLazyLine(seen);
      return true;
    }
    // An error is logged twice when it passes from one module to another.
    const isRelogged = above.sample.module !== line.module && Object.is(above.timeMs, timeMs);
    return isRelogged && above.failure === this.found.get(role.key);
  }

  private countFailure(seen: LazyLine, key: string): CountedFailure {
    const hasRoom = this.found.has(key) || this.found.size < maxTracked;
    if (hasRoom || explanationOf(seen.line) !== undefined) return this.count(key, seen);
    const { kind, level, timeMs, printedTime } = decodeLazyLine(seen).line;
    const message = l10n.t('Other failures, too many to list');
    const other = { kind, level, timeMs, printedTime, message, codes: [], lines: 1 };
    return this.count('other', { ...seen, line: other, call: undefined });
  }

  private count(key: string, seen: LazyLine): CountedFailure {
    const known = this.found.get(key);
    if (known !== undefined) {
      known.count++;
      // Reports of different sources may close out of order.
      if (seen.index < known.first.index) known.first = decodeLazyLine(seen);
      if (seen.timeMs < (known.earliest.timeMs ?? Infinity))
        known.earliest = decodeLazyLine(seen).line;
      const laterMs = (seen.timeMs || 0) - (known.last.timeMs || 0);
      if ((laterMs || seen.index - known.last.index) < 0) return known;
      known.last.at = seen.at;
      known.last.index = seen.index;
      known.last.timeMs = seen.timeMs;
      return known;
    }
    const last = { at: seen.at, index: seen.index, timeMs: seen.timeMs };
    const first = decodeLazyLine(seen);
    const created = { first, earliest: first.line, last, related: [], count: 1 };
    this.found.set(key, created);
    return created;
  }

  /** One attempt is normal at startup, so it counts only once a retry follows. */
  private addAttempt(seen: LazyLine, key: string): void {
    const { timeMs, thread } = seen;
    const attempt = this.attemptKey(thread, seen.line.hsm);
    const before = this.attempts.get(attempt);
    if (before === undefined || Math.abs(timeMs - before.timeMs) > maxRetryPauseMs) {
      setRecent(this.attempts, attempt, { uncounted: seen, timeMs });
      return;
    }
    if (before.uncounted !== undefined) this.count(key, before.uncounted);
    before.uncounted = undefined;
    before.timeMs = timeMs;
    this.count(key, seen).connected = undefined;
  }

  private attemptKey(thread: number, hsm: string | undefined): string {
    const process = processOf(thread);
    if (process !== this.attempt.process || hsm !== this.attempt.hsm)
      this.attempt = { process, hsm, key: `${process} ${hsm}` };
    return this.attempt.key;
  }

  private addConnection(hsm: string | undefined, seen: LazyLine): void {
    const attempt = this.attemptKey(seen.thread, hsm);
    const wasRetried = this.attempts.get(attempt)?.uncounted === undefined;
    if (!this.attempts.delete(attempt)) return;
    const failure = this.found.get(`connecting ${hsm}`);
    if (failure === undefined) return;
    const knownMs = failure.latestConnection?.line.timeMs ?? NaN;
    // An ordinary start, long after the attempts have succeeded, is not their end.
    if (!wasRetried && failure.connected !== undefined && !(knownMs < failure.last.timeMs)) return;
    if (!(seen.timeMs < knownMs)) failure.latestConnection = decodeLazyLine(seen);
    failure.connected = failure.latestConnection;
  }
}

/**
 * Whether a line is a consequence of the failure above it, or only passes on what the SDK has just logged.
 * @param start the first line of its report
 */
function followsFrom(above: FailedLine | undefined, seen: LazyLine, start = seen): boolean {
  if (above === undefined || (seen.line.thread !== undefined && !seen.role.isGuess)) return false;
  if (!isSameSource(above.thread, seen.thread)) return false;
  const [{ line, role }, { sample, failure }] = [seen, above];
  const [cause, ms] = [failure.first.line, start.timeMs - above.timeMs];
  if (
    givesCause({ cause, result: failure.result?.line, lines: start.index - above.lead, ms }, line)
  )
    return true;
  const isNext = start.index - above.index <= maxCauseLines.call && !(Math.abs(ms) > secondMs);
  if (!isNext || line.thread !== undefined || sample.thread === undefined) return false;
  if ((line.function ?? sample.function) !== (sample.function ?? line.function)) return false;
  // A vague line adds nothing after a call that has failed.
  if (isReturnCodeLine(sample) && role.weight === CauseWeight.vague) return true;
  return [sample, cause].some((one) => errorIdOf(one) === errorIdOf(line));
}

/** The next row of a thread, or the number of rows. */
function nextRow(threads: Float64Array, thread: number, after: number): number {
  let row = after + 1;
  while (row < threads.length && threads[row] !== thread) row++;
  return row;
}

/** Sets a value, evicting the oldest entry if the map is full. */
function setRecent<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  if (map.size === maxTracked) map.delete(key);
  map.set(key, value);
  if (map.size > maxTracked) map.delete(map.keys().next().value as Key);
}
