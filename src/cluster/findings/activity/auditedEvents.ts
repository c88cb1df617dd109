import { orderByTime } from '../../../log/ordering/orderByTime';
import type { ReplayCommand } from '../../../log/reference/opcode';
import { partitionPoint } from '../../../log/collections/binarySearch';
import type { Steps } from '../../../log/collections/slices';
import { concatArrays } from '../../../log/collections/typedArrays';
import type { ClusterRecord } from '../../record/clusterRecord';
import { commandOf } from '../../record/commands';
import { type EventRefs, logOf, noEvent, type EventRef, rowOf } from '../../record/recordLog';
import { NumberList } from '../../record/tables/columns';
import type { EventListName } from '../../record/tables/eventLists';
import { eachInSteps } from '../../series';

const rowsPerStep = 8192;
/** How many later commands of the same opcode are searched for copies. */
const maxCopyDistance = 256;

/** Events in time order, without their copies on other HSMs. */
interface TimedEvents {
  readonly refs: EventRefs;
  /** Unix µs. */
  readonly times: Float64Array;
}

/** A successful command or, without an opcode, a login. */
interface TimedCommand {
  readonly event?: EventRef | undefined;
  readonly timeUsecs: number;
  readonly opcode?: string;
}

/** The commands of a record up to the end of the audited period, by opcode and outcome. */
export class AuditedEvents {
  private readonly lists = new Map<EventListName, EventRefs>();
  /** The documented name of each opcode in the logs, with its number. */
  readonly opcodes: ReadonlyMap<string, bigint | undefined>;

  private constructor(private readonly record: ClusterRecord) {
    this.opcodes = record.events.opcodes;
  }

  /** @param toUsecs the end of the audited period, Unix µs, exclusive */
  static *read(record: ClusterRecord, toUsecs: number): Steps<AuditedEvents> {
    const events = new AuditedEvents(record);
    for (const [name, list] of record.events.lists) {
      const kept = toUsecs > record.lastUsecs ? list : new NumberList<EventRef>();
      const keep = (at: number): void => {
        if (record.usecsOf(list.at(at)) < toUsecs) kept.add(list.at(at));
      };
      if (kept !== list) yield* eachInSteps(list.length, keep);
      events.lists.set(name, kept.values());
    }
    return events;
  }

  /** The events of one list, with their copies, and only roughly in time order. */
  withCopies(name: EventListName): EventRefs {
    return this.lists.get(name) ?? (new Float64Array() as EventRefs);
  }

  /**
   * When other HSMs logged a successful command, Unix µs. An earlier audit took one of those for its time, if the
   * first HSM's event had not arrived yet.
   */
  listCopyTimes(row: TimedCommand | undefined): readonly number[] {
    const { record } = this;
    if (row?.event === undefined) return [];
    const { event: original, timeUsecs: time, opcode = 'CN_LOGIN' } = row;
    const list = this.withCopies(opcode);
    const from = partitionPoint(list.length, (at) => record.usecsOf(list[at] ?? noEvent) < time);
    return [...list.subarray(from, from + maxCopyDistance)]
      .filter((ref) => record.originalOf(logOf(ref), rowOf(ref)) === original)
      .map((ref) => record.usecsOf(ref));
  }

  /** The opcodes in the logs that mean one of these commands. */
  opcodesOf(...commands: readonly ReplayCommand[]): readonly string[] {
    return [...this.opcodes.keys()].filter((opcode) => commands.includes(commandOf({ opcode })));
  }

  /** Like `withCopies`, for all opcodes of a command. The list is new, so the caller may change it. */
  ofCommand(command: ReplayCommand): EventRefs {
    const lists = this.opcodesOf(command).map((opcode) => this.withCopies(opcode));
    return concatArrays(Float64Array, lists) as EventRefs;
  }

  /** Lists the successful commands whose opcode, by its documented name, passes a test. */
  readCommands(isWanted: (opcode: string) => boolean): Steps<TimedEvents> {
    return this.readOriginals(...[...this.opcodes.keys()].filter(isWanted));
  }

  *readOriginals(...names: readonly EventListName[]): Steps<TimedEvents> {
    const { record } = this;
    const lists = names.map((name) => this.withCopies(name));
    const length = lists.reduce((sum, list) => sum + list.length, 0);
    const read = { refs: new Float64Array(length), times: new Float64Array(length) };
    let count = 0;
    for (const list of lists) {
      const add = (at: number): void => {
        const ref = list[at] ?? noEvent;
        if (record.originalOf(logOf(ref), rowOf(ref)) !== undefined) return;
        read.refs[count] = ref;
        read.times[count++] = record.usecsOf(ref);
      };
      yield* eachInSteps(list.length, add, rowsPerStep);
    }
    // The order of the replay can differ from that of the printed times.
    const order = yield* orderByTime(read.times.subarray(0, count));
    const [refs, times] = [new Float64Array(count), new Float64Array(count)];
    const move = (at: number): void => {
      refs[at] = read.refs[order[at] ?? 0] ?? 0;
      times[at] = read.times[order[at] ?? 0] ?? 0;
    };
    yield* eachInSteps(count, move, rowsPerStep);
    return { refs: refs as EventRefs, times };
  }
}
