import { jsonString } from '../../../log/export/jsonText';
import { isoMicroseconds } from '../../../log/time/moments';
import { pickColumns } from '../columns';
import { formatRowJson, csvKeys, csvHead, csvRow } from '../recordTable';
import type { ReportWriter } from '../report';
import type { ReportTables } from '../tables/reportTables';
import { forms, type ReportTable } from '../tables/tableFacts';

/** Members that are written even if the report has no such table. */
const requiredTables = ['findings', 'exceptions', 'reviews'];

/** One object: a member for each table. */
export function createJsonWriter(report: ReportTables): ReportWriter {
  const { from, to, version, rulesHash, subject, tables } = report;
  const names = [...new Set([...tables.map(({ name }) => name), ...requiredTables])];
  const evidence = evidenceTable();
  const time = (usecs: number): string => jsonString(isoMicroseconds(usecs) ?? '');
  let separator = '\n';
  return {
    evidence: report.evidence,
    *head() {
      yield `{"v":1,"version":${jsonString(version)},"from":${time(from)},"to":${time(to)}`;
      if (subject.cluster !== undefined) yield `,"cluster":${jsonString(subject.cluster)}`;
      yield `,"rulesHash":${jsonString(rulesHash)}`;
      for (const name of names) {
        yield `,\n${jsonString(name)}:[`;
        let before = '\n';
        for (const table of tables.filter((one) => one.name === name)) {
          const members = { ...table.columns, ...table.inJson };
          for (const row of table.rows) {
            yield before + formatRowJson(members, row);
            before = ',\n';
          }
        }
        yield ']';
      }
      yield ',\n"evidence":[';
    },
    event(event) {
      const text = separator + formatRowJson(evidence.columns, { ...event });
      separator = ',\n';
      return text;
    },
    tail: () => ']}\n',
  };
}

/** Writes all tables as one CSV. The `table` column identifies each row's table. */
export function createCsvWriter(report: ReportTables): ReportWriter {
  const { tables } = report;
  const evidence = evidenceTable();
  const keys = csvKeys([...tables, evidence]);
  return {
    evidence: report.evidence,
    *head() {
      yield csvHead(keys);
      for (const table of tables) for (const row of table.rows) yield csvRow(keys, table, row);
    },
    event: (event) => csvRow(keys, evidence, { ...event }),
    tail: () => '',
  };
}

function evidenceTable(): Pick<ReportTable, 'name' | 'columns'> {
  return {
    name: 'evidence',
    columns: {
      ...forms('event'),
      ...pickColumns('time', 'hsm', 'rebootCounter', 'sequence', 'file', 'line'),
      ...forms('record', 'text'),
    },
  };
}
