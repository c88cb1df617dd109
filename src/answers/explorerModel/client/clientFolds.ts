import type { Steps } from '../../../log/collections/slices';
import { lastAtOrBefore } from '../../../log/collections/binarySearch';
import { inBatches } from '../../../log/collections/batches';
import { clientOutcome } from '../../../log/client/lineRoles';
import type { ClientLine } from '../../../log/client/lines/clientLine';
import { explanationOf, isConnecting } from '../../../log/client/lines/describeClientLine';
import type { TimeFormatter } from '../timeFormatter';
import type { ClientTimeline } from './clientTimeline';
import { findFoldLimitUsecs } from '../table/arrivals';
import type { FoldOptions } from '../table/eventFolds';
import { maxLinesCrossed } from '../table/failureReach';

/** A failure that comes back within this many µs joins its line. */
const maxPauseUsecs = 300e6;

/**
 * The table lines for the client rows that a search finds, oldest first. The rows of one error, such as a stack trace,
 * are one line. Retries alternate between several messages, so a failure is folded with its repetitions even when a few
 * other rows lie between them.
 */
export class ClientFolds {
  private constructor(
    private readonly rows: ClientTimeline,
    /** By position: 1 for the lead row of each entry in which any row matches. */
    private readonly found: Uint8Array,
    /** By fold, the position of the row that represents it: its newest or its oldest, as the table is sorted. */
    private readonly representatives: Uint32Array,
    /** The folds with more than one row, by the position of their representative row. */
    private readonly repeated: ReadonlyMap<number, Repetition>,
  ) {}

  static *build(
    rows: ClientTimeline,
    foundRows: Uint8Array,
    { order, arrivals }: Pick<FoldOptions, 'order' | 'arrivals'>,
    format: TimeFormatter,
  ): Steps<ClientFolds> {
    const { length, times, kinds, samples, leads } = rows;
    const found = new Uint8Array(length);
    yield* inBatches(0, length, (from, to) => {
      for (let position = from; position < to; position++)
        if (foundRows[position] === 1) found[leads[position] ?? 0] = 1;
    });
    const canFold = Uint8Array.from(samples, (line, kind) =>
      Number(!rows.isMixed[kind] && isFoldable(line)),
    );
    const open = new Map<number, Repetition & { readonly line: number }>();
    const repeated = new Map<number, Repetition>();
    const faces = new Uint32Array(length);
    let day = { from: NaN, to: NaN };
    let count = 0;
    /** The latest line that is neither a failure nor part of a retry. */
    let lastPlainLine = -1;
    const isInReach = (line: number, kind: number): boolean =>
      rows.isFailed[kind] === 0 || line > lastPlainLine || count - 1 - line <= maxLinesCrossed;

    const joinsFold = (position: number, kind: number, time: number): boolean => {
      if (Number.isFinite(time) && !(time >= day.from && time < day.to)) {
        day = { from: format.dayStartUsecs(time), to: findFoldLimitUsecs(time, format, arrivals) };
        open.clear();
      }
      const fold = open.get(kind);
      if (
        fold !== undefined &&
        isInReach(fold.line, kind) &&
        Math.abs(time - (times[fold.end] ?? 0)) <= maxPauseUsecs
      ) {
        if (fold.count++ === 1) repeated.set(fold.representative, fold);
        fold.end = position;
        return true;
      }
      open.set(kind, { representative: position, end: position, count: 1, line: count });
      return false;
    };
    yield* inBatches(0, length, (from, to) => {
      for (let at = from; at < to; at++) {
        const position = order === 'newest' ? length - 1 - at : at;
        if (found[position] === 0) continue;
        const kind = kinds[position] ?? 0;
        if (canFold[kind] === 0 && rows.isFailed[kind] === 0) lastPlainLine = count;
        if (canFold[kind] === 0 || !joinsFold(position, kind, times[position] ?? 0))
          faces[count++] = position;
      }
    });
    const used = faces.subarray(0, count);
    return new ClientFolds(rows, found, order === 'newest' ? used.reverse() : used, repeated);
  }

  get length(): number {
    return this.representatives.length;
  }

  at(fold: number): Readonly<Repetition> {
    const representative = this.representatives[fold] ?? 0;
    return this.repeated.get(representative) ?? { representative, end: representative, count: 1 };
  }

  usecsOf(fold: number): number {
    return this.rows.times[this.representatives[fold] ?? 0] ?? NaN;
  }

  /** The positions of a fold's rows, ascending. */
  positionsOf(fold: number): readonly number[] {
    const { kinds } = this.rows;
    const { representative, end } = this.at(fold);
    const positions = [];
    for (
      let position = Math.min(representative, end);
      position <= Math.max(representative, end);
      position++
    ) {
      if (this.found[position] === 1 && kinds[position] === kinds[representative])
        positions.push(position);
    }
    return positions;
  }

  /** The fold that contains the row at a position; undefined if the search does not match it. */
  foldOf(rowPosition: number): number | undefined {
    const { representatives, found, repeated, rows } = this;
    const position = rows.leads[rowPosition] ?? 0;
    if (found[position] !== 1) return undefined;
    const fold = [...repeated.values()].find(
      ({ representative, end }) =>
        rows.kinds[representative] === rows.kinds[position] &&
        (representative - position) * (end - position) <= 0,
    );
    return lastAtOrBefore(representatives, fold?.representative ?? position);
  }
}

/** The positions at both ends of a fold, and its number of rows. */
interface Repetition {
  readonly representative: number;
  end: number;
  count: number;
}

/**
 * Whether a row may be folded: an attempt to connect, or a known failure. Unexplained rows of one kind may say
 * different things, and a tool's answer belongs to the command above it.
 */
function isFoldable(line: ClientLine): boolean {
  if (line.kind === 'result' || line.kind === 'node') return false;
  return (
    isConnecting(line) || (explanationOf(line) !== undefined && clientOutcome(line) === 'failure')
  );
}
