import { csvHead, csvKeys, csvRow } from '../recordTable';
import type { AuditReport } from '../report';
import type { ReportWriter } from '../reportWriter';
import { allEvents, evidenceRow, evidenceTable, tablesOf } from './evidenceTable';

/** Writes all tables as one CSV. The `table` column identifies each row's table. */
export function csvWriter(report: AuditReport): ReportWriter {
  const tables = tablesOf(report);
  const evidence = evidenceTable();
  const keys = csvKeys([...tables, evidence]);
  return {
    events: allEvents(report),
    *head() {
      yield csvHead(keys);
      for (const table of tables) for (const row of table.rows) yield csvRow(keys, table, row);
    },
    event: (event) => csvRow(keys, evidence, evidenceRow(event)),
    tail: () => '',
  };
}
