import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/collections/slices';
import { explainHiddenNames } from '../../../log/table/hiddenNames';
import { inventoryAtEnd, buildInventory } from '../../findings/activity/inventory/inventory';
import { buildNamedState } from '../../record/names/namedState';
import type { EventRefs } from '../../record/recordLog';
import { listStateChanges } from '../../record/stateChanges';
import { listControls } from '../controls';
import { listLimitations } from '../limits';
import type { RecordRow } from '../recordTable';
import { countLogins, coveredStartUsecs, userRole } from '../periodFacts';
import type { ReportRequest } from '../report';
import { buildFindingTables } from './findingTables';
import { buildKeyTables } from './keyTables';
import {
  buildBackupTable,
  buildCheckpointTables,
  buildListingTable,
  buildLogTables,
} from './logTables';
import {
  buildChangeTable,
  Citations,
  buildEndTables,
  forms,
  type ReportTable,
  type TableFacts,
} from './tableFacts';
import type { InclusiveUsecsRange } from '../../../log/time/units';

/** A report for programs, on the period of its range: `schemas/audit-1.schema.json`. */
export interface ReportTables
  extends InclusiveUsecsRange, Pick<ReportRequest, 'subject' | 'version' | 'rulesHash'> {
  /** Several may share a name. Their order decides that of the CSV columns. */
  readonly tables: readonly ReportTable[];
  /** The refs of all cited events, ascending. */
  readonly evidence: EventRefs;
}

export function* buildReportTables(request: ReportRequest): Steps<ReportTables> {
  const { subject, version, rulesHash, verdict } = request;
  const { facts } = verdict;
  const { record, endUsecs } = facts;
  const start = buildNamedState(record, Math.max(facts.fromUsecs - 1, record.firstUsecs));
  const before = yield* buildInventory(facts, start);
  const after = yield* inventoryAtEnd(facts);
  const changes = listStateChanges(record, before.at, endUsecs);
  yield;
  const input = { ...request, facts, before, after, changes, citations: new Citations() };
  const hidden = request.verdict.notes
    .filter((note) => note === explainHiddenNames())
    .map((ask) => ({ unknown: l10n.t('Whose password a hidden name is'), ask }));
  const tables: ReportTable[] = [
    {
      name: 'controls',
      columns: forms('standard', 'requirement', 'asks', 'sections', 'shows'),
      rows: listControls().map((control) => ({ ...control })),
    },
    ...buildLogTables(input),
    ...(yield* buildUserTables(input)),
    ...(yield* buildKeyTables(input)),
    ...buildFindingTables(input),
    {
      name: 'limits',
      columns: forms('unknown', 'ask'),
      rows: [...listLimitations(), ...hidden].map((one) => ({ ...one })),
    },
    buildBackupTable(input),
    buildListingTable(input),
    ...buildCheckpointTables(input),
  ];
  const evidence = input.citations.assignNumbers();
  return {
    subject,
    version,
    rulesHash,
    from: coveredStartUsecs(facts),
    to: endUsecs,
    tables,
    evidence,
  };
}

function* buildUserTables(input: TableFacts): Steps<readonly ReportTable[]> {
  const { facts, changes, verdict } = input;
  const access = yield* countLogins(verdict);
  return [
    ...buildEndTables(input, 'users', ({ users, at }) =>
      users.map((user) => ({ ...user, role: userRole(facts, user.name, at) ?? user.role })),
    ),
    buildChangeTable(input, 'users', 'userChanges', changes.users),
    buildChangeTable(input, 'quorum', 'quorum', changes.quorum),
    {
      name: 'logins',
      columns: forms('user', 'role', 'logins', 'refused', 'last'),
      rows: access.map((one): RecordRow => ({ ...one })),
    },
  ];
}
