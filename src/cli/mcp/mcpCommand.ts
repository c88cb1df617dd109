import * as l10n from '@vscode/l10n';
import { rulesOption } from '../options/rulesOption';
import { explainMissingChunk } from '../process/missingChunk';
import { printHumanError } from '../connection/connectionOptions';
import { type CliCommand, exitCodes } from '../command';
import { clusterOptions, validateReading } from '../input/readCluster';
import { periodOptions } from '../input/periodOptions';

export const mcpCommand: CliCommand = {
  name: 'mcp',
  operands: 'FILE…|GROUP…',
  options: { rules: rulesOption, ...periodOptions, ...clusterOptions },
  hasNoDocument: true,
  example: '--sample',
  summary: () => l10n.t('answer an AI assistant’s questions about the logs'),
  about: () =>
    l10n.t(
      'Serves the Model Context Protocol on standard input and output. An assistant starts this command, and can then read findings, events, counts, users and keys from the given logs, and nothing else. The answers are sent to the assistant’s provider. --since and --until limit the answers. Earlier events still show what is routine and who was logged in.',
    ),
  exits: () => [
    l10n.t('the assistant closed the input'),
    l10n.t('not used'),
    l10n.t('the arguments are invalid'),
  ],
  validate: (args) =>
    args.operands.includes('-')
      ? l10n.t('standard input carries the questions, so save the log to a file first')
      : validateReading(args),
  async run(args, io) {
    const stopping = new AbortController();
    io.onInterrupt(() => stopping.abort());
    try {
      const { serveMcp } = await import(/* webpackChunkName: "mcp" */ './server.js').catch(
        explainMissingChunk,
      );
      await serveMcp(args, io, stopping);
      return exitCodes.done;
    } catch (error) {
      printHumanError(io, error);
      return exitCodes.failed;
    }
  },
};
