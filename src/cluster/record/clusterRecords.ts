import { groupBy } from '../../log/collections/maps';
import type { Steps } from '../../log/collections/slices';
import type { CommandSender } from './senders';
import { ClusterRecord } from './clusterRecord';
import { logOf, toEventRef, rowOf, type EventRef, type RecordLog } from './recordLog';
import type { HiddenNames } from '../../log/table/hiddenNames';
import type { ClusterNames } from './names/clusterNames';

/** The record of one cluster. */
interface ClusterPart {
  readonly record: ClusterRecord;
  /** Maps the record's log numbers to the global ones. */
  readonly logs: readonly number[];
}

/** Finds senders in logs that may span several clusters, with one record per cluster. */
export class ClusterRecords {
  /** By global log number: the log's part and its number in that part. */
  private readonly logOwners: readonly { readonly part: ClusterPart; readonly log: number }[];

  private constructor(private readonly parts: readonly ClusterPart[]) {
    const logOwners: { part: ClusterPart; log: number }[] = [];
    for (const part of parts) part.logs.forEach((all, log) => (logOwners[all] = { part, log }));
    this.logOwners = logOwners;
  }

  /**
   * Builds the records in steps of about a millisecond.
   * @param before earlier records of the same logs; do not use them afterwards
   */
  static *buildInSteps(logs: readonly RecordLog[], before?: ClusterRecords): Steps<ClusterRecords> {
    const parts: ClusterPart[] = [];
    for (const numbers of groupLogsByCluster(logs)) {
      const same = before?.parts.find((part) => part.logs.join() === numbers.join());
      const own = numbers.flatMap((number) => logs[number] ?? []);
      parts.push({
        record: yield* ClusterRecord.buildInSteps(own, same?.record, 'senders'),
        logs: numbers,
      });
    }
    return new ClusterRecords(parts);
  }

  /** Whether both report the same senders for the events they share. */
  agreesWith({ parts }: ClusterRecords): boolean {
    return (
      parts.length === this.parts.length &&
      parts.every(
        ({ record }, index) => record.senderVersion === this.parts[index]?.record.senderVersion,
      )
    );
  }

  /** See `ClusterRecord.senderAt`. */
  senderAt(log: number, row: number, needsLogin = true): CommandSender {
    const { part, log: own } = this.ownerOf(log);
    const sender = part.record.senderAt(own, row, needsLogin);
    if (this.parts.length === 1 || sender.name === undefined || sender.login === undefined) {
      return sender;
    }
    return { ...sender, login: toGlobalRef(part, sender.login) };
  }

  /** The one spelling of a user name, given in any case, in all of the clusters. */
  userName(name: string): string {
    return this.parts.reduce((spelled, { record }) => record.userName(spelled), name);
  }

  /** See `ClusterRecord.hideNames`. */
  hideNames(listed: ClusterNames | undefined): HiddenNames {
    return ClusterRecord.hideNames(
      this.parts.map(({ record }) => record),
      listed,
    );
  }

  /** See `ClusterRecord.originalOf`. */
  originalOf(log: number, row: number): EventRef | undefined {
    const { part, log: own } = this.ownerOf(log);
    const original = part.record.originalOf(own, row);
    return original === undefined ? undefined : toGlobalRef(part, original);
  }

  /** A log, with the names that its record has given to unnamed HSMs. */
  logAt(log: number): RecordLog {
    const { part, log: own } = this.ownerOf(log);
    const named = part.record.logs[own];
    if (named === undefined) throw new RangeError(`no log ${log}`);
    return named;
  }

  visitCopies(visit: (copy: EventRef, original: EventRef) => void): void {
    for (const part of this.parts) {
      part.record.visitCopies((copy, original) =>
        visit(toGlobalRef(part, copy), toGlobalRef(part, original)),
      );
    }
  }

  private ownerOf(log: number): { readonly part: ClusterPart; readonly log: number } {
    const owner = this.logOwners[log];
    if (owner === undefined) throw new RangeError(`no log ${log} of ${this.logOwners.length}`);
    return owner;
  }
}

function toGlobalRef({ logs }: ClusterPart, event: EventRef): EventRef {
  return toEventRef(logs[logOf(event)] ?? 0, rowOf(event));
}

/** Groups log numbers by cluster. Logs without one join the only known cluster, or else form their own group. */
function groupLogsByCluster(logs: readonly RecordLog[]): readonly (readonly number[])[] {
  const known = new Set(logs.flatMap(({ cluster }) => cluster ?? []));
  const [only] = known.size === 1 ? known : [];
  return [...groupBy(logs.keys(), (number) => logs[number]?.cluster ?? only).values()];
}
