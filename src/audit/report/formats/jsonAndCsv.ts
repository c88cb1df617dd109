import * as l10n from '@vscode/l10n';
import { jsonString } from '../../export/jsonText';
import { isoMicroseconds } from '../../time/moments';
import {
  rowJson,
  csvKeys,
  csvHead,
  csvRow,
  type RecordTable,
  type RecordRow,
} from '../recordTable';
import type { AuditReport, ReportWriter, EvidenceEvent } from '../report';

/** Members that are written even if the report has no such table. */
const always = ['findings', 'exceptions'];

/** One object: a member for each table. */
export function jsonWriter(report: AuditReport): ReportWriter {
  const { from, to, version } = report;
  const tables = tablesOf(report);
  const names = [...new Set([...tables.map(({ name }) => name), ...always])];
  const { columns } = evidenceTable();
  const time = (usecs: number): string => jsonString(isoMicroseconds(usecs) ?? '');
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

/** The evidence table for JSON and CSV. */
function evidenceTable(): Pick<RecordTable, 'name' | 'columns'> {
  return {
    name: 'evidence',
    columns: {
      event: { title: l10n.t('Event') },
      time: { title: l10n.t('Time'), form: 'time' },
      hsm: { title: l10n.t('HSM') },
      rebootCounter: { title: l10n.t('Reboot counter'), form: 'hex' },
      sequence: { title: l10n.t('Sequence'), form: 'hex' },
      file: { title: l10n.t('File') },
      line: { title: l10n.t('Line') },
      record: { title: l10n.t('Record') },
      text: { title: l10n.t('As printed') },
    },
  };
}

function evidenceRow(event: EvidenceEvent): RecordRow {
  return { ...event };
}

/** The numbers of all events. */
function allEvents({ evidence }: AuditReport): Uint32Array {
  return Uint32Array.from(evidence, (_, index) => index + 1);
}

/** All tables in report order. Several may share a name. */
function tablesOf({ controls, sections }: AuditReport): readonly RecordTable[] {
  const tables = sections.flatMap(({ parts }) => parts.flatMap(({ table }) => table ?? []));
  return [controls, ...tables];
}
