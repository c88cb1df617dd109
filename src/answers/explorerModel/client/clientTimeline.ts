import type { Steps } from '../../../log/collections/slices';
import { firstAtLeast } from '../../../log/collections/binarySearch';
import { inBatches } from '../../../log/collections/batches';
import { orderByTime } from '../../../log/ordering/orderByTime';
import type { Term } from '../../../log/search/search';
import { clientOutcome } from '../../../log/client/lineRoles';
import type { ClientLine } from '../../../log/client/lines/clientLine';
import { findRowAt, type ClientLog } from '../../../log/client/clientLog';
import { matchClientRows } from '../../../log/client/clientSearch';
import { tallyColumn } from '../columns/valueCounts';
import { ClientValueColumn } from './clientValueColumn';
import { groupClientFailures, type FailureGroup } from './failureGroups';
import { memoize } from '../../../log/collections/maps';

export interface NamedClientLog {
  readonly log: ClientLog;
  /** The name of its file or log stream. */
  readonly name: string;
  /** The address of the file or document that has its lines, if there is one. */
  readonly origin?: string;
  /** Whether that file is compressed, so that an editor cannot show the lines. */
  readonly isCompressed?: boolean;
}

/** A row of one of the client logs. */
export interface ClientRow extends NamedClientLog {
  /** Which of the logs it is in. */
  readonly index: number;
  readonly row: number;
}

/** The rows of all client logs, sorted by time. A _position_ is an index into that order. */
export class ClientTimeline {
  readonly length: number;
  /** Unix µs by position. A line without a time has that of its neighbour; in a log without any, -Infinity. */
  readonly times: Float64Array;
  /** By position, an index into `samples`. */
  readonly kinds: Uint32Array;
  /** By position, the row's number if the logs are numbered one after the other. */
  readonly rows: Uint32Array;
  /** By position, the position of the _lead_: the row that represents a multi-line error, or else the row itself. */
  readonly leads: Uint32Array;
  readonly samples: readonly ClientLine[];
  /** By kind; see `ClientLog.isMixed`. */
  readonly isMixed: readonly boolean[];
  /** By kind: 1 for a failure. */
  readonly isFailed: Uint8Array;
  /** By kind: the number of rows. */
  readonly counts: Uint32Array;
  /** Where each log starts in the numbering of `rows`. */
  readonly starts: readonly number[];
  readonly failures: readonly FailureGroup[];
  readonly keys = new ClientValueColumn();
  readonly addresses = new ClientValueColumn();
  private lastText: { readonly key: string; readonly found: Uint8Array } | undefined;

  private constructor(readonly logs: readonly NamedClientLog[]) {
    let length = 0;
    this.starts = logs.map(({ log }) => (length += log.length) - log.length);
    this.length = length;
    this.times = new Float64Array(length);
    this.kinds = new Uint32Array(length);
    this.rows = new Uint32Array(length);
    this.leads = new Uint32Array(length);
    this.samples = logs.flatMap(({ log }) => log.samples);
    this.counts = new Uint32Array(this.samples.length);
    this.isMixed = logs.flatMap(({ log }) => log.samples.map((_, kind) => log.isMixed(kind)));
    this.isFailed = Uint8Array.from(this.samples, (line) =>
      Number(clientOutcome(line) === 'failure'),
    );
    this.failures = groupClientFailures(
      logs.map(({ log }) => log),
      this.samples,
    );
  }

  static *build(logs: readonly NamedClientLog[]): Steps<ClientTimeline> {
    const merged = new ClientTimeline(logs);
    const { length, rows, starts } = merged;
    const times = new Float64Array(length);
    const kinds = new Uint32Array(length);
    let firstKind = 0;
    for (const [index, { log }] of logs.entries()) {
      const start = starts[index] ?? 0;
      const firstTime = log.times.find(Number.isFinite) ?? -Infinity;
      yield* inBatches(0, log.length, (from, to) => {
        for (let row = from, at = start + from; row < to; row++, at++) {
          const time = log.times[row] ?? NaN;
          times[at] = Number.isNaN(time) ? (row === 0 ? firstTime : (times[at - 1] ?? 0)) : time;
          kinds[at] = firstKind + (log.kinds[row] ?? 0);
        }
      });
      firstKind += log.samples.length;
    }
    rows.set(yield* orderByTime(times));
    const positions = new Uint32Array(length);
    yield* inBatches(0, length, (from, to) => {
      for (let position = from; position < to; position++) {
        positions[rows[position] ?? 0] = position;
        merged.times[position] = times[rows[position] ?? 0] ?? 0;
        merged.kinds[position] = kinds[rows[position] ?? 0] ?? 0;
      }
    });
    for (const [index, { log }] of logs.entries()) {
      const own = positions.subarray(starts[index]);
      yield* inBatches(0, log.length, (from, to) => {
        for (let row = from; row < to; row++)
          merged.leads[own[row] ?? 0] = own[row + (log.toLead[row] ?? 0)] ?? 0;
      });
    }
    yield* inBatches(0, length, (from, to) => tallyColumn(merged.counts, kinds, from, to));
    yield* merged.keys.fill(logs, 'key', positions);
    yield* merged.addresses.fill(logs, 'hsm', positions);
    return merged;
  }

  hasLogs(logs: readonly NamedClientLog[] = []): boolean {
    return (
      logs.length === this.logs.length && logs.every(({ log }, at) => log === this.logs[at]?.log)
    );
  }

  /** By row, counted through all logs: 1 if it matches all terms. */
  *match(
    terms: readonly Term[],
    hsmAt?: (address: string) => string | undefined,
  ): Steps<Uint8Array> {
    const found = new Uint8Array(this.length);
    const rowsOfFailure = memoize((id: string) => {
      const own = new Uint8Array(this.length);
      const group = this.findFailure(id);
      if (group !== undefined) this.visit(group, (position) => (own[this.rows[position] ?? 0] = 1));
      return own;
    });
    for (const [index, { log, name }] of this.logs.entries()) {
      const start = this.starts[index];
      const lookups = {
        hsmAt,
        stream: name,
        rowsOfFailure: (id: string) => rowsOfFailure(id).subarray(start),
      };
      found.set(yield* matchClientRows(log, terms, lookups), start);
    }
    return found;
  }

  findFailure(id: string): FailureGroup | undefined {
    return this.failures.find((group) => group.id === id);
  }

  /** Visits the positions of a group's rows, ascending. Skips rows that belong to the error of another lead. */
  visit({ kinds, from, to }: FailureGroup, visitor: (position: number) => void): void {
    const isOwn = new Uint8Array(this.samples.length);
    for (const kind of kinds) isOwn[kind] = 1;
    for (
      let position = this.positionAt(from), end = this.positionAt(to);
      position < end;
      position++
    )
      if (isOwn[this.kinds[position] ?? 0] === 1 && this.leads[position] === position)
        visitor(position);
  }

  /** Matches words and quoted text. That reads the files and each facet repeats it, so the last result is cached. */
  *matchText(terms: readonly Term[]): Steps<Uint8Array> {
    const key = JSON.stringify(terms.map(({ typed, isNot }) => [typed, isNot]));
    if (this.lastText?.key !== key) this.lastText = { key, found: yield* this.match(terms) };
    return this.lastText.found;
  }

  at(position: number): ClientRow {
    const { logs, rows, starts } = this;
    const row = rows[position] ?? -1;
    const index = starts.findLastIndex((start) => start <= row);
    const log = logs[index];
    if (log === undefined) throw new RangeError(`no client line ${position}`);
    return { ...log, index, row: row - (starts[index] ?? 0) };
  }

  /** The first position that is not before a time. */
  positionAt(usecs: number): number {
    return firstAtLeast(this.times, usecs);
  }

  idOf(position: number): string {
    const { log, index, row } = this.at(position);
    return clientLineId(index, log.lineNumber(row), log.recordInLine(row));
  }

  /** Looks up a row by its id; undefined for the id of an audit event. */
  findById(id: string): number | undefined {
    const [index = -1, line = 0, record = 0] =
      /^client (\d+) (\d+) (\d+)$/.exec(id)?.slice(1).map(Number) ?? [];
    const log = this.logs[index]?.log;
    const row = log && findRowAt(log, line, record);
    return row === undefined ? undefined : this.rows.indexOf((this.starts[index] ?? 0) + row);
  }
}

/**
 * @param line in the file, from 1
 * @param record among those that were merged into that line
 */
export function clientLineId(log: number, line: number, record = 0): string {
  return `client ${log} ${line} ${record}`;
}
