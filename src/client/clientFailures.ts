import * as l10n from '@vscode/l10n';
import type { Outcome } from '../audit/event/outcome';
import { perSample, processOf, threadKey, type ClientLine } from './clientLine';
import type { ClientPiece } from './clientPiece';
import { decodeClientLines } from './decodeClientLine';
import { explanationOf, isFailed, isFailedRecord } from './describeClientLine';

/** A line of a log, and its number from 0. */
export interface PlacedLine {
  readonly line: ClientLine;
  readonly at: number;
}

/** The same failure, however often it came. */
export interface ClientFailure {
  readonly first: PlacedLine;
  readonly last: PlacedLine;
  readonly count: number;
  /** The call that failed of it, where a line below says so. */
  readonly result: PlacedLine | undefined;
  /** For an HSM that was connected to again and again: the line that says that it worked. */
  readonly connected: PlacedLine | undefined;
}

/** Bounds the memory: the number of distinct unknown failures, and of threads that are followed at once. */
const most = 900;

/** A line that is decoded only if it is kept: most are only counted. */
class SeenLine {
  /** @param sample a line that means the same */
  constructor(
    readonly sample: ClientLine,
    readonly at: number,
    readonly time: number | undefined,
    readonly thread: number,
    private line: ClientLine | (() => ClientLine) = sample,
  ) {}

  decode(): PlacedLine {
    if (typeof this.line === 'function') this.line = this.line();
    return { line: this.line, at: this.at };
  }
}

interface Counted {
  readonly first: SeenLine;
  last: SeenLine;
  count: number;
  result: SeenLine | undefined;
  connected: SeenLine | undefined;
}

interface FailedLine {
  readonly sample: ClientLine;
  readonly time: number | undefined;
  readonly failure: Counted;
}

/**
 * Gathers what went wrong in a log, line by line. The error line above `… failed, returning …`, of the same process
 * and thread, is its cause: both are one failure.
 */
export class ClientFailures {
  private readonly found = new Map<string, Counted>();
  /** The last line of each thread, where it was a failure. */
  private readonly above = new Map<number, FailedLine>();
  /** By HSM and process, until it is connected: the first try to connect, unless that is counted already. */
  private readonly tries = new Map<string, SeenLine | 'counted'>();
  /** The HSM that each thread tries to connect to. */
  private readonly tried = new Map<number, string | undefined>();

  /**
   * @param text a line
   * @param next the one behind it
   * @param at its number, from 0
   * @returns how many lines it took
   */
  add(text: string, next: string, at: number): number {
    let lines = 1;
    for (const line of decodeClientLines(text, next)) {
      lines = line.lines;
      this.addSeen(
        new SeenLine(line, at, line.time, threadKey(line.process, line.thread)),
        roleOf(line),
      );
    }
    return lines;
  }

  /** @param wanted by row, 0 for a line that does not count */
  addPiece(piece: ClientPiece, wanted?: Uint8Array): void {
    const { kinds, threads } = piece.columns;
    const roles = piece.samples.map(roleOf);
    for (let row = 0; row < piece.length; row++) {
      const role = roles[kinds[row] ?? 0];
      if (role !== undefined && wanted?.[row] !== 0) this.addSeen(seenIn(piece, row), role);
      else if (this.above.size > 0) this.above.delete(threads[row] ?? 0);
    }
    // A line that is not decoded would keep its piece in memory.
    for (const failure of this.found.values()) decoded(failure);
    for (const first of this.tries.values()) if (first !== 'counted') first.decode();
  }

  /** In the order of their first lines. */
  get all(): readonly ClientFailure[] {
    return Array.from(this.found.values(), decoded).sort(
      (one, other) => one.first.at - other.first.at,
    );
  }

  private addSeen(seen: SeenLine, role: Role): void {
    const { sample, thread, time } = seen;
    const above = this.above.get(thread);
    if (above !== undefined) this.above.delete(thread);
    if (role === 'connecting') {
      this.connecting(seen);
      setRecent(this.tried, thread, sample.hsm);
    } else if (role === 'connected') {
      this.connected(sample.hsm ?? this.tried.get(thread), seen);
    } else if (role === 'failure') {
      const failure = this.failure(seen, above);
      if (sample.thread !== undefined) setRecent(this.above, thread, { sample, time, failure });
    }
  }

  private failure(seen: SeenLine, above: FailedLine | undefined): Counted {
    const { sample } = seen;
    if (above !== undefined && isReturn(sample) && !isReturn(above.sample)) {
      above.failure.result ??= seen;
      return above.failure;
    }
    const key = failureKey(sample);
    const known = this.found.get(key);
    // An error is said twice where it passes from one part of the client to another.
    const isSaid = above?.time === seen.time && above?.sample.module !== sample.module;
    if (known !== undefined && above?.failure === known && isSaid) return known;
    if (known !== undefined || this.found.size < most || explanationOf(sample) !== undefined) {
      return this.count(key, seen);
    }
    const { kind, level, time, printedTime } = seen.decode().line;
    const message = l10n.t('Other failures, too many to list');
    const other = { kind, level, time, printedTime, message, codes: [], lines: 1 };
    return this.count('other', new SeenLine(other, seen.at, time, seen.thread));
  }

  private count(key: string, seen: SeenLine): Counted {
    const known = this.found.get(key);
    if (known !== undefined) {
      known.count++;
      known.last = seen;
      return known;
    }
    const made = { first: seen, last: seen, count: 1, result: undefined, connected: undefined };
    this.found.set(key, made);
    return made;
  }

  /** A single try is how a client starts: it counts when the next one follows. */
  private connecting(seen: SeenLine): void {
    const attempt = `${processOf(seen.thread)} ${seen.sample.hsm}`;
    const before = this.tries.get(attempt);
    if (before !== 'counted')
      setRecent(this.tries, attempt, before === undefined ? seen : 'counted');
    if (before === undefined) return;
    const key = connectingKey(seen.sample);
    if (before !== 'counted') this.count(key, before);
    this.count(key, seen).connected = undefined;
  }

  private connected(hsm: string | undefined, seen: SeenLine): void {
    if (!this.tries.delete(`${processOf(seen.thread)} ${hsm}`)) return;
    const failure = this.found.get(`connecting ${hsm}`);
    if (failure !== undefined) failure.connected ??= seen;
  }
}

function seenIn(piece: ClientPiece, row: number): SeenLine {
  const thread = piece.columns.threads[row] ?? 0;
  return new SeenLine(piece.sample(row), piece.lineNumber(row) - 1, piece.time(row), thread, () =>
    piece.line(row),
  );
}

function decoded({ first, last, count, result, connected }: Counted): ClientFailure {
  return {
    first: first.decode(),
    last: last.decode(),
    count,
    result: result?.decode(),
    connected: connected?.decode(),
  };
}

type Role = 'connecting' | 'connected' | 'failure' | undefined;

const roleOf = perSample((line): Role => {
  const explanation = explanationOf(line);
  const tells = explanation?.kind === 'message' ? explanation.fact.tells : undefined;
  if (tells === 'connecting' || tells === 'connected') return tells;
  return isFailure(line, tells) ? 'failure' : undefined;
});

const connectingKey = perSample(({ hsm }) => `connecting ${hsm}`);

/** Sets a value, and forgets the oldest one of a full map. */
function setRecent<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  map.set(key, value);
  if (map.size > most) map.delete(map.keys().next().value as Key);
}

/** `success` only where a line says so: a code of 0, or a connection that was made. */
export function clientOutcome(line: ClientLine): Outcome {
  const role = roleOf(line);
  if (role === 'failure') return role;
  if (line.codes.some(isFailed)) return line.kind === 'node' ? 'failure' : 'unknown';
  return role === 'connected' || line.codes.length > 0 ? 'success' : 'unknown';
}

function isFailure(line: ClientLine, tells: string | undefined): boolean {
  if (line.kind === 'record' && line.level !== undefined)
    return isFailedRecord(line) && tells !== 'news';
  const isCall = line.kind === 'result' || line.kind === 'pkcs11';
  const isProvider = /cloudhsm\.jce\.jni\.exception\.\w+:|CFM2Exception:/.test(line.message);
  return tells === 'failure' || isProvider || (isCall && line.codes.some(isFailed));
}

/** Whether a line only says which code a call gave back. */
function isReturn({ codes, function: name, thread }: ClientLine): boolean {
  return thread !== undefined && name !== undefined && codes.length > 0;
}

/**
 * The error that made a call fail: the line above it of the same process and thread.
 *
 * @param above the lines above, the nearest first
 */
export function causeOf(line: ClientLine, above: Iterable<string>): ClientLine | undefined {
  if (!isReturn(line)) return undefined;
  for (const text of above) {
    if (!text.includes(`ThreadId(${line.thread})`)) continue;
    const cause = decodeClientLines(text).findLast(
      ({ process, thread }) => process === line.process && thread === line.thread,
    );
    if (cause === undefined) continue;
    return isFailedRecord(cause) && !isReturn(cause) ? cause : undefined;
  }
  return undefined;
}

/** The same for failures that are the same: numbers and names in a message may differ. */
const failureKey = perSample((line): string => {
  const explanation = explanationOf(line);
  if (explanation?.kind === 'message') return `${explanation.fact.name} ${line.hsm}`;
  if (explanation !== undefined) return `${explanation.fact.name} ${line.function}`;
  const varying = /"[^"]*"|0x[\da-f]+|\b[\da-f-]{8,}\b|\d+/gi;
  return `${line.module} ${line.message.slice(0, 300).replace(varying, '#')}`;
});
