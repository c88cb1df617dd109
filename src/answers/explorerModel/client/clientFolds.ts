import type { Steps } from '../../../log/slices';
import { lastAtOrBefore } from '../../../log/ordering/binarySearch';
import { inBatches } from '../../../log/batches';
import { clientOutcome } from '../../../log/client/lineRoles';
import type { ClientLine } from '../../../log/client/lines/clientLine';
import { explanationOf, isConnecting } from '../../../log/client/lines/describeClientLine';
import type { Clock } from '../clock';
import type { Overview } from '../shown';
import type { ClientTimeline } from './clientTimeline';

/** A failure that comes back within this many µs joins its line. */
const maxPause = 300e6;

/**
 * The table lines for the client rows that a search finds, oldest first. The rows of one error, such as a stack trace,
 * are one line. Retries alternate between several messages, so a failure is folded with its repetitions even when other
 * rows lie between them.
 */
export class ClientFolds {
  private constructor(
    private readonly rows: ClientTimeline,
    /** By position: 1 for the lead row of each entry in which any row matches. */
    private readonly found: Uint8Array,
    /** By fold, the position of the row that represents it: its newest or its oldest, as the table is sorted. */
    private readonly faces: Uint32Array,
    /** The folds with more than one row, by the position of their representative row. */
    private readonly repeated: ReadonlyMap<number, Repetition>,
  ) {}

  static *of(
    rows: ClientTimeline,
    foundRows: Uint8Array,
    order: Overview['order'],
    clock: Clock,
  ): Steps<ClientFolds> {
    const { length, times, kinds, samples, leads } = rows;
    const found = new Uint8Array(length);
    yield* inBatches(0, length, (from, to) => {
      for (let place = from; place < to; place++)
        if (foundRows[place] === 1) found[leads[place] ?? 0] = 1;
    });
    const canFold = Uint8Array.from(samples, (line, kind) =>
      Number(!rows.isMixed[kind] && isKnownTrouble(line)),
    );
    const open = new Map<number, Repetition>();
    const repeated = new Map<number, Repetition>();
    const faces = new Uint32Array(length);
    let day = { from: NaN, to: NaN };
    let count = 0;

    const joinsFold = (place: number, kind: number, time: number): boolean => {
      if (Number.isFinite(time) && !(time >= day.from && time < day.to)) {
        day = { from: clock.dayStart(time), to: clock.nextDay(time) };
        open.clear();
      }
      const fold = open.get(kind);
      if (fold !== undefined && Math.abs(time - (times[fold.end] ?? 0)) <= maxPause) {
        if (fold.count++ === 1) repeated.set(fold.face, fold);
        fold.end = place;
        return true;
      }
      open.set(kind, { face: place, end: place, count: 1 });
      return false;
    };
    yield* inBatches(0, length, (from, to) => {
      for (let at = from; at < to; at++) {
        const place = order === 'newest' ? length - 1 - at : at;
        if (found[place] === 0) continue;
        const kind = kinds[place] ?? 0;
        if (canFold[kind] === 0 || !joinsFold(place, kind, times[place] ?? 0))
          faces[count++] = place;
      }
    });
    const used = faces.subarray(0, count);
    return new ClientFolds(rows, found, order === 'newest' ? used.reverse() : used, repeated);
  }

  get length(): number {
    return this.faces.length;
  }

  at(fold: number): Readonly<Repetition> {
    const face = this.faces[fold] ?? 0;
    return this.repeated.get(face) ?? { face, end: face, count: 1 };
  }

  /** Unix µs. */
  timeOf(fold: number): number {
    return this.rows.times[this.faces[fold] ?? 0] ?? NaN;
  }

  /** The positions of a fold's rows, ascending. */
  placesOf(fold: number): readonly number[] {
    const { kinds } = this.rows;
    const { face, end } = this.at(fold);
    const places = [];
    for (let place = Math.min(face, end); place <= Math.max(face, end); place++) {
      if (this.found[place] === 1 && kinds[place] === kinds[face]) places.push(place);
    }
    return places;
  }

  /** The fold that contains the row at a position; undefined if the search does not match it. */
  foldOf(ofRow: number): number | undefined {
    const { faces, found, repeated, rows } = this;
    const place = rows.leads[ofRow] ?? 0;
    if (found[place] !== 1) return undefined;
    const fold = [...repeated.values()].find(
      ({ face, end }) =>
        rows.kinds[face] === rows.kinds[place] && (face - place) * (end - place) <= 0,
    );
    return lastAtOrBefore(faces, fold?.face ?? place);
  }
}

/** The positions at both ends of a fold, and its number of rows. */
interface Repetition {
  readonly face: number;
  end: number;
  count: number;
}

/**
 * Whether a row may be folded: an attempt to connect, or a known failure. Unexplained rows of one kind may say
 * different things, and a tool's answer belongs to the command above it.
 */
function isKnownTrouble(line: ClientLine): boolean {
  if (line.kind === 'result' || line.kind === 'node') return false;
  return (
    isConnecting(line) || (explanationOf(line) !== undefined && clientOutcome(line) === 'failure')
  );
}
