import * as l10n from '@vscode/l10n';
import { stateOf } from '../../answers/questions/state';
import {
  inSchema,
  withInferences,
  withKeyLabels,
  withLabelledHandles,
} from '../../cluster/names/namedTables';
import { atOnce } from '../../log/slices';
import { csvKeys, type RecordTable, tablesCsv, tablesJson } from '../../cluster/report/recordTable';
import { changeTables, stateTables } from '../../cluster/report/stateTables';
import { changesOverview, stateHead } from '../../cluster/report/stateText';
import { stringValue, type Command, type CommandArgs, exitCodes, stringValues } from '../command';
import { ClientsAt } from '../client/clientsAt';
import { loneListingsText, noteLoneListings } from '../client/loneListings';
import { InputProblems } from '../inputProblems';
import { FoundInRecord } from '../../answers/questions/foundInRecord';
import { tellIfNothingMatches, whereOption, checkedSearch } from '../where/whereOption';
import { momentOption, formatMoment, formatSecond, tableTexts } from './moments';
import { readCluster, recordOptions, clusterOperands, validateReading } from './readCluster';
import { changesBetween } from '../../cluster/record/stateChanges';
import { tell } from '../io';
import { wrappedText } from '../terminalText';
import { periodIn } from '../where/periodOptions';
import { printPeriod } from '../cloudwatch/timeOption';
import { allOf } from '../../log/search/search';
import { anyOf } from '../../log/search/searchText';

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
    key: {
      value: 'KEY',
      multiple: true,
      about: () => l10n.t('only what involves this key handle or label'),
    },
    user: { value: 'NAME', multiple: true, about: () => l10n.t('only what involves this user') },
    ...recordOptions,
    since: momentOption(() =>
      l10n.t('after the whole state, also show what changed since this time'),
    ),
    until: momentOption(() => l10n.t('instead of --at: just before this time')),
  },
  example: '--sample --at 2026-04-01',
  summary: () => l10n.t('list the users, keys, logins and HSMs of a cluster at a time'),
  about: () =>
    l10n.t(
      'Replays the audit logs of all HSMs of a cluster, and lists the users, keys, open logins and HSMs at a given time, who created them, and how certain that is. Pass the complete logs. Add the output of “key list” or “user list” of the CloudHSM CLI for labels, owners and MFA.',
    ),
  exits: () => [
    l10n.t('all files were read'),
    l10n.t('a file has no audit events, or the log begins later than the time'),
    l10n.t('a file could not be read completely, or the arguments are invalid'),
  ],
  validate: (words) => validateOneTime(words) ?? validateReading(words, true),
  async run(typed, io) {
    const words = withSubjects(typed);
    const complaints = new InputProblems(io);
    const clients = new ClientsAt(words, io);
    const cluster = await readCluster(words, io, complaints, {
      hasClients: true,
      onBatch(file, batch) {
        if (batch.client !== undefined) clients.add(file, batch);
        else if (batch.length > 0) clients.addAuditLog(file);
      },
    });
    if (cluster === undefined) return exitCodes.failed;
    const { set, record } = cluster;
    const log = Number.isFinite(record.last) ? record : undefined;
    const times = log ? set.times : clients.times;
    const asked = periodIn(words, io, times, true);
    const { given: period, compare: other } = asked;
    if (period !== undefined) printPeriod(words, io, period);
    const until = words.values.until === undefined ? undefined : period && period.to - 1;
    const at = asked.at ?? until ?? log?.last ?? Date.now() * 1000;
    const format = stringValue(words, 'format') ?? 'text';
    const isLocal = words.values.local === true;
    const hasSince = words.values.since !== undefined && log !== undefined;
    if (hasSince && format !== 'text')
      tell(io, l10n.t('this is the whole state. For the changes since a time, use --compare.'));
    const since = hasSince && format === 'text' ? period?.from : undefined;
    if (log !== undefined && Math.min(at, other ?? since ?? at) < log.first) {
      const sentence = l10n.t(
        'the log begins at {0}: nothing is known of the time before.',
        formatSecond(log.first, isLocal),
      );
      tell(io, sentence);
      complaints.raise(exitCodes.found);
    }
    const search = checkedSearch(asked.search, record.names, io);
    const time = (usecs: number): string => formatSecond(usecs, isLocal);
    const texts = (tables: readonly RecordTable[]) => tableTexts(tables, io, isLocal);
    const changesOf = (from: number, to: number, after = from) => {
      const plain = changeTables(changesBetween(record, after, to));
      const { listings, labelAt } = record.names;
      const all = listings.length === 0 ? plain : withKeyLabels(plain, labelAt);
      const tables = search === undefined ? all : new FoundInRecord(set, record, search).in(all);
      const head = `${l10n.t('From {0} to {1}', time(from), time(to))}: ${changesOverview(tables)}\n`;
      return {
        plain,
        tables,
        v: all === plain ? 1 : 2,
        text: () => [wrappedText(io, head), ...texts(tables.map(withLabelledHandles))],
      };
    };
    /** @param head the first members in JSON */
    const print = (
      head: object,
      tables: readonly RecordTable[],
      text: () => readonly string[],
      firstInCsv?: readonly string[],
    ): Promise<void> => {
      if (format === 'csv') return io.write(tablesCsv(tables, firstInCsv));
      if (format === 'json') return io.write(tablesJson(head, tables));
      // Empty tables would describe a cluster of which nothing was read. A note says why.
      const isEmpty = complaints.events === 0 && complaints.loneListings.length === 0;
      return io.write(isEmpty ? '' : text().join('\n'));
    };
    if (other === undefined) {
      const client = await clients.end(times, complaints, search);
      if (log !== undefined) await client.link(record, complaints);
      const { state: found, version, tables } = atOnce(stateOf(set, { at, where: search }));
      if (log !== undefined && client.isEmpty) tellIfNothingMatches(set, search, io);
      const ofClients = client.isEmpty ? [] : client.tables;
      const { loneListings } = complaints;
      const isClientOnly = log === undefined && !client.isEmpty;
      const head = () => stateHead(found, log, time, isClientOnly ? undefined : tables);
      const isLate = since !== undefined && since > record.last;
      const unknown = 'the log ends at {0}: nothing is known of the time after.';
      if (isLate) tell(io, l10n.t(unknown, time(record.last)));
      await print(
        { v: version, at: formatMoment(at) },
        [...tables.map((table) => inSchema(table, version)), ...ofClients],
        () =>
          loneListings.length > 0
            ? [loneListingsText(loneListings, client, io, isLocal)]
            : [
                // Without audit events or --at, the time of the state is only that of this command.
                ...(isClientOnly && (words.values.at ?? until) === undefined
                  ? []
                  : [wrappedText(io, head())]),
                ...(isClientOnly ? [] : texts(tables.map(withInferences))),
                ...(since === undefined || isLate ? [] : changesOf(since, at, since - 1).text()),
                ...(client.isEmpty ? [] : [client.text(io, isLocal)]),
              ],
        csvKeys([...stateTables(found), ...ofClients]),
      );
    } else {
      const [from, to] = [Math.min(at, other), Math.max(at, other)];
      tellIfNothingMatches(set, search, io);
      const { plain, tables, v, text } = changesOf(from, to);
      await print(
        { v, from: formatMoment(from), to: formatMoment(to) },
        tables,
        text,
        csvKeys(plain),
      );
    }
    complaints.reportIrregularities();
    complaints.end(false);
    if (format !== 'text') noteLoneListings(complaints, io);
    return complaints.exitCode;
  },
};

/** Adds `--key` and `--user` to the search. */
function withSubjects(words: CommandArgs): CommandArgs {
  const terms = (['key', 'user'] as const).map((field) => anyOf(field, stringValues(words, field)));
  const where = allOf(...terms, stringValue(words, 'where') ?? '');
  return where === '' ? words : { ...words, values: { ...words.values, where } };
}

function validateOneTime({
  values: { at, until, since, compare },
}: CommandArgs): string | undefined {
  if (at !== undefined && until !== undefined) return l10n.t('use either --at or --until');
  return since !== undefined && compare !== undefined
    ? l10n.t('use either --compare or --since')
    : undefined;
}
