import * as l10n from '@vscode/l10n';
import { stringValue, type Command, exitCodes } from '../command';
import { InputProblems } from '../inputProblems';
import { exitCodeOption, matchExitCode, formatOption } from '../inputOptions';
import { writeAll } from '../io';
import { localOption } from '../localClock';
import { readingProgress } from '../progress';
import { SearchedFiles } from '../where/searchedFiles';
import { whereOption } from '../where/whereOption';
import { summaryOf } from '../../answers/questions/summary';
import { summaryJson, summaryText } from './summaryText';
import { ClientReport } from '../client/clientReport';
import { loneListingsText, noteLoneListings } from '../client/loneListings';
import { namesAhead } from '../listings';
import {
  clusterLogs,
  clusterOperands,
  clusterOptions,
  validateReading,
} from '../record/readCluster';
import { periodOptions } from '../where/periodOptions';

export const summary: Command = {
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
  isGate: (words) => words.values['exit-code'] === true,
  validate: validateReading,
  async run(words, io) {
    const complaints = new InputProblems(io);
    const files = await clusterLogs(words, io, complaints, { hasClients: true });
    const named = await namesAhead(files, words, io, complaints);
    const where = await SearchedFiles.of(words, named, io);
    const logs = (where ?? named).files;
    const progress = await readingProgress(io, logs);
    const client = new ClientReport();
    const counted = await summaryOf(logs, complaints, ({ name }, batch) => {
      progress(batch);
      if (batch.client !== undefined) client.add(name, batch);
    });
    const isJson = stringValue(words, 'format') === 'json';
    const isLocal = words.values.local === true;
    const { loneListings } = complaints;
    const text =
      loneListings.length > 0
        ? [loneListingsText(loneListings, client, io, isLocal)]
        : summaryText(counted, client, io, isLocal);
    await writeAll(io, isJson ? summaryJson(counted, client) : text);
    where?.end();
    complaints.reportIrregularities();
    complaints.end(true);
    if (isJson) noteLoneListings(complaints, io);
    const code = complaints.exitCode;
    if (words.values['exit-code'] !== true) return code;
    return matchExitCode(where?.hasFound ?? complaints.events > 0, code < exitCodes.failed);
  },
};
