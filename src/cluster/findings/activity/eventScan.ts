import { inBatches } from '../../../log/batches';
import { OutcomeCode } from '../../../log/event/outcome';
import { getOrAdd } from '../../../log/maps';
import type { ShapeFacts } from '../../../log/scan/shape';
import type { TablePiece } from '../../../log/scan/tablePiece';
import type { Steps } from '../../../log/slices';
import type { ClusterRecord } from '../../record/clusterRecord';
import { documentedName } from '../../record/commands';
import { logOf, placeOf, rowOf, type Place } from '../../record/recordLog';
import { hsmOf } from '../../record/replay/startEvents';
import { NumberList } from '../../record/tables/columns';
import { eachInSteps } from '../series';

const rowsPerStep = 8192;

/** Responses that say the HSM was out of sessions or busy, not that it turned the user down. */
export const busyResponses: ReadonlySet<number | undefined> = new Set([140, 187]);

/** The response to a second login on one connection. No password was refused, and nothing failed. */
const alreadyLoggedIn = 159;

/** Events in time order, each once, without copies on other HSMs. */
export interface TimedEvents {
  readonly places: Float64Array;
  /** Unix µs. */
  readonly times: Float64Array;
}

/** Events as they were read. */
class EventList {
  readonly places = new NumberList();
  /** Where each stretch of ascending times begins. */
  readonly runs: number[] = [];
  private last = Infinity;
  ordered: TimedEvents | undefined;

  add(place: Place, time: number): void {
    if (time < this.last) this.runs.push(this.places.length);
    this.places.add(place);
    this.last = time;
  }
}

/** Sorts the events of a record by opcode and outcome, and puts them in order on demand. */
export class EventScan {
  /** By documented name. */
  private readonly succeeded = new Map<string, EventList>();
  private readonly refused = new EventList();
  private readonly failed = new EventList();
  private readonly unreadable = new EventList();
  /** The commands in the audited period, and those that show neither success nor failure. */
  readonly results = { all: 0, unreadable: 0 };
  /** The documented name of each opcode in the logs, with its number. */
  readonly opcodes = new Map<string, bigint | undefined>();

  private constructor(
    private readonly record: ClusterRecord,
    private readonly from: number,
  ) {}

  /** @param to events from this time on are left out, Unix µs */
  static *of(record: ClusterRecord, from: number, to: number): Steps<EventScan> {
    const scan = new EventScan(record, from);
    const byShape = new Map<TablePiece['vocabulary'], (EventList | null | undefined)[]>();
    for (const [log, { table }] of record.logs.entries()) {
      let first = placeOf(log, 0);
      for (const { piece, rows } of table.parts()) {
        const lists = getOrAdd(byShape, piece.vocabulary, () => []);
        scan.addPiece(piece, rows, first, to, lists);
        first += rows;
        yield;
      }
    }
    return scan;
  }

  private addPiece(
    piece: TablePiece,
    rows: number,
    first: Place,
    to: number,
    lists: (EventList | null | undefined)[],
  ): void {
    const { shapes, times, vocabulary } = piece;
    for (let row = 0; row < rows; row++) {
      const shape = shapes[row] ?? 0;
      const time = times[row] ?? NaN;
      let list = lists[shape];
      if (list === undefined) lists[shape] = list = this.listOf(vocabulary.shape(shape).facts);
      if (list === null || !(time < to)) continue;
      list.add(first + row, time);
      if (time < this.from) continue;
      this.results.all++;
      if (list === this.unreadable) this.results.unreadable++;
    }
  }

  private listOf(facts: ShapeFacts): EventList | null {
    const opcode = documentedName(facts.opcode ?? '');
    this.opcodes.set(opcode, facts.opcodeCode ?? this.opcodes.get(opcode));
    if (facts.ended === OutcomeCode.failure) {
      if (opcode === 'CN_LOGIN' && facts.responseCode === alreadyLoggedIn) return null;
      const isRefusal = opcode === 'CN_LOGIN' && !busyResponses.has(facts.responseCode);
      return isRefusal ? this.refused : this.failed;
    }
    // An HSM records its certificates and its clock by itself.
    const isCommand = !facts.isCertificate && facts.logType !== 'TIME_INFO_LOG';
    if (!isCommand) return null;
    if (facts.ended === OutcomeCode.unknown) return this.unreadable;
    return getOrAdd(this.succeeded, opcode, () => new EventList());
  }

  /**
   * Frees the events that nothing has asked for, because a verdict may be kept for a long time. Their
   * opcodes have no events afterwards.
   */
  release(): void {
    for (const [opcode, { ordered }] of this.succeeded) {
      if (ordered === undefined) this.succeeded.delete(opcode);
      else this.succeeded.set(opcode, Object.assign(new EventList(), { ordered }));
    }
  }

  /** The successful events of an opcode as they were read, with their copies. */
  unordered(opcode: string): Float64Array {
    return this.succeeded.get(opcode)?.places.values() ?? new Float64Array();
  }

  /** @param isWanted given the documented name of an opcode */
  *commands(isWanted: (opcode: string) => boolean): Steps<TimedEvents> {
    const all: TimedEvents[] = [];
    for (const [opcode, list] of this.succeeded) {
      if (isWanted(opcode)) all.push(yield* this.inOrder(list));
    }
    return yield* merged(all);
  }

  /** The events that show neither success nor failure, as they were read. */
  withoutResult(): Float64Array {
    return this.unreadable.places.values();
  }

  refusedLogins(): Steps<TimedEvents> {
    return this.inOrder(this.refused);
  }

  /** The refused logins and failed commands that are copies of another HSM's. */
  failedCopies(): readonly Place[] {
    const isCopy = (place: Place): boolean =>
      this.record.copyOf(logOf(place), rowOf(place)) !== undefined;
    return [this.refused, this.failed].flatMap(({ places }) => [...places.values().filter(isCopy)]);
  }

  /** All failures other than refused logins. */
  failures(): Steps<TimedEvents> {
    return this.inOrder(this.failed);
  }

  private *inOrder(list: EventList): Steps<TimedEvents> {
    if (list.ordered !== undefined) return list.ordered;
    const places = list.places.values();
    const read = { places, times: new Float64Array(places.length) };
    yield* eachInSteps(
      places.length,
      (at) => {
        const place = places[at] ?? 0;
        read.times[at] = this.record.tableOf(place).time(rowOf(place));
      },
      rowsPerStep,
    );
    const all = yield* sorted(read, list.runs, 0, list.runs.length);
    const kept = eventsOf(all.places.length);
    const seen = new Set<string>();
    let count = 0;
    const keep = (from: number, to: number): void => {
      for (let at = from; at < to; at++) {
        const place = all.places[at] ?? 0;
        const time = all.times[at] ?? 0;
        const isTied = at > 0 && time === all.times[at - 1];
        if (!isTied && seen.size > 0) seen.clear();
        // Overlapping logs have an event twice, and the record knows only the first as a copy.
        const mayRepeat = isTied || (at + 1 < all.times.length && time === all.times[at + 1]);
        if (mayRepeat && seen.has(this.idOf(place))) continue;
        if (mayRepeat) seen.add(this.idOf(place));
        if (this.record.copyOf(logOf(place), rowOf(place)) !== undefined) continue;
        kept.places[count] = place;
        kept.times[count++] = time;
      }
    };
    yield* inBatches(0, all.places.length, keep, rowsPerStep);
    return (list.ordered = sliceOf(kept, 0, count));
  }

  private idOf(place: Place): string {
    const log = this.record.logs[logOf(place)];
    if (log === undefined) return '';
    const row = rowOf(place);
    const { table } = log;
    return `${hsmOf(log, row)} ${table.rebootCounter(row)} ${table.exactSequence(row)} ${table.opcode(row)}`;
  }
}

function eventsOf(length: number): TimedEvents {
  return { places: new Float64Array(length), times: new Float64Array(length) };
}

function sliceOf({ places, times }: TimedEvents, from: number, to: number): TimedEvents {
  return { places: places.subarray(from, to), times: times.subarray(from, to) };
}

/** A merge sort over the ascending runs [from, to). A log in time order is one run. */
function* sorted(
  events: TimedEvents,
  runs: readonly number[],
  from: number,
  to: number,
): Steps<TimedEvents> {
  const own = sliceOf(events, runs[from] ?? 0, runs[to] ?? events.places.length);
  if (to - from <= 1) return own;
  if (own.places.length <= rowsPerStep / 4) {
    const order = Array.from(own.times.keys()).sort(
      (one, other) => (own.times[one] ?? 0) - (own.times[other] ?? 0),
    );
    const ordered = (values: Float64Array): Float64Array =>
      Float64Array.from(order, (at) => values[at] ?? 0);
    return { places: ordered(own.places), times: ordered(own.times) };
  }
  const middle = (from + to) >> 1;
  return yield* merged([
    yield* sorted(events, runs, from, middle),
    yield* sorted(events, runs, middle, to),
  ]);
}

/** Of events with equal times, those of an earlier list come first. */
function* merged([first = eventsOf(0), ...others]: readonly TimedEvents[]): Steps<TimedEvents> {
  let all = first;
  for (const other of others) {
    const one = all;
    const both = eventsOf(one.places.length + other.places.length);
    let taken = 0;
    const take = (from: number, to: number): void => {
      for (let at = from; at < to; at++) {
        const isOne = (one.times[taken] ?? Infinity) <= (other.times[at - taken] ?? Infinity);
        const source = isOne ? one : other;
        const index = isOne ? taken++ : at - taken;
        both.places[at] = source.places[index] ?? 0;
        both.times[at] = source.times[index] ?? 0;
      }
    };
    yield* inBatches(0, both.places.length, take);
    all = both;
  }
  return all;
}
