import * as l10n from '@vscode/l10n';
import { givesCause } from './failureCauses';
import type { ClientPiece } from './indexing/clientPiece';
import { addRowsOfKinds } from './indexing/pieceColumns';
import { failureKey, isBareAnswer, isReturn, roleOf, sameness, type Role } from './lineRoles';
import { answerText, hasErrorCode } from './lines/cliAnswers';
import { processOf, type ClientLine } from './lines/clientLine';
import { explanationOf } from './lines/describeClientLine';

/** A line and its zero-based number. */
export interface PlacedLine {
  readonly line: ClientLine;
  readonly at: number;
}

/** All occurrences of one failure. */
export interface ClientFailure {
  readonly first: PlacedLine;
  readonly last: Pick<PlacedLine, 'at'> & Pick<ClientLine, 'time'>;
  readonly count: number;
  /** The call that failed as a result, if a later line reports it. */
  readonly result: PlacedLine | undefined;
  /** The error just before its first occurrence, if that says why it happened. */
  readonly cause: ClientLine | undefined;
  /** After repeated connection attempts, the line that reports success. */
  readonly connected: PlacedLine | undefined;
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

/** The lines of one answer, or of one stack trace, are at most this far apart. */
const maxRepeatLines = 200;

/** A line that is decoded only if it is kept: most are only counted. */
interface SeenLine {
  /** While `piece` is set, only a line with the same meaning. */
  line: ClientLine;
  piece: ClientPiece | undefined;
  readonly row: number;
  readonly at: number;
  /** Unix ms; NaN for none. */
  readonly time: number;
}

interface Counted {
  readonly first: PlacedLine;
  readonly last: { at: number; time: number };
  count: number;
  result: PlacedLine | undefined;
  readonly cause: ClientLine | undefined;
  connected: PlacedLine | undefined;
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
 * process and thread counts as one failure. So do an `error_code` and its `data`, a tool's result and
 * the same code from each node, and a log message, its exception and a cause that say the same.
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

  /** An `error_code` that counts unless its `data` follows. */
  private answer: SeenLine | undefined;
  /** The last failure outside a thread, which the next lines may repeat. */
  private told: { readonly key: string; readonly seen: SeenLine; isTraced: boolean } | undefined;

  /** The key of the last failure, if it was first seen there and has a code but no call. */
  private withoutCall: string | undefined;

  /** @param wanted by row; 0 skips the row */
  addPiece(piece: ClientPiece, wanted?: Uint8Array): void {
    this.addRows(piece, piece.samples.map(roleOf), wanted);
    this.forgetFollowed(piece.columns.threads);
    // A line that is not decoded would keep its piece in memory.
    for (const { uncounted } of this.tries.values())
      if (uncounted?.piece !== undefined) placed(uncounted);
    if (this.answer !== undefined) placed(this.answer);
    if (this.told !== undefined) this.told.seen.piece = undefined;
  }

  /** In the order of their first lines. */
  get all(): readonly ClientFailure[] {
    this.countAnswer();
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
      const seen = { line: sample, piece, row, at: piece.lineNumber(row) - 1, time };
      if (role.is === 'connecting') {
        this.connecting(seen, role.key, thread);
        setRecent(this.tried, thread, sample.hsm);
      } else if (role.is === 'connected') {
        this.connected(sample.hsm ?? this.tried.get(thread), seen, thread);
      } else if (role.is === 'call') {
        this.nameCall(role.key, seen);
      } else if (sample.thread === undefined) {
        this.outsideThread(seen, role);
      } else {
        const above = this.above.get(thread);
        const isNext = above !== undefined && nextRow(threads, thread, above.row) === row;
        const failure = this.failure(seen, role.key, isNext ? above : undefined);
        this.above.set(thread, { sample, time, failure, row });
      }
    }
  }

  private outsideThread(seen: SeenLine, role: NonNullable<Role>): void {
    const { told } = this;
    const { key, mayRepeat = false, isException = false } = role;
    const isData = seen.line.kind === 'answer' && !hasErrorCode(seen.line.message);
    if (isData) this.answer = undefined;
    this.countAnswer();
    if (isBareAnswer(seen.line)) {
      // With sorted members, the text comes first.
      const hasText =
        told?.seen.at === seen.at - 1 &&
        told.seen.line.kind === 'other' &&
        answerText(told.seen.line.message) !== undefined;
      if (!hasText) this.answer = seen;
      return;
    }
    const isNear = told !== undefined && seen.at - told.seen.at <= maxRepeatLines;
    const isTold = isNear && sameness(seen.line) === told.key && isSameMoment(told.seen, seen);
    if (isTold && mayRepeat) return;
    const isEcho = seen.line.isEcho === true && told?.seen.at === seen.at;
    if (isEcho || (isTold && isException && !told.isTraced)) {
      told.isTraced = true;
      if (seen.line.function !== undefined) this.nameCall(seen.line.function, seen);
      return;
    }
    const { count, first } = this.failure(seen, key, undefined);
    const isOpen = first.line.function === undefined && first.line.codes.length > 0;
    this.withoutCall = count === 1 && isOpen ? key : undefined;
    // A cause whose exception says nothing of the HSM is a failure each time.
    const isCause = seen.line.kind === 'other' && mayRepeat;
    this.told = isCause ? undefined : { key: sameness(seen.line), seen, isTraced: isException };
  }

  /** Java names the call that returned a code only below it, in the stack trace. */
  private nameCall(call: string, frame: SeenLine): void {
    const { withoutCall: key = '', found } = this;
    const failure = found.get(key);
    this.withoutCall = undefined;
    if (failure === undefined || frame.at - failure.first.at > maxRepeatLines) return;
    found.delete(key);
    const { at, time } = failure.last;
    const line = { ...failure.first.line, function: call };
    this.count(failureKey(line), { line, piece: undefined, row: 0, at, time });
  }

  private countAnswer(): void {
    if (this.answer !== undefined) this.failure(this.answer, 'answer', undefined);
    this.answer = undefined;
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
      known.last.at = seen.at;
      known.last.time = seen.time;
      return known;
    }
    const last = { at: seen.at, time: seen.time };
    const [first, cause] = [placed(seen), this.causeOf(seen)];
    const made = { first, last, cause, count: 1, result: undefined, connected: undefined };
    this.found.set(key, made);
    return made;
  }

  private causeOf({ line, at, time }: SeenLine): ClientLine | undefined {
    if (explanationOf(line)?.fact.guessesAt === undefined) return undefined;
    return [...this.found.values()].findLast(({ first, result, last }) =>
      givesCause(
        { cause: first.line, result: result?.line, lines: at - last.at, ms: time - last.time },
        line,
      ),
    )?.first.line;
  }

  /** One attempt is normal at startup, so it counts only once a retry follows. */
  private connecting(seen: SeenLine, key: string, thread: number): void {
    const { time } = seen;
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

  private connected(hsm: string | undefined, seen: SeenLine, thread: number): void {
    if (!this.tries.delete(this.attemptKey(thread, hsm))) return;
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

function placed(seen: SeenLine): PlacedLine {
  seen.line = seen.piece?.line(seen.row) ?? seen.line;
  seen.piece = undefined;
  return { line: seen.line, at: seen.at };
}

/** A runtime stamps each line of a stack trace. */
function isSameMoment(one: SeenLine, other: SeenLine): boolean {
  return !(Math.abs(one.time - other.time) > 1000);
}

/** Sets a value, evicting the oldest entry if the map is full. */
function setRecent<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  if (map.size === most) map.delete(key);
  map.set(key, value);
  if (map.size > most) map.delete(map.keys().next().value as Key);
}
