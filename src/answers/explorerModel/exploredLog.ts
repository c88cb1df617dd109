import type { RecordLog } from '../../cluster/record/recordLog';
import type { AuditLog } from '../../log/table/auditLog';
import { toRecordLog, clustersOf, type NamedLog } from '../input/namedLog';

/** A log of one or more HSMs. An explorer's logs may overlap and come in any order. */
export interface ExploredLog
  extends Omit<RecordLog, 'streamOf'>, Omit<NamedLog, 'name' | 'cluster'> {
  /** Provides event text on demand. */
  readonly log: AuditLog;
  /** The stream that it is named after, if any. */
  readonly stream?: string | undefined;
}

export function toExploredLog(named: NamedLog, number: number): ExploredLog {
  return { ...named, ...toRecordLog(named, number), stream: named.name };
}

export function spanSeveralClusters(logs: readonly ExploredLog[]): boolean {
  return clustersOf(logs).length > 1;
}
