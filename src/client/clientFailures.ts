import * as l10n from '@vscode/l10n';
import type { Outcome } from '../audit/event/outcome';
import { ClientDecoder, perMessage } from './clientDecoder';
import type { ClientLine } from './clientLine';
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

type Counted = { -readonly [Key in keyof ClientFailure]: ClientFailure[Key] };

/**
 * Gathers what went wrong in a log, line by line. The error line above `… failed, returning …`, of the same process
 * and thread, is its cause: both are one failure.
 */
export class ClientFailures {
  private readonly decoder = new ClientDecoder();
  private readonly found = new Map<string, Counted>();
  /** The last line of each thread, where it was a failure. */
  private readonly above = new Map<number, PlacedLine & { readonly failure: Counted }>();
  /** The last try of each process to connect to an HSM, until it is connected. */
  private readonly tries = new Map<string, PlacedLine & { readonly isFirst: boolean }>();
  /** What each thread tries to connect to. */
  private readonly tried = new Map<number, ClientLine>();

  /**
   * @param text a line
   * @param next the one behind it
   * @param at its number, from 0
   * @returns how many lines it took
   */
  add(text: string, next: string, at: number): number {
    let lines = 1;
    for (const line of this.decoder.decode(text, next)) {
      lines = line.lines;
      this.addDecoded({ line, at });
    }
    return lines;
  }

  /** In the order of their first lines. */
  get all(): readonly ClientFailure[] {
    return [...this.found.values()].sort((one, other) => one.first.at - other.first.at);
  }

  addDecoded(placed: PlacedLine): void {
    const { line } = placed;
    const thread = (line.thread ?? -1) * 2 ** 22 + (line.process ?? 0); // Linux has 2^22 process ids;
    const above = this.above.get(thread);
    if (above !== undefined) this.above.delete(thread);
    const explanation = explanationOf(line);
    const tells = explanation?.kind === 'message' ? explanation.fact.tells : undefined;
    if (tells === 'connecting') {
      this.connecting(placed);
      setRecent(this.tried, thread, line);
    } else if (tells === 'connected') {
      this.connected(line.hsm === undefined ? this.tried.get(thread) : line, placed);
    } else if (isFailure(line, tells)) {
      const failure = this.failure(placed, above);
      if (line.thread !== undefined)
        setRecent(this.above, thread, { line, at: placed.at, failure });
    }
  }

  private failure(
    placed: PlacedLine,
    above: (PlacedLine & { readonly failure: Counted }) | undefined,
  ): Counted {
    const { line } = placed;
    if (above !== undefined && isReturn(line) && !isReturn(above.line)) {
      above.failure.result ??= placed;
      return above.failure;
    }
    const key = failureKey(line);
    const known = this.found.get(key);
    // An error is said twice where it passes from one part of the client to another.
    const isSaid = above?.line.time === line.time && above?.line.module !== line.module;
    if (known !== undefined && above?.failure === known && isSaid) return known;
    if (known !== undefined || this.found.size < most || explanationOf(line) !== undefined) {
      return this.count(key, placed);
    }
    const { kind, level, time, printedTime } = line;
    const message = l10n.t('Other failures, too many to list');
    const other = { kind, level, time, printedTime, message, codes: [], lines: 1 };
    return this.count('other', { line: other, at: placed.at });
  }

  private count(key: string, placed: PlacedLine): Counted {
    const known = this.found.get(key);
    if (known !== undefined) {
      known.count++;
      known.last = placed;
      return known;
    }
    const times = { first: placed, last: placed, count: 1 };
    const made = { ...times, result: undefined, connected: undefined };
    this.found.set(key, made);
    return made;
  }

  /** A single try is how a client starts: it counts when the next one follows. */
  private connecting(placed: PlacedLine): void {
    const { hsm, process } = placed.line;
    const before = this.tries.get(`${process} ${hsm}`);
    if (before !== undefined) {
      if (before.isFirst) this.count(`connecting ${hsm}`, before);
      this.count(`connecting ${hsm}`, placed).connected = undefined;
    }
    setRecent(this.tries, `${process} ${hsm}`, {
      line: placed.line,
      at: placed.at,
      isFirst: before === undefined,
    });
  }

  private connected(to: ClientLine | undefined, placed: PlacedLine): void {
    if (to === undefined || !this.tries.delete(`${to.process} ${to.hsm}`)) return;
    const failure = this.found.get(`connecting ${to.hsm}`);
    if (failure !== undefined) failure.connected ??= placed;
  }
}

/** Sets a value, and forgets the oldest one of a full map. */
function setRecent<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  map.set(key, value);
  if (map.size > most) map.delete(map.keys().next().value as Key);
}

/** `success` only where a line says so: a code of 0, or a connection that was made. */
export function clientOutcome(line: ClientLine): Outcome {
  const explanation = explanationOf(line);
  const tells = explanation?.kind === 'message' ? explanation.fact.tells : undefined;
  if (isFailure(line, tells)) return 'failure';
  if (line.codes.some(isFailed)) return line.kind === 'node' ? 'failure' : 'unknown';
  return tells === 'connected' || line.codes.length > 0 ? 'success' : 'unknown';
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
const failureKey = perMessage((line): string => {
  const explanation = explanationOf(line);
  if (explanation?.kind === 'message') return `${explanation.fact.name} ${line.hsm}`;
  if (explanation !== undefined) return `${explanation.fact.name} ${line.function}`;
  const varying = /"[^"]*"|0x[\da-f]+|\b[\da-f-]{8,}\b|\d+/gi;
  return `${line.module} ${line.message.slice(0, 300).replace(varying, '#')}`;
});
