import * as l10n from '@vscode/l10n';
import { jsonString } from '../../audit/export/jsonText';
import type { ClusterRecord } from '../../audit/record/clusterRecord';
import { changesBetween } from '../../audit/record/stateChanges';
import { changeTables } from '../../audit/report/changeTables';
import { tableJson, tablesCsv } from '../../audit/report/recordTable';
import type { Io } from '../io';
import type { FoundInRecord } from '../where/foundInRecord';
import { momentWords } from './momentOption';
import { tableText } from './tableText';

/** Renders the changes between two times. */
export function changesText(
  record: ClusterRecord,
  from: number,
  to: number,
  format: string,
  io: Pick<Io, 'hasColours'>,
  isLocal: boolean,
  found?: FoundInRecord,
): string {
  const all = changeTables(changesBetween(record, from, to));
  const tables = found?.in(all) ?? all;
  if (format === 'csv') return tablesCsv(tables);
  if (format === 'json') {
    const members = tables.map((table) => `"${table.name}":${tableJson(table)}`);
    const range = `"from":${jsonString(momentWords(from))},"to":${jsonString(momentWords(to))}`;
    return `{"v":1,${range},${members.join()}}\n`;
  }
  const head = l10n.t('From {0} to {1}', momentWords(from, isLocal), momentWords(to, isLocal));
  return `${head}\n\n${tables.map((table) => tableText(table, io, isLocal)).join('\n')}`;
}
