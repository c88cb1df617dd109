import { orderByTime } from '../../../log/ordering/orderByTime';
import type { Steps } from '../../../log/slices';
import type { ClusterRecord } from '../../record/clusterRecord';
import { logOf, rowOf } from '../../record/recordLog';
import { NumberList } from '../../record/tables/columns';
import { Unsuccessful, type ListName } from '../../record/tables/eventLists';
import { eachInSteps } from '../series';

const rowsPerStep = 8192;

/** Events in time order, without their copies on other HSMs. */
export interface TimedEvents {
  readonly places: Float64Array;
  /** Unix µs. */
  readonly times: Float64Array;
}

/** The commands of a record up to the end of the audited period, by opcode and outcome. */
export class AuditedEvents {
  private readonly lists = new Map<ListName, Float64Array>();
  /** The commands in the audited period, and those that show neither success nor failure. */
  readonly results = { all: 0, unreadable: 0 };
  /** The documented name of each opcode in the logs, with its number. */
  readonly opcodes: ReadonlyMap<string, bigint | undefined>;

  private constructor(private readonly record: ClusterRecord) {
    this.opcodes = record.events.opcodes;
  }

  /** The audited period is [from, to), in Unix µs. */
  static *of(record: ClusterRecord, from: number, to: number): Steps<AuditedEvents> {
    const events = new AuditedEvents(record);
    for (const [name, list] of record.events.lists) {
      let [kept, earlier] = [list, 0];
      if (from > record.first || to <= record.last) {
        kept = new NumberList();
        yield* eachInSteps(list.length, (at) => {
          const time = record.timeOf(list.at(at));
          if (time < to) kept.add(list.at(at));
          if (time < from) earlier++;
        });
      }
      events.lists.set(name, kept.values());
      events.results.all += kept.length - earlier;
      if (name === Unsuccessful.unreadable) events.results.unreadable = kept.length - earlier;
    }
    return events;
  }

  /** Whether a tenth or more of the commands from a time on, Unix µs, show neither success nor failure. */
  lacksResultsSince(time: number): boolean {
    const count = (list: Float64Array): number =>
      list.reduce((sum, event) => sum + Number(this.record.timeOf(event) >= time), 0);
    const unreadable = count(this.withCopies(Unsuccessful.unreadable));
    if (unreadable === 0) return false;
    return 10 * unreadable >= [...this.lists.values()].reduce((sum, list) => sum + count(list), 0);
  }

  /** The events of one list, with their copies, and only roughly in time order. */
  withCopies(name: ListName): Float64Array {
    return this.lists.get(name) ?? new Float64Array();
  }

  /** The successful commands whose opcode is wanted, given its documented name. */
  commands(isWanted: (opcode: string) => boolean): Steps<TimedEvents> {
    return this.originals(...[...this.opcodes.keys()].filter(isWanted));
  }

  refusedLogins(): Steps<TimedEvents> {
    return this.originals(Unsuccessful.refusedLogin);
  }

  *originals(...names: readonly ListName[]): Steps<TimedEvents> {
    const { record } = this;
    const lists = names.map((name) => this.withCopies(name));
    const length = lists.reduce((sum, list) => sum + list.length, 0);
    const read = { places: new Float64Array(length), times: new Float64Array(length) };
    let count = 0;
    for (const list of lists) {
      const add = (at: number): void => {
        const place = list[at] ?? 0;
        if (record.copyOf(logOf(place), rowOf(place)) !== undefined) return;
        read.places[count] = place;
        read.times[count++] = record.timeOf(place);
      };
      yield* eachInSteps(list.length, add, rowsPerStep);
    }
    // The replay goes by the cluster's clock and by sequence numbers, not by the printed times.
    const order = yield* orderByTime(read.times.subarray(0, count));
    const [places, times] = [new Float64Array(count), new Float64Array(count)];
    const move = (at: number): void => {
      places[at] = read.places[order[at] ?? 0] ?? 0;
      times[at] = read.times[order[at] ?? 0] ?? 0;
    };
    yield* eachInSteps(count, move, rowsPerStep);
    return { places, times };
  }
}
