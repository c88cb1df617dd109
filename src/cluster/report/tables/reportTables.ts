import type { Steps } from '../../../log/slices';
import { inventoryAtEnd, inventoryOf } from '../../names/inventory';
import { namedStateAt } from '../../names/namedState';
import type { EventRefs } from '../../record/recordLog';
import { changesBetween } from '../../record/stateChanges';
import { controls } from '../controls';
import { limits } from '../limits';
import type { RecordRow } from '../recordTable';
import { accessOf, beginOf, userRole } from '../periodFacts';
import type { ReportRequest } from '../report';
import { findingTables } from './findingTables';
import { keyTables } from './keyTables';
import { backupTable, checkpointTables, listingTable, logTables } from './logTables';
import {
  changeTable,
  Citations,
  endTables,
  forms,
  type ReportTable,
  type TableFacts,
} from './tableFacts';

/** A report for programs: `schemas/audit-1.schema.json`. */
export interface ReportTables extends Pick<ReportRequest, 'subject' | 'version' | 'rulesHash'> {
  /** The period covered, in Unix µs, inclusive. */
  readonly from: number;
  readonly to: number;
  /** Several may share a name. Their order decides that of the CSV columns. */
  readonly tables: readonly ReportTable[];
  /** The refs of all cited events, ascending. */
  readonly evidence: EventRefs;
}

export function* reportTables(request: ReportRequest): Steps<ReportTables> {
  const { subject, version, rulesHash, verdict } = request;
  const { facts } = verdict;
  const { record, end } = facts;
  const start = namedStateAt(record, Math.max(facts.from - 1, record.first));
  const before = yield* inventoryOf(facts, start);
  const after = yield* inventoryAtEnd(facts);
  const changes = changesBetween(record, before.at, end);
  yield;
  const known = { ...request, facts, before, after, changes, citations: new Citations() };
  const tables: ReportTable[] = [
    {
      name: 'controls',
      columns: forms('standard', 'requirement', 'asks', 'sections', 'shows'),
      added: ['shows'],
      rows: controls().map((control) => ({ ...control })),
    },
    ...logTables(known),
    ...(yield* userTables(known)),
    ...(yield* keyTables(known)),
    ...findingTables(known),
    { name: 'limits', columns: forms('unknown', 'ask'), rows: limits().map((one) => ({ ...one })) },
    backupTable(known),
    listingTable(known),
    ...checkpointTables(known),
  ];
  const evidence = known.citations.number();
  return { subject, version, rulesHash, from: beginOf(facts), to: end, tables, evidence };
}

function* userTables(known: TableFacts): Steps<readonly ReportTable[]> {
  const { facts, changes, verdict } = known;
  const access = yield* accessOf(verdict);
  return [
    ...endTables(known, 'users', ({ users, at }) =>
      users.map((user) => ({ ...user, role: userRole(facts, user.name, at) ?? user.role })),
    ),
    changeTable(known, 'users', 'userChanges', changes.users),
    changeTable(known, 'quorum', 'quorum', changes.quorum),
    {
      name: 'logins',
      columns: forms('user', 'role', 'logins', 'refused', 'last'),
      rows: access.map((one): RecordRow => ({ ...one })),
    },
  ];
}
