import { groupedBy } from '../../log/maps';
import type { Steps } from '../../log/slices';
import type { Actor } from './actors';
import { ClusterRecord } from './clusterRecord';
import { logOf, placeOf, rowOf, type Place, type RecordLog } from './recordLog';

/** The record of one cluster. */
interface Part {
  readonly record: ClusterRecord;
  /** Maps the record's log numbers to the global ones. */
  readonly logs: readonly number[];
}

/** Finds senders in logs that may span several clusters, with one record per cluster. */
export class ClusterRecords {
  /** By global log number: the log's part and its number in that part. */
  private readonly places: readonly { readonly part: Part; readonly log: number }[];

  private constructor(private readonly parts: readonly Part[]) {
    const places: { part: Part; log: number }[] = [];
    for (const part of parts) part.logs.forEach((all, log) => (places[all] = { part, log }));
    this.places = places;
  }

  /**
   * Builds the records in steps of about a millisecond.
   * @param before earlier records of the same logs; do not use them afterwards
   */
  static *inSteps(logs: readonly RecordLog[], before?: ClusterRecords): Steps<ClusterRecords> {
    const parts: Part[] = [];
    for (const numbers of byCluster(logs)) {
      const same = before?.parts.find((part) => part.logs.join() === numbers.join());
      const own = numbers.flatMap((number) => logs[number] ?? []);
      parts.push({
        record: yield* ClusterRecord.inSteps(own, same?.record, 'senders'),
        logs: numbers,
      });
    }
    return new ClusterRecords(parts);
  }

  /** Whether both report the same senders for the events they share. */
  agreesWith({ parts }: ClusterRecords): boolean {
    return (
      parts.length === this.parts.length &&
      parts.every(({ record }, index) => record.answers === this.parts[index]?.record.answers)
    );
  }

  /** See `ClusterRecord.senderAt`. */
  by(log: number, row: number, needsLogin = true): Actor {
    const { part, log: own } = this.placeOf(log);
    const actor = part.record.by(own, row, needsLogin);
    if (this.parts.length === 1 || actor.name === undefined || actor.login === undefined) {
      return actor;
    }
    return { ...actor, login: among(part, actor.login) };
  }

  /** The one spelling of a user name, given in any case, in all of the clusters. */
  userName(name: string): string {
    return this.parts.reduce((spelled, { record }) => record.userName(spelled), name);
  }

  /** See `ClusterRecord.originalOf`. */
  copyOf(log: number, row: number): Place | undefined {
    const { part, log: own } = this.placeOf(log);
    const original = part.record.copyOf(own, row);
    return original === undefined ? undefined : among(part, original);
  }

  /** A log, with the names that its record has given to unnamed HSMs. */
  logAt(log: number): RecordLog {
    const { part, log: own } = this.placeOf(log);
    const named = part.record.logs[own];
    if (named === undefined) throw new RangeError(`no log ${log}`);
    return named;
  }

  visitCopies(visit: (copy: Place, original: Place) => void): void {
    for (const part of this.parts) {
      part.record.visitCopies((copy, original) => visit(among(part, copy), among(part, original)));
    }
  }

  private placeOf(log: number): { readonly part: Part; readonly log: number } {
    const place = this.places[log];
    if (place === undefined) throw new RangeError(`no log ${log} of ${this.places.length}`);
    return place;
  }
}

function among({ logs }: Part, event: Place): Place {
  return placeOf(logs[logOf(event)] ?? 0, rowOf(event));
}

/** Groups log numbers by cluster. Logs without one join the only known cluster, or else form their own group. */
function byCluster(logs: readonly RecordLog[]): readonly (readonly number[])[] {
  const known = new Set(logs.flatMap(({ cluster }) => cluster ?? []));
  const [only] = known.size === 1 ? known : [];
  return [...groupedBy(logs.keys(), (number) => logs[number]?.cluster ?? only).values()];
}
