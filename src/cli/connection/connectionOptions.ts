import * as l10n from '@vscode/l10n';
import { parseAmount } from '../../cluster/findings/rules/values';
import { printable, quoted } from '../../log/text/printable';
import {
  buildClientSettings,
  type SocketPool,
} from '../../sources/cloudwatch/calls/clientSettings';
import { RequestLog } from '../../sources/cloudwatch/calls/requestLog';
import { CloudWatchSource } from '../../sources/cloudwatch/cloudWatchSource';
import type { ProcessInput } from '../../sources/cloudwatch/credentials/credentialProcess';
import { SignInNeeded } from '../../sources/cloudwatch/credentials/environmentFallback';
import { explainMissingProfile } from '../../sources/cloudwatch/errors/credentialsAdvice';
import {
  loadSignIn,
  parseMfaCode,
  MfaSessions,
} from '../../sources/cloudwatch/credentials/mfaSessions';
import { findDefaultRegion, findProfileInUse } from '../../sources/cloudwatch/credentials/profiles';
import {
  environmentProxy,
  hasProxy,
  proxyChoice,
} from '../../sources/cloudwatch/calls/proxyChoice';
import { isEndpoint, isRegion } from '../../sources/connections/connectionCheck';
import type { AwsConnection } from '../../sources/model/connection';
import { HumanError } from '../../sources/humanError';
import { type LogSource, listAllStreams } from '../../sources/model/logSource';
import { type Cluster, clusterFromLogGroup, type StreamName } from '../../sources/model/logGroup';
import { explainNameTag, findWhyUnlogged } from '../../sources/noLogs/unloggedCluster';
import { type CommandArgs, type CliOption, stringValue, stringValues } from '../command';
import { printNote, type Io } from '../io';
import { explainMissingChunk } from '../process/missingChunk';
import { compareWithAwsCli, describeIgnoredKeys } from './awsCliOrder';
import { arnsAmong } from './groupOperands';
import { getOrAdd } from '../../log/collections/maps';

export const connectionOptions: Readonly<Record<string, CliOption>> = {
  profile: {
    value: 'NAME',
    about: () =>
      l10n.t(
        'the AWS profile (default: AWS_PROFILE, else keys in the environment, else “default”)',
      ),
  },
  region: {
    value: 'REGION',
    about: () =>
      l10n.t(
        'the region (default: that of an ARN, --profile, AWS_REGION, AWS_DEFAULT_REGION or the profile in use)',
      ),
    validate: (region) =>
      isRegion(region)
        ? undefined
        : l10n.t('{0} does not look like a region. Write it as in eu-central-1.', quoted(region)),
  },
  endpoint: {
    value: 'URL',
    about: () => l10n.t('a custom endpoint URL'),
    validate: (url) =>
      isEndpoint(url)
        ? undefined
        : l10n.t(
            '{0} is not an address that begins with http:// or https:// and has no user name in it.',
            quoted(url),
          ),
  },
  'linked-accounts': {
    about: () => l10n.t('include clusters in accounts that this account monitors'),
  },
  debug: { about: () => l10n.t('list each request to AWS on standard error') },
};

export const cacheOption: CliOption = {
  value: 'DIR',
  about: () => l10n.t('keep the events of a log group in this folder, and fetch only new ones'),
};

export const refetchOption: CliOption = {
  value: 'DURATION',
  about: () => l10n.t('how far back to fetch cached events again (default: 14d)'),
  validate: (text) =>
    parseAmount(text) >= 0 ? undefined : l10n.t('needs a duration such as 1h or 3d'),
};

/**
 * @param args whose operands are log groups, and have passed `validateGroups`
 * @throws HumanError if the options give no usable region
 */
export async function resolveConnection(args: CommandArgs): Promise<AwsConnection> {
  const profile = stringValue(args, 'profile');
  const endpoint = stringValue(args, 'endpoint');
  const given = {
    name: profile ?? 'default',
    byOptions: true,
    ...(profile !== undefined && { profile }),
    ...(endpoint !== undefined && { endpoint }),
    ...(args.values['linked-accounts'] === true && { linkedAccounts: true as const }),
  } as const;
  await loadSignIn().catch(explainMissingChunk);
  const inUse = await findProfileInUse(profile);
  const region = stringValue(args, 'region') ?? (await impliedRegion(args.operands, profile));
  if (region === undefined) {
    // A misspelt profile has no region either, so report the real cause.
    if (inUse.named && inUse.found === undefined) {
      throw new HumanError(explainMissingProfile({ ...given, region: '' }, inUse.name).message);
    }
    throw new HumanError(
      l10n.t('No region is named. Add --region, such as --region eu-central-1, or set AWS_REGION.'),
    );
  }
  if (!isRegion(region)) {
    throw new HumanError(
      l10n.t(
        'The region that AWS_REGION, AWS_DEFAULT_REGION or the profile names does not look like one: {0}. Correct it, or add --region.',
        quoted(region),
      ),
    );
  }
  return { ...given, region };
}

/** @throws HumanError if an ARN and a name mean different regions */
async function impliedRegion(
  groups: readonly string[],
  profile: string | undefined,
): Promise<string | undefined> {
  const arns = arnsAmong(groups);
  const named = arns[0]?.region;
  if (named !== undefined && arns.length === groups.length) return named;
  const usual = await findDefaultRegion(profile);
  if (named === undefined || usual === undefined || usual === named) return named ?? usual;
  throw new HumanError(
    l10n.t(
      'An ARN names region {0}, but log groups without one are in {1}. Add --region {0} if they are all there.',
      named,
      printable(usual),
    ),
  );
}

/** The connection notes printed in each run. A run connects once for each log group, and would repeat them. */
const printedNotes = new WeakMap<object, Set<string>>();

function printOnce(io: Pick<Io, 'complain'>, message: string): void {
  const messages = getOrAdd(printedNotes, io, () => new Set<string>());
  if (!messages.has(message)) printNote(io, message);
  messages.add(message);
}

/** One for each run, because a server connects again for every reading. */
const socketPools = new WeakMap<object, SocketPool>();

/**
 * Connects to CloudWatch. Prompts on the terminal if the profile needs an MFA code.
 * @param signal cancels the prompt
 * @throws HumanError if the options are unusable
 */
export async function connectToCloudWatch(
  args: CommandArgs,
  io: Pick<Io, 'ask' | 'complain' | 'rates'>,
  signal?: AbortSignal,
  { retriesLists = true } = {},
): Promise<LogSource> {
  const connection = await resolveConnection(args);
  const arns = arnsAmong(args.operands);
  const { signIn, found } = await findProfileInUse(connection.profile);
  const isRegionGiven = arns.length > 0 || args.values.region !== undefined;
  const difference = await compareWithAwsCli(connection, isRegionGiven);
  if (difference !== undefined) printOnce(io, difference);
  const settings = environmentProxy();
  const proxy = () => (hasProxy(settings) ? proxyChoice(() => settings) : undefined);
  const requestLog = args.values.debug === true ? requestLogOf(io) : undefined;
  const sockets = getOrAdd(socketPools, io, (): SocketPool => new Map());
  const options = { mfa: sessionsOf(io, signal), proxy, requestLog, sockets };
  if (io.ask && signIn === 'process' && !found?.asksForMfa) {
    // Later, the progress line would erase the process's prompt.
    const { credentials } = await buildClientSettings(connection, options);
    await credentials().catch((error: unknown) => {
      // The first call reports an interruption, and explains the SDK's errors.
      if (error instanceof HumanError && !signal?.aborted) throw error;
    });
  }
  const source: LogSource = new CloudWatchSource(connection, {
    arns,
    explainUnlogged: (logGroup) => explainUnlogged(source, clusterFromLogGroup(logGroup)),
    onSharedName: (name, account, others) => {
      const sentence =
        'Reading {0} in account {1}. For another account’s log group of that name, use its ARN: {2}';
      printOnce(io, l10n.t(sentence, name, account, printable(others.join(' '), Infinity)));
    },
    onListRetry: retriesLists ? retryReporter(io) : undefined,
    remembersSettings: true,
    ...(io.rates && { rates: io.rates }),
    ...options,
  });
  return source;
}

/** An error message waits no longer for CloudHSM, which a private network may not reach. */
const unloggedTimeoutMs = 5000;

async function explainUnlogged(source: LogSource, cluster: Cluster): Promise<string | undefined> {
  const signal = AbortSignal.timeout(unloggedTimeoutMs);
  const mayBeId = cluster.name.startsWith('cluster-');
  const reason = mayBeId ? await findWhyUnlogged(source, cluster, signal) : undefined;
  return reason ?? explainNameTag(source, cluster, signal);
}

/** One for each run, so that it names the credentials once. */
const requestLogs = new WeakMap<object, RequestLog>();

function requestLogOf(io: Pick<Io, 'complain'>): RequestLog {
  return getOrAdd(requestLogs, io, () => new RequestLog((line) => printNote(io, `debug: ${line}`)));
}

/** One sign-in serves all groups of a run. The signal is that of the latest group. */
const signIns = new WeakMap<object, { sessions?: MfaSessions; signal?: AbortSignal | undefined }>();

function sessionsOf(io: Pick<Io, 'ask' | 'complain'>, signal: AbortSignal | undefined) {
  const run = { ...signIns.get(io), signal };
  signIns.set(io, run);
  return (run.sessions ??= new MfaSessions(
    (name, device) => askForMfaCode(io, name, device, signIns.get(io)?.signal),
    {
      warn: (message) => printNote(io, message),
      onKeysIgnored: (profile, region) => printOnce(io, describeIgnoredKeys(profile, region)),
    },
    processInput(io),
  ));
}

/** Call it at each request to a server, so that a sign-in that has failed is tried again. */
export function allowSignIn(io: Pick<Io, 'ask' | 'complain'>): void {
  signIns.get(io)?.sessions?.allowPrompts();
}

/** A credential process must not swallow a piped log or an assistant's messages. */
function processInput({ ask }: Pick<Io, 'ask'>): ProcessInput {
  if (ask !== undefined) return 'terminal';
  return process.argv.some((word) => /^mcp$|(^|=)(-|\/dev\/stdin)$/.test(word)) ? 'none' : 'pipe';
}

/** Attempts at entering a well-formed MFA code. */
const maxMistakes = 3;

/** @throws HumanError if there is no terminal */
async function askForMfaCode(
  { ask, complain: say }: Pick<Io, 'ask' | 'complain'>,
  profile: string,
  device: string,
  signal: AbortSignal | undefined,
): Promise<string | undefined> {
  if (ask === undefined) {
    throw new SignInNeeded(
      l10n.t(
        'Profile "{0}" asks for an MFA code, and there is no terminal to ask for it. Run this in a terminal, or put a session into the environment first, as “aws configure export-credentials” does, and use neither --profile nor AWS_PROFILE.',
        printable(profile),
      ),
    );
  }
  for (let left = maxMistakes; left > 0; left--) {
    const question = l10n.t(
      'MFA code of {0} for profile {1}:',
      printable(device),
      printable(profile),
    );
    const typed = await ask(`${question} `, signal);
    if (typed === undefined || typed.trim() === '') return undefined;
    const code = parseMfaCode(typed);
    if (code !== undefined) return code;
    say(`${l10n.t('A code has six digits. Press Enter to cancel.')}\n`);
  }
  return undefined;
}

/** Prints a `HumanError`. Anything else is a bug and is rethrown. */
export function printHumanError(io: Pick<Io, 'complain'>, error: unknown): void {
  if (!(error instanceof HumanError)) throw error;
  printNote(io, error.message);
  if (error.remedy !== 'showLog') return;
  // The editor would log the cause; the command line has no log.
  const [reason = ''] = String(error.cause).split('\n');
  io.complain(`${printable(reason, 2048)}\n`);
}

/** The distinct `--stream` values; undefined if there are none. */
export function namedStreams(args: CommandArgs): readonly string[] | undefined {
  const names = stringValues(args, 'stream');
  return names.length === 0 ? undefined : [...new Set(names)];
}

/** The `--stream` values, or else all streams. */
export async function listRequestedStreams(
  args: CommandArgs,
  source: LogSource,
  cluster: Cluster,
  signal: AbortSignal,
): Promise<readonly StreamName[]> {
  const named = namedStreams(args);
  if (named !== undefined) return named.map((name) => ({ cluster, name }));
  return listAllStreams(source, cluster, signal);
}

/** Prints each distinct error that is being retried, since an outage can last a minute or more. */
export function retryReporter(io: Pick<Io, 'complain'>): (trouble: HumanError) => void {
  const printed = new Set<string>();
  return ({ message }) => {
    if (printed.has(message)) return;
    printed.add(message);
    printNote(io, l10n.t('Still trying: {0}', message));
  };
}
