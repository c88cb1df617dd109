import * as l10n from '@vscode/l10n';
import { stringValue, type CliCommand, exitCodes } from '../command';
import { InputProblems } from '../input/inputProblems';
import { exitCodeOption, matchExitCode, formatOption } from '../options/inputOptions';
import { printNote, writeAll } from '../io';
import { localOption } from '../terminal/localTime';
import { trackReading } from '../terminal/progress';
import { SearchedFiles } from '../input/searchedFiles';
import { whereOption } from '../options/whereOption';
import { LogSummary } from '../../answers/questions/summary';
import { renderSummaryJson, renderSummaryText } from './summaryText';
import { ClientReport } from '../client/clientReport';
import { loneListingsText, noteLoneListings } from '../client/loneListings';
import { preloadNames } from '../input/listings';
import {
  openOperands,
  clusterOperands,
  clusterOptions,
  validateReading,
} from '../input/readCluster';
import { periodOptions } from '../input/periodOptions';
import { explainHiddenNames, hasStandIn } from '../../log/table/hiddenNames';

export const summaryCommand: CliCommand = {
  name: 'summary',
  operands: clusterOperands,
  options: {
    format: formatOption('text', 'json'),
    where: whereOption,
    ...periodOptions,
    local: localOption,
    ...clusterOptions,
    'exit-code': exitCodeOption,
  },
  example: '--sample',
  summary: () => l10n.t('count events, streams, opcodes, users, responses and failures'),
  about: () =>
    l10n.t(
      'Counts what is in audit logs: events and failures by stream, opcode, user and response, the time range, and the bytes that belong to no event.',
    ),
  exits: () => [
    l10n.t('all files were read'),
    l10n.t('a file has no audit events'),
    l10n.t('a file could not be read completely, or the arguments are invalid'),
  ],
  isGate: (args) => args.values['exit-code'] === true,
  validate: validateReading,
  async run(args, io) {
    const problems = new InputProblems(io);
    const files = await openOperands(args, io, problems, { hasClients: true, notesExpiry: true });
    const named = await preloadNames(files, args, io, problems);
    const where = await SearchedFiles.of(args, named, io);
    const logs = (where ?? named).files;
    const progress = await trackReading(io, logs);
    const client = new ClientReport();
    const counted = new LogSummary();
    if (where !== undefined) where.onEvents = (batch) => counted.learnUsers(batch);
    await counted.read(logs, problems, ({ name }, batch) => {
      progress(batch);
      if (batch.client !== undefined) client.add(name, batch);
    });
    client.end(problems);
    const isJson = stringValue(args, 'format') === 'json';
    const isLocal = args.values.local === true;
    const { loneListings } = problems;
    const text =
      loneListings.length > 0
        ? [loneListingsText(loneListings, client, io, isLocal)]
        : renderSummaryText(counted, client, io, isLocal);
    await writeAll(io, isJson ? renderSummaryJson(counted, client) : text);
    if ([...counted.users.keys()].some(hasStandIn)) printNote(io, explainHiddenNames());
    await where?.finish();
    problems.reportIrregularities();
    problems.end(true);
    if (isJson) noteLoneListings(problems, io);
    const code = problems.exitCode;
    if (args.values['exit-code'] !== true) return code;
    return matchExitCode(where?.hasFound ?? problems.events > 0, code < exitCodes.failed);
  },
};
