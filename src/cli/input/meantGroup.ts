/** Finds the command that was meant by an address of the AWS console, an HSM's id or a pattern of streams. */
import * as l10n from '@vscode/l10n';
import { appendTerms } from '../../log/search/searchEdits';
import { quoted } from '../../log/text/printable';
import { HumanError } from '../../sources/humanError';
import { defaultLogGroupPrefix } from '../../sources/model/connection';
import { collectPages, findInPages } from '../../sources/model/listPage';
import type { LogSource } from '../../sources/model/logSource';
import {
  type CliCommand,
  type CommandArgs,
  stringValue,
  stringValues,
  exitCodes,
} from '../command';
import { type Io, printNote } from '../io';
import { type CommandLine, usageError } from '../parsing/commandLine';
import { withSuggestion } from '../terminal/suggestion';
import { connectionOptions, connectToCloudWatch } from '../connection/connectionOptions';
import { parseConsoleAddress } from '../connection/consoleAddress';
import { parseGroupOperand } from '../connection/groupOperands';
import { isGroupOperand } from './operands';

const hsmId = /^hsm-[a-z\d]{11,16}$/;
/** No stream has a `*` in its name, and no HSM the signs of a list or a regular expression. */
const streamPattern = /\*|^\^?hsm-.*[?,|[({]|^\^hsm-/;

/** Turns such a command line into a mistake that shows the command, and returns any other as it is. */
export async function refuseMistakenGroup(line: CommandLine, io: Io): Promise<CommandLine> {
  const typed = line.kind === 'run' ? line : line.kind === 'mistake' ? line.typed : undefined;
  if (typed === undefined) return line;
  const advice = await suggestGroupCommand(typed.command, typed.args, io);
  if (advice === undefined) return line;
  // These commands exit with 1 for a log group or a stream that does not exist.
  const isUnreadLog =
    line.kind === 'run' &&
    typed.command.operands?.startsWith('GROUP') === true &&
    typed.args.values['exit-code'] !== true;
  return {
    ...usageError(typed.command, advice),
    ...(isUnreadLog && { exitCode: exitCodes.found }),
  };
}

/** Returns a message that ends with the command to run, or undefined if the arguments can be taken as they are. */
async function suggestGroupCommand(
  command: CliCommand,
  args: CommandArgs,
  io: Io,
): Promise<string | undefined> {
  if (command.operands?.includes('GROUP') !== true) return undefined;
  const takesFiles = command.operands.startsWith('FILE…');
  const mayBeFile = (word: string): boolean =>
    takesFiles && (io.identify === undefined || io.identify(word) !== undefined);
  const names = args.operands.filter((word) => !mayBeFile(word));
  const address = names.find((word) => parseConsoleAddress(word) !== undefined);
  if (address !== undefined) return suggestForAddress(command, args, address);
  const [hsm = ''] = names;
  if (hsmId.test(hsm) && args.operands.length === 1) return suggestForHsm(command, args, hsm, io);
  const group = args.operands.find((word) => !takesFiles || isGroupOperand(word, args, io));
  return group === undefined ? undefined : suggestForPattern(command, args, group);
}

function suggestForAddress(command: CliCommand, args: CommandArgs, address: string): string {
  const { region, logGroup, stream } = parseConsoleAddress(address) ?? {};
  const values = { ...(region !== undefined && { region }), ...args.values };
  if (logGroup !== undefined) {
    const sentence = l10n.t('this is an address of the AWS console. To read its log, run:');
    return suggestReading(sentence, command, { ...args, values }, address, logGroup, stream);
  }
  const sentence = l10n.t('this address of the AWS console names no log group. To list them, run:');
  return withSuggestion(sentence, 'clusters', connectionArgs({ operands: [], values }));
}

async function suggestForHsm(
  command: CliCommand,
  args: CommandArgs,
  hsm: string,
  io: Io,
): Promise<string | undefined> {
  const takesFiles = command.operands?.startsWith('FILE…') === true;
  const fact = takesFiles
    ? l10n.t('there is no file {0}, and that is the id of an HSM, not of a cluster.', hsm)
    : l10n.t('{0} is the id of an HSM, not of a cluster.', hsm);
  const lookUp = l10n.t('Name its cluster, and add --stream {0}.', hsm);
  try {
    const source = await connectToCloudWatch(args, io, undefined, { retriesLists: false });
    // A log group may have any name.
    if (!takesFiles && (await source.settings?.(parseGroupOperand(hsm)))) return undefined;
    const logGroup = await findGroupOfStream(source, hsm);
    const sentence = `${fact} ${l10n.t('To read its log, run:')}`;
    if (logGroup !== undefined) return suggestReading(sentence, command, args, hsm, logGroup, hsm);
    const none = l10n.t('No cluster in this account and region has its log.');
    return `${fact} ${none} ${l10n.t('Check --profile and --region.')}`;
  } catch (error) {
    if (!(error instanceof HumanError)) throw error;
    if (takesFiles) {
      const sentence = `${fact} ${lookUp} ${l10n.t('To list the clusters, run:')}`;
      return withSuggestion(sentence, 'clusters', connectionArgs({ ...args, operands: [] }));
    }
    // The command itself shows whether there is such a log group.
    printNote(io, `${l10n.t('{0} looks like the id of an HSM.', hsm)} ${lookUp}`);
    return undefined;
  }
}

async function findGroupOfStream(source: LogSource, name: string): Promise<string | undefined> {
  for (const cluster of await collectPages(source.clusters())) {
    const streams = source.streams(cluster, undefined, name);
    if (await findInPages(streams, (stream) => stream.name === name)) return cluster.logGroup;
  }
  return undefined;
}

/** Suggests the command with a log group, and perhaps a stream, in place of one operand. */
function suggestReading(
  sentence: string,
  { name, options }: CliCommand,
  args: CommandArgs,
  operand: string,
  logGroup: string,
  stream: string | undefined,
): string {
  const id = logGroup.slice(defaultLogGroupPrefix.length);
  const group = parseGroupOperand(id).logGroup === logGroup ? id : logGroup;
  const operands = args.operands.map((word) => (word === operand ? group : word));
  // Only the commands that print events make sense for one HSM of a cluster.
  const takesStream = options.stream !== undefined && options.limit !== undefined;
  const values = takesStream && stream !== undefined ? { stream, ...args.values } : args.values;
  return withSuggestion(sentence, name, { operands, values });
}

function suggestForPattern(
  command: CliCommand,
  args: CommandArgs,
  group: string,
): string | undefined {
  const streams = stringValues(args, 'stream');
  const pattern = streams.find((name) => streamPattern.test(name));
  if (pattern === undefined) return undefined;
  const fact = l10n.t('--stream takes the whole name of a stream, not {0}.', quoted(pattern));
  const term = `hsm:${streams.join(',').replace(/\.[*+]|\?/g, '*')}`;
  const isOfHsms = parseGroupOperand(group).name.startsWith('cluster-');
  if (command.options.where === undefined || !isOfHsms || /[^\w*,:-]/.test(term)) {
    const sentence = `${fact} ${l10n.t('To list the names, run:')}`;
    return withSuggestion(sentence, 'streams', connectionArgs({ ...args, operands: [group] }));
  }
  const where = appendTerms(stringValue(args, 'where') ?? '', term);
  const values = { ...args.values, stream: undefined, where };
  return withSuggestion(`${fact} ${l10n.t('For a pattern, run:')}`, command.name, {
    ...args,
    values,
  });
}

function connectionArgs({ operands, values }: CommandArgs): CommandArgs {
  const kept = Object.entries(values).filter(([name]) => name in connectionOptions);
  return { operands, values: Object.fromEntries(kept) };
}
