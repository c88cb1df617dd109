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
import {
  type ReplayedCluster,
  readCluster,
  recordOptions,
  clusterOperands,
  validateReading,
} from './readCluster';
import { changesBetween } from '../../cluster/record/stateChanges';
import { type Io, tell } from '../io';
import type { Period } from '../where/period';
import type { ClientReport } from '../client/clientReport';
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
    const moments = resolveMoments(words, asked, log, io, complaints);
    const search = checkedSearch(asked.search, record.names, io);
    const request = { ...cluster, ...moments, search, io, isLocal: words.values.local === true };
    let output: StateOutput;
    if (asked.compare === undefined) {
      const client = await clients.end(times, complaints, search);
      if (log !== undefined) await client.link(record, complaints);
      output = buildState(request, client, complaints);
    } else {
      const [from, to] = [Math.min(moments.at, asked.compare), Math.max(moments.at, asked.compare)];
      tellIfNothingMatches(set, search, io);
      output = buildChanges(request, from, to);
    }
    const format = stringValue(words, 'format') ?? 'text';
    await io.write(formatOutput(output, format, complaints));
    complaints.reportIrregularities();
    complaints.end(false);
    if (format !== 'text') noteLoneListings(complaints, io);
    return complaints.exitCode;
  },
};

/** In Unix µs. */
interface Moments {
  readonly at: number;
  readonly isAtGiven: boolean;
  /** The start of the changes that follow the state, in the text format. */
  readonly since: number | undefined;
}

interface StateRequest extends Moments, ReplayedCluster {
  readonly search: Period['search'];
  readonly io: Io;
  readonly isLocal: boolean;
}

interface StateOutput {
  readonly firstInJson: object;
  readonly firstInCsv: readonly string[];
  readonly tables: readonly RecordTable[];
  readonly text: () => readonly string[];
}

/** Chooses the times to show, and prints notes on them. */
function resolveMoments(
  words: CommandArgs,
  { given, at: typed, compare }: Period,
  log: ReplayedCluster['record'] | undefined,
  io: Io,
  complaints: InputProblems,
): Moments {
  const { values } = words;
  if (given !== undefined) printPeriod(words, io, given);
  const chosen = typed ?? (values.until === undefined ? undefined : given && given.to - 1);
  const at = chosen ?? log?.last ?? Date.now() * 1000;
  const isText = (values.format ?? 'text') === 'text';
  const hasSince = values.since !== undefined && log !== undefined;
  if (hasSince && !isText)
    tell(io, l10n.t('this is the whole state. For the changes since a time, use --compare.'));
  const since = hasSince && isText ? given?.from : undefined;
  if (log !== undefined && Math.min(at, compare ?? since ?? at) < log.first) {
    const sentence = 'the log begins at {0}: nothing is known of the time before.';
    tell(io, l10n.t(sentence, formatSecond(log.first, values.local === true)));
    complaints.raise(exitCodes.found);
  }
  return { at, isAtGiven: chosen !== undefined, since };
}

function buildState(
  request: StateRequest,
  client: ClientReport,
  { loneListings }: InputProblems,
): StateOutput {
  const { set, record, at, isAtGiven, since, search, io, isLocal } = request;
  const log = Number.isFinite(record.last) ? record : undefined;
  const time = (usecs: number): string => formatSecond(usecs, isLocal);
  const { state: found, version, tables } = atOnce(stateOf(set, { at, where: search }));
  if (log !== undefined && client.isEmpty) tellIfNothingMatches(set, search, io);
  const ofClients = client.isEmpty ? [] : client.tables;
  const isClientOnly = log === undefined && !client.isEmpty;
  const head = () => stateHead(found, log, time, isClientOnly ? undefined : tables);
  const isLate = since !== undefined && since > record.last;
  const unknown = 'the log ends at {0}: nothing is known of the time after.';
  if (isLate) tell(io, l10n.t(unknown, time(record.last)));
  return {
    firstInJson: { v: version, at: formatMoment(at) },
    firstInCsv: csvKeys([...stateTables(found), ...ofClients]),
    tables: [...tables.map((table) => inSchema(table, version)), ...ofClients],
    text() {
      if (loneListings.length > 0) return [loneListingsText(loneListings, client, io, isLocal)];
      return [
        // Without audit events or --at, the heading would only show the current time.
        ...(isClientOnly && !isAtGiven ? [] : [wrappedText(io, head())]),
        ...(isClientOnly ? [] : tableTexts(tables.map(withInferences), io, isLocal)),
        ...(since === undefined || isLate
          ? []
          : buildChanges(request, since, at, since - 1).text()),
        ...(client.isEmpty ? [] : [client.text(io, isLocal)]),
      ];
    },
  };
}

function buildChanges(request: StateRequest, from: number, to: number, after = from): StateOutput {
  const { set, record, search, io, isLocal } = request;
  const plain = changeTables(changesBetween(record, after, to));
  const { listings, labelAt } = record.names;
  const all = listings.length === 0 ? plain : withKeyLabels(plain, labelAt);
  const tables = search === undefined ? all : new FoundInRecord(set, record, search).in(all);
  const period = l10n.t('From {0} to {1}', formatSecond(from, isLocal), formatSecond(to, isLocal));
  const head = wrappedText(io, `${period}: ${changesOverview(tables)}\n`);
  return {
    firstInJson: { v: all === plain ? 1 : 2, from: formatMoment(from), to: formatMoment(to) },
    firstInCsv: csvKeys(plain),
    tables,
    text: () => [head, ...tableTexts(tables.map(withLabelledHandles), io, isLocal)],
  };
}

function formatOutput(output: StateOutput, format: string, complaints: InputProblems): string {
  if (format === 'csv') return tablesCsv(output.tables, output.firstInCsv);
  if (format === 'json') return tablesJson(output.firstInJson, output.tables);
  // Empty tables would describe a cluster of which nothing was read. A note says why.
  const isEmpty = complaints.events === 0 && complaints.loneListings.length === 0;
  return isEmpty ? '' : output.text().join('\n');
}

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
