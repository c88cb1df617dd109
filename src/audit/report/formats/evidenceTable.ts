import * as l10n from '@vscode/l10n';
import type { RecordRow, RecordTable } from '../recordTable';
import type { AuditReport, EvidenceEvent } from '../report';

/** The evidence table for JSON and CSV. */
export function evidenceTable(): Pick<RecordTable, 'name' | 'columns'> {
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

export function evidenceRow(event: EvidenceEvent): RecordRow {
  return { ...event };
}

/** The numbers of all events. */
export function allEvents({ evidence }: AuditReport): Uint32Array {
  return Uint32Array.from(evidence, (_, index) => index + 1);
}

/** All tables in report order. Several may share a name. */
export function tablesOf({ controls, sections }: AuditReport): readonly RecordTable[] {
  const tables = sections.flatMap(({ parts }) => parts.flatMap(({ table }) => table ?? []));
  return [controls, ...tables];
}
