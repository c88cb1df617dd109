/** The context of an audit of any logs, with listings and a period. */
import type { AuditContext } from '../../../../../src/cluster/findings/activity/auditContext';
import { RecordFacts } from '../../../../../src/cluster/findings/activity/recordFacts';
import { readContext } from '../../../../../src/cluster/findings/activity/subjects';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import type { RecordLog } from '../../../../../src/cluster/record/recordLog';
import type { NamedListing } from '../../../../../src/log/listings/listing';
import { atOnce } from '../../../../../src/log/collections/slices';
import { scriptStartUsecs } from '../../../../fixtures/cluster/scriptedLog';
import { markAsParts } from '../../../../fixtures/cluster/partialLogs';

export interface Scope {
  readonly rules?: object;
  readonly isPart?: boolean;
  /** Unix µs. */
  readonly from?: number;
  readonly to?: number;
  readonly readAtUsecs?: number;
  readonly listings?: readonly NamedListing[];
}

export function contextOfLogs(logs: readonly RecordLog[], scope: Scope = {}): AuditContext {
  const {
    rules = {},
    isPart = false,
    from = -Infinity,
    to = Infinity,
    listings,
    readAtUsecs,
  } = scope;
  const record = new ClusterRecord(markAsParts(logs, isPart), undefined, listings);
  const facts = atOnce(RecordFacts.read(record, from, to));
  return atOnce(readContext(facts, readRules(JSON.stringify(rules)), readAtUsecs));
}

/** A second of a scripted log, in Unix µs. */
export function atSecond(count: number): number {
  return scriptStartUsecs + count * 1e6;
}

/** The inverse of `atSecond`; NaN without a time. */
export function secondOf(time = NaN): number {
  return (time - scriptStartUsecs) / 1e6;
}
