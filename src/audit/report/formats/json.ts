import { jsonString } from '../../export/jsonText';
import { isoMicroseconds } from '../../time/moments';
import { rowJson } from '../recordTable';
import type { AuditReport } from '../report';
import type { ReportWriter } from '../reportWriter';
import { allEvents, evidenceRow, evidenceTable, tablesOf } from './evidenceTable';

/** Members that are written even if the report has no such table. */
const always = ['findings', 'exceptions'];

/** One object: a member for each table. */
export function jsonWriter(report: AuditReport): ReportWriter {
  const { from, to, version } = report;
  const tables = tablesOf(report);
  const names = [...new Set([...tables.map(({ name }) => name), ...always])];
  const { columns } = evidenceTable();
  const time = (usecs: number): string =>
    jsonString(isoMicroseconds(BigInt(Math.trunc(usecs))) ?? '');
  let separator = '\n';
  return {
    events: allEvents(report),
    *head() {
      yield `{"v":1,"version":${jsonString(version)},"from":${time(from)},"to":${time(to)}`;
      for (const name of names) {
        yield `,\n${jsonString(name)}:[`;
        let before = '\n';
        for (const table of tables.filter((one) => one.name === name)) {
          for (const row of table.rows) {
            yield before + rowJson(table.columns, row);
            before = ',\n';
          }
        }
        yield ']';
      }
      yield ',\n"evidence":[';
    },
    event(event) {
      const text = separator + rowJson(columns, evidenceRow(event));
      separator = ',\n';
      return text;
    },
    tail: () => ']}\n',
  };
}
