import { ClusterRecords, type ClusterLog } from '../record/clusterRecords';
import { WhoActed } from '../record/who';
import type { NamedLog } from './decodedView';

/** The HSM of a log, or else its file's name. */
export function shownName(log: NamedLog | undefined): string | undefined {
  return log?.name ?? log?.fileName;
}

/** The log stream of an event, where it is known. */
export function streamOfRow(log: NamedLog | undefined, row: number): string | undefined {
  return log?.log.table.stream(row) ?? log?.streamOf?.(row) ?? log?.name;
}

/**
 * The records of logs that are shown together, in steps.
 *
 * @param before those of the same logs when they were shorter, which are used up
 */
export function viewRecords(
  logs: readonly NamedLog[],
  before?: ClusterRecords,
): Generator<undefined, ClusterRecords, undefined> {
  return ClusterRecords.inSteps(logs.map(clusterLog), before);
}

/** Who sent each command of such logs, as exports write it. In steps. */
export function* whoActed(logs: readonly NamedLog[]): Generator<undefined, WhoActed, undefined> {
  const records = yield* viewRecords(logs);
  return new WhoActed(records, logs.map(clusterLog), (log, row) => streamOfRow(logs[log], row));
}

/** A log as the record takes it. */
export function clusterLog(log: NamedLog, number: number): ClusterLog {
  const { cluster, streamOf } = log;
  return { table: log.log.table, name: shownName(log) ?? `#${number}`, cluster, streamOf };
}
