import * as l10n from '@vscode/l10n';
import { jsonString } from '../../audit/export/jsonText';
import { stateAt, type ClusterState } from '../../audit/record/clusterState';
import { tableJson, tablesCsv } from '../../audit/report/recordTable';
import { stateTables } from '../../audit/report/stateTables';
import { stateHead } from '../../audit/report/stateText';
import { parseMoment, type LogTimes } from '../../audit/time/timeInput';
import { stringValue, type Command, exitCodes } from '../command';
import type { ClientReport } from '../client/clientReport';
import { ClientsAt } from '../client/clientsAt';
import { InputProblems } from '../inputProblems';
import { validateFiles } from '../inputOptions';
import type { Io } from '../io';
import { validateLocal } from '../localClock';
import { FoundInRecord, validateRecordSearch } from '../where/foundInRecord';
import { whereOption } from '../where/whereOption';
import { validateMoments, momentOption, formatMoment, tableText } from './moments';
import { readRecord, recordOptions, clusterOperands } from './readRecord';
import type { ClusterRecord } from '../../audit/record/clusterRecord';
import { changesBetween } from '../../audit/record/stateChanges';
import { changeTables } from '../../audit/report/changeTables';

export const state: Command = {
  name: 'state',
  operands: clusterOperands,
  options: {
    at: momentOption(() =>
      l10n.t(
        'the time, inclusive: 2026-03-12, 2026-03-12T03:12:07Z, 3d; UTC unless an offset is given (default: the end of the log)',
      ),
    ),
    compare: momentOption(() => l10n.t('show what changed between this time and --at')),
    where: whereOption,
    ...recordOptions,
  },
  summary: () => l10n.t('list the users, keys, logins and HSMs of a cluster at a time'),
  about: () =>
    l10n.t(
      'Replays the audit logs of all HSMs of a cluster, and lists the users, keys, open logins and HSMs at a given time, who created them, and how certain that is. Pass the complete logs.',
    ),
  exits: () => [
    l10n.t('all files were read'),
    l10n.t('a file has no audit events, or the log begins later than the time'),
    l10n.t('a file could not be read completely, or the arguments are invalid'),
  ],
  validate: (words) =>
    validateMoments(words, ['at', 'compare']) ??
    validateRecordSearch(words) ??
    validateLocal(words) ??
    validateFiles(words),
  async run(words, io) {
    const complaints = new InputProblems(io);
    const now = Date.now();
    const clients = new ClientsAt(words, now);
    const record = await readRecord(words, io, complaints, {
      onClient: (file, batch) => clients.add(file, batch),
      onLog: (file) => clients.addAuditLog(file),
    });
    if (record === undefined) return exitCodes.failed;
    const log = Number.isFinite(record.last) ? record : undefined;
    const moment = (name: string): number | undefined => {
      const text = stringValue(words, name);
      return text === undefined ? undefined : parseMoment(text, now, log ?? clients.times);
    };
    const at = moment('at') ?? log?.last ?? now * 1000;
    const other = moment('compare');
    const format = stringValue(words, 'format') ?? 'text';
    const isLocal = words.values.local === true;
    if (log !== undefined && Math.min(at, other ?? at) < log.first) {
      const sentence = l10n.t(
        'the log begins at {0}: nothing is known of the time before.',
        formatMoment(log.first, isLocal),
      );
      io.complain(`cloudhsm-logs: ${sentence}\n`);
      complaints.raise(exitCodes.found);
    }
    const where = FoundInRecord.of(words, record, io);
    if (other === undefined) {
      const client = await clients.end(log ?? clients.times, complaints);
      if (log !== undefined) await client.link(record, complaints);
      const found = stateAt(record, at);
      // Without audit events or --at, the time of the state is only that of this command.
      const head =
        log === undefined && !client.isEmpty && words.values.at === undefined
          ? []
          : [stateHead(found, log, (usecs) => formatMoment(usecs, isLocal))];
      await io.write(stateText(found, head, log, client, format, io, isLocal, where));
    } else {
      const [from, to] = [Math.min(at, other), Math.max(at, other)];
      await io.write(changesText(record, from, to, format, io, isLocal, where));
    }
    complaints.reportIrregularities();
    return complaints.end(false);
  },
};

function stateText(
  found: ClusterState,
  head: readonly string[],
  log: LogTimes | undefined,
  client: ClientReport,
  format: string,
  io: Pick<Io, 'hasColours' | 'width'>,
  isLocal: boolean,
  where: FoundInRecord | undefined,
): string {
  const ofClient = client.isEmpty ? [] : client.tables;
  const all = stateTables(found);
  const tables = [...(where?.in(all) ?? all), ...ofClient];
  if (format === 'csv') return tablesCsv(tables);
  if (format === 'json') {
    const members = tables.map((table) => `"${table.name}":${tableJson(table)}`);
    return `{"v":1,"at":${jsonString(formatMoment(found.at))},${members.join()}}\n`;
  }
  const ofCluster = log === undefined && !client.isEmpty ? [] : (where?.in(all) ?? all);
  const texts = ofCluster.map((table) => tableText(table, io, isLocal));
  if (ofClient.length > 0) texts.push(client.text(io, isLocal));
  return [...head, ...texts].join('\n');
}

/** Renders the changes between two times. */
function changesText(
  record: ClusterRecord,
  from: number,
  to: number,
  format: string,
  io: Pick<Io, 'hasColours' | 'width'>,
  isLocal: boolean,
  found?: FoundInRecord,
): string {
  const all = changeTables(changesBetween(record, from, to));
  const tables = found?.in(all) ?? all;
  if (format === 'csv') return tablesCsv(tables);
  if (format === 'json') {
    const members = tables.map((table) => `"${table.name}":${tableJson(table)}`);
    const range = `"from":${jsonString(formatMoment(from))},"to":${jsonString(formatMoment(to))}`;
    return `{"v":1,${range},${members.join()}}\n`;
  }
  const head = l10n.t('From {0} to {1}', formatMoment(from, isLocal), formatMoment(to, isLocal));
  return `${head}\n\n${tables.map((table) => tableText(table, io, isLocal)).join('\n')}`;
}
