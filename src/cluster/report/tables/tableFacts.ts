import { lastAtOrBefore } from '../../../log/collections/binarySearch';
import type { RecordFacts } from '../../findings/activity/recordFacts';
import type { ClusterInventory } from '../../findings/activity/inventory/inventory';
import { keyColumns, userColumns } from '../../findings/activity/inventory/inventoryColumns';
import type { EventRefs, EventRef } from '../../record/recordLog';
import type { StateChanges } from '../../record/stateChanges';
import type { RecordColumns } from '../columns';
import type { ColumnForms, RecordRow } from '../recordTable';
import type { ReportRequest } from '../report';
import { changeColumns } from '../stateTables';

/** A table for JSON and CSV. Its `evidence` column has the numbers of the events that each row cites. */
export interface ReportTable {
  readonly name: string;
  readonly columns: ColumnForms;
  readonly rows: readonly RecordRow[];
  /** Further columns, which CSV leaves out. */
  readonly inJson?: ColumnForms;
}

/** The input shared by all tables. */
export interface TableFacts extends ReportRequest {
  readonly facts: RecordFacts;
  /** The states at the two ends of the period, and what changed between them. */
  readonly before: ClusterInventory;
  readonly after: ClusterInventory;
  readonly changes: StateChanges;
  readonly citations: Citations;
}

const timeColumns = new Set(['time', 'last', 'since', 'until', 'through', 'made']);

/** Builds columns from their keys, in order. Those named in `timeColumns` are formatted as times. */
export function forms(...keys: readonly string[]): ColumnForms {
  return Object.fromEntries(keys.map((key) => [key, timeColumns.has(key) ? { form: 'time' } : {}]));
}

/** Collects the events that a report cites and numbers them in file order. */
export class Citations {
  private readonly rows: { evidence: readonly number[] }[] = [];

  /** Attaches evidence to a row. `assignNumbers` later replaces the event refs with citation numbers. */
  cite(row: object, events: readonly (EventRef | undefined)[]): RecordRow {
    const cited = { ...row, evidence: events.filter((event) => event !== undefined) };
    this.rows.push(cited);
    return cited;
  }

  /** Numbers the citations and returns their distinct event refs. Call once, after the last `cite`. */
  assignNumbers(): EventRefs {
    const refs = Float64Array.from(new Set(this.rows.flatMap(({ evidence }) => evidence))).sort();
    for (const row of this.rows) {
      const numbers = row.evidence.map((event) => lastAtOrBefore(refs, event) + 1);
      row.evidence = [...new Set(numbers)].sort((one, other) => one - other);
    }
    return refs as EventRefs;
  }
}

/** Tables of the users or keys at both ends of the period, each with the evidence for its creation. */
export function buildEndTables(
  { facts, before, after, citations }: TableFacts,
  name: 'users' | 'keys',
  rowsOf: (state: ClusterInventory) => readonly { readonly event: EventRef | undefined }[],
): readonly ReportTable[] {
  const columns: RecordColumns = name === 'users' ? userColumns() : keyColumns();
  const table = (state: ClusterInventory, end: string): ReportTable => ({
    name: name + end,
    columns: { ...columns, ...forms('evidence') },
    rows: rowsOf(state).map((row) =>
      citations.cite(row, row.event === undefined ? [] : facts.evidenceOf(row.event)),
    ),
  });
  return [table(before, 'Before'), table(after, 'After')];
}

export function buildChangeTable(
  { facts, citations }: TableFacts,
  of: 'users' | 'keys' | 'quorum',
  name: string,
  changes: readonly { readonly event: EventRef }[],
): ReportTable {
  return {
    name,
    columns: { ...changeColumns(of), ...forms('evidence') },
    rows: changes.map((row) => citations.cite(row, facts.evidenceOf(row.event))),
  };
}
