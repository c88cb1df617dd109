import type { NamedLog } from '../audit/decoded/decodedView';
import { clusterLog } from '../audit/decoded/viewRecords';
import type { ClusterLog } from '../audit/record/clusterRecords';
import type { AuditLog } from '../audit/table/auditLog';

/** A log of what is explored: of one HSM, or of several. They may overlap, and be in any order. */
export interface ExploredLog extends ClusterLog {
  /** The text of an event is read of it when somebody looks at the event. */
  readonly log: AuditLog;
}

/** A log as the explorer takes it. */
export function exploredLog(named: NamedLog, number: number): ExploredLog {
  return { ...clusterLog(named, number), log: named.log };
}

/** Users and key handles mean something within one cluster only. */
export function areOfSeveralClusters(logs: readonly Pick<ClusterLog, 'cluster'>[]): boolean {
  return new Set(logs.flatMap(({ cluster }) => cluster ?? [])).size > 1;
}
