import * as l10n from '@vscode/l10n';
import { buildStateAnswer } from '../../answers/questions/state';
import {
  restrictToSchema,
  withInferences,
  withKeyLabels,
  withLabelledHandles,
} from '../../cluster/report/namedTables';
import { atOnce } from '../../log/collections/slices';
import {
  csvKeys,
  type RecordTable,
  formatTablesCsv,
  formatTablesJson,
} from '../../cluster/report/recordTable';
import { buildChangeTables, buildStateTables } from '../../cluster/report/stateTables';
import { formatBlindCaveat, joinSentences } from '../../cluster/phrases';
import { formatChangeCount, formatStateHeader } from '../../cluster/report/stateText';
import {
  stringValue,
  type CliCommand,
  type CommandArgs,
  exitCodes,
  stringValues,
} from '../command';
import { ClientLineCollector } from '../client/clientLineCollector';
import { loneListingsText, noteLoneListings } from '../client/loneListings';
import { InputProblems } from '../input/inputProblems';
import { RecordMatches } from '../../answers/questions/recordMatches';
import { diagnoseWhere, whereOption, resolveSearch } from '../options/whereOption';
import { momentOption, formatMoment, formatSecond, renderRecordTables } from '../terminal/moments';
import {
  type ReplayedCluster,
  readCluster,
  recordOptions,
  clusterOperands,
  validateReading,
} from '../input/readCluster';
import { listStateChanges } from '../../cluster/record/stateChanges';
import { type Io, printNote } from '../io';
import type { ParsedPeriod } from '../options/period';
import type { ClientReport } from '../client/clientReport';
import { wrapEachLine } from '../terminal/terminalText';
import { resolvePeriod } from '../input/periodOptions';
import { printPeriod } from '../options/timeOption';
import { formatAnyOfTerm } from '../../log/search/searchText';
import { appendTerms } from '../../log/search/searchEdits';
import { msToUsecs } from '../../log/time/units';

export const stateCommand: CliCommand = {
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
  validate: (args) => validateOneTime(args) ?? validateReading(args, true),
  async run(typed, io) {
    const args = withSubjects(typed);
    const problems = new InputProblems(io);
    const clients = new ClientLineCollector(args, io);
    const cluster = await readCluster(args, io, problems, {
      hasClients: true,
      onBatch(file, batch) {
        if (batch.client !== undefined) clients.add(file, batch);
        else if (batch.length > 0) clients.addAuditLog(file);
      },
    });
    if (cluster === undefined) return exitCodes.failed;
    const { set, record } = cluster;
    const log = Number.isFinite(record.lastUsecs) ? record : undefined;
    const times = log ? set.times : clients.times;
    const asked = resolvePeriod(args, io, times, true);
    const moments = resolveMoments(args, asked, log, io, problems);
    const search = resolveSearch(asked.search, record.names, io);
    const request = { ...cluster, ...moments, search, io, isLocal: args.values.local === true };
    let output: StateOutput;
    if (asked.compareUsecs === undefined) {
      const client = await clients.end(times, problems, search);
      if (log !== undefined) await client.link(record, problems);
      if (log !== undefined || clients.searched.batches.length > 0)
        diagnoseWhere(set, search, io, clients.searched);
      output = buildState(request, client, problems);
    } else {
      const [from, to] = [
        Math.min(moments.atUsecs, asked.compareUsecs),
        Math.max(moments.atUsecs, asked.compareUsecs),
      ];
      diagnoseWhere(set, search, io);
      output = buildChanges(request, from, to);
    }
    const format = stringValue(args, 'format') ?? 'text';
    await io.write(formatOutput(output, format, problems));
    problems.reportIrregularities();
    problems.end(false);
    if (format !== 'text') noteLoneListings(problems, io);
    return problems.exitCode;
  },
};

/** In Unix µs. */
interface Moments {
  readonly atUsecs: number;
  readonly isAtGiven: boolean;
  /** The start of the changes that follow the state, in the text format. */
  readonly sinceUsecs: number | undefined;
}

interface StateRequest extends Moments, ReplayedCluster {
  readonly search: ParsedPeriod['search'];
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
  args: CommandArgs,
  { given, atUsecs: typed, compareUsecs }: ParsedPeriod,
  log: ReplayedCluster['record'] | undefined,
  io: Io,
  problems: InputProblems,
): Moments {
  const { values } = args;
  if (given !== undefined) printPeriod(args, io, given);
  const chosen = typed ?? (values.until === undefined ? undefined : given && given.to - 1);
  const atUsecs = chosen ?? log?.lastUsecs ?? msToUsecs(Date.now());
  const isText = (values.format ?? 'text') === 'text';
  const hasSince = values.since !== undefined && log !== undefined;
  if (hasSince && !isText)
    printNote(io, l10n.t('this is the whole state. For the changes since a time, use --compare.'));
  const sinceUsecs = hasSince && isText ? given?.from : undefined;
  if (
    log !== undefined &&
    Math.min(atUsecs, compareUsecs ?? sinceUsecs ?? atUsecs) < log.firstUsecs
  ) {
    const sentence = 'the log begins at {0}: nothing is known of the time before.';
    printNote(io, l10n.t(sentence, formatSecond(log.firstUsecs, values.local === true)));
    problems.raise(exitCodes.found);
  }
  return { atUsecs, isAtGiven: chosen !== undefined, sinceUsecs };
}

function buildState(
  request: StateRequest,
  client: ClientReport,
  { loneListings }: InputProblems,
): StateOutput {
  const { set, record, atUsecs, isAtGiven, sinceUsecs, search, io, isLocal } = request;
  const log = Number.isFinite(record.lastUsecs) ? record : undefined;
  const time = (usecs: number): string => formatSecond(usecs, isLocal);
  const {
    state: found,
    version,
    tables,
  } = atOnce(buildStateAnswer(set, { atUsecs, where: search }));
  const ofClients = client.isEmpty ? [] : client.tables;
  const isClientOnly = log === undefined && !client.isEmpty;
  const head = () => formatStateHeader(found, log, time, isClientOnly ? undefined : tables);
  const isLate = sinceUsecs !== undefined && sinceUsecs > record.lastUsecs;
  const unknown = 'the log ends at {0}: nothing is known of the time after.';
  if (isLate) printNote(io, l10n.t(unknown, time(record.lastUsecs)));
  return {
    firstInJson: { v: version, at: formatMoment(atUsecs) },
    firstInCsv: csvKeys([...buildStateTables(found), ...ofClients]),
    tables: [...tables.map((table) => restrictToSchema(table, version)), ...ofClients],
    text() {
      if (loneListings.length > 0) return [loneListingsText(loneListings, client, io, isLocal)];
      return [
        // Without audit events or --at, the heading would only show the current time.
        ...(isClientOnly && !isAtGiven ? [] : [wrapEachLine(io, head())]),
        ...(isClientOnly ? [] : renderRecordTables(tables.map(withInferences), io, isLocal)),
        ...(sinceUsecs === undefined || isLate
          ? []
          : buildChanges(request, sinceUsecs, atUsecs, sinceUsecs - 1).text()),
        ...(client.isEmpty ? [] : [client.text(io, isLocal)]),
      ];
    },
  };
}

function buildChanges(request: StateRequest, from: number, to: number, after = from): StateOutput {
  const { set, record, search, io, isLocal } = request;
  const plain = buildChangeTables(listStateChanges(record, after, to));
  const { listings, labelAt } = record.names;
  const all = listings.length === 0 ? plain : withKeyLabels(plain, labelAt);
  const tables =
    search === undefined ? all : new RecordMatches(set, record, search).filterTables(all);
  const period = l10n.t('From {0} to {1}', formatSecond(from, isLocal), formatSecond(to, isLocal));
  const count = joinSentences(formatChangeCount(tables), formatBlindCaveat(record.blind, from, to));
  const head = wrapEachLine(io, `${period}: ${count}\n`);
  return {
    firstInJson: { v: all === plain ? 1 : 2, from: formatMoment(from), to: formatMoment(to) },
    firstInCsv: csvKeys(plain),
    tables,
    text: () => [head, ...renderRecordTables(tables.map(withLabelledHandles), io, isLocal)],
  };
}

function formatOutput(output: StateOutput, format: string, problems: InputProblems): string {
  if (format === 'csv') return formatTablesCsv(output.tables, output.firstInCsv);
  if (format === 'json') return formatTablesJson(output.firstInJson, output.tables);
  // Empty tables would describe a cluster of which nothing was read. A note says why.
  const isEmpty = problems.events === 0 && problems.loneListings.length === 0;
  return isEmpty ? '' : output.text().join('\n');
}

/** Adds `--key` and `--user` to the search. */
function withSubjects(args: CommandArgs): CommandArgs {
  const terms = (['key', 'user'] as const).map((field) =>
    formatAnyOfTerm(field, stringValues(args, field)),
  );
  const where = appendTerms(...terms, stringValue(args, 'where') ?? '');
  return where === '' ? args : { ...args, values: { ...args.values, where } };
}

function validateOneTime({
  values: { at, until, since, compare },
}: CommandArgs): string | undefined {
  if (at !== undefined && until !== undefined) return l10n.t('use either --at or --until');
  return since !== undefined && compare !== undefined
    ? l10n.t('use either --compare or --since')
    : undefined;
}
