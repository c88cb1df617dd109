import { spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import type { AwsCredentialIdentity } from '@smithy/types';
import * as l10n from '@vscode/l10n';
import { printable } from '../../../log/text/printable';
import { minuteMs } from '../../../log/time/units';
import { configError } from './configFile';
import type { MergedProfile } from './configuration';
import { SignInNeeded } from './environmentFallback';
import { hasOpenQuote, splitPosixWords, splitWindowsWords } from './shellWords';

/** Where a credential process may read a code: on our terminal, from our piped input, or nowhere. */
export type ProcessInput = 'terminal' | 'pipe' | 'none';

/** How a process that could be started ended. */
interface ProcessResult {
  readonly credentials: AwsCredentialIdentity | undefined;
  readonly lastError: string | undefined;
}

/** Long enough to sign in with a browser. */
const timeoutMs = 5 * minuteMs;
const maxOutput = 1 << 20;

/**
 * Runs a profile's `credential_process` once, and again when its credentials expire. The SDK's
 * provider gives it an input that never ends, so one that asks for a code would hang.
 */
export function fromProcess(profile: MergedProfile, input: ProcessInput) {
  let last: AwsCredentialIdentity | undefined;
  let running: Promise<AwsCredentialIdentity> | undefined;
  return async (): Promise<AwsCredentialIdentity> => {
    if (last && (last.expiration?.getTime() ?? Infinity) > Date.now() + 30_000) return last;
    running ??= requestCredentials(profile, input).finally(() => (running = undefined));
    return (last = await running);
  };
}

/** Runs the line as the AWS CLI does, without a shell. Source: botocore, `compat_shell_split`. */
async function requestCredentials(profile: MergedProfile, input: ProcessInput) {
  const line = profile.values.credential_process ?? '';
  const isWindows = process.platform === 'win32';
  if (!isWindows && hasOpenQuote(line))
    throw configError(
      profile.location,
      l10n.t('credential_process has an unclosed quote. Close it.'),
    );
  const words = isWindows ? splitWindowsWords(line) : splitPosixWords(line);
  const [program = ''] = words;
  // For the AWS CLI, Windows itself hands a batch file to cmd.exe. Node.js refuses to start one directly.
  const isBatchFile = isWindows && /\.(?:bat|cmd)$/i.test(program);
  const result = await run(isBatchFile ? line.replaceAll('\n', ' ') : words, input);
  if (!result?.credentials) throw explainFailure(profile, program, result);
  return result.credentials;
}

/**
 * @param command a line for a shell, or a program and its arguments
 * @returns undefined if the program cannot be started
 */
async function run(
  command: string | readonly string[],
  input: ProcessInput,
): Promise<ProcessResult | undefined> {
  const isTerminal = input === 'terminal';
  const [program = '', ...args] = [command].flat();
  const child = await startProcess(program, args, {
    shell: typeof command === 'string',
    stdio: [input === 'none' ? 'ignore' : 'inherit', 'pipe', isTerminal ? 'inherit' : 'pipe'],
    ...(!isTerminal && { signal: AbortSignal.timeout(timeoutMs) }),
  });
  if (child === undefined) return undefined;
  let [output, errors] = ['', ''];
  child.stdout?.on('data', (part) => (output = `${output}${part}`.slice(-maxOutput)));
  child.stderr?.on('data', (part) => (errors = `${errors}${part}`.slice(-maxOutput)));
  // After a timeout, its own children may hold the pipes open.
  await once(child, 'close').catch(() => child.stdio.map((pipe) => pipe?.destroy()));
  return {
    credentials: child.exitCode === 0 ? parseCredentials(output) : undefined,
    lastError: errors.trim().split('\n').at(-1),
  };
}

/** @returns undefined if the program cannot be started */
async function startProcess(program: string, args: readonly string[], options: SpawnOptions) {
  try {
    const child = spawn(program, args, options);
    await once(child, 'spawn');
    return child;
  } catch {
    return undefined;
  }
}

function explainFailure(
  { name, location }: MergedProfile,
  program: string,
  result: ProcessResult | undefined,
): Error {
  const shellForm = process.platform === 'win32' ? 'cmd /c "…"' : 'sh -c "…"';
  const hint = ` ${l10n.t('It runs without a shell: if it needs one, write the line as {0}.', shellForm)}`;
  if (result === undefined) {
    const sentence =
      'The credential process of profile "{0}" could not be started. Check that "{1}" is installed and executable.';
    return configError(location, l10n.t(sentence, name, program) + hint);
  }
  const advice =
    l10n.t(
      'The credential process of profile "{0}" returned no credentials. Run it in a terminal to see why or to enter a code, then try again. The profile is in {1}.',
      name,
      location,
    ) + hint;
  const { lastError } = result;
  const message = lastError ? l10n.t('{0} The process said: {1}', advice, lastError) : advice;
  const summary = { cause: l10n.t('Credential process failed') };
  return new SignInNeeded(printable(message, 1000), 'retry', { nature: 'signIn', summary });
}

/** Source: AWS SDKs and Tools Reference Guide, "Process credential provider". */
function parseCredentials(output: string): AwsCredentialIdentity | undefined {
  try {
    const answer = JSON.parse(output.trim()) as Readonly<Record<string, unknown>>;
    const { AccessKeyId: id, SecretAccessKey: secret, SessionToken, Expiration } = answer;
    if (answer.Version !== 1 || typeof id !== 'string' || typeof secret !== 'string')
      return undefined;
    const end = Date.parse(String(Expiration));
    return {
      accessKeyId: id,
      secretAccessKey: secret,
      ...(typeof SessionToken === 'string' && { sessionToken: SessionToken }),
      ...(end > 0 && { expiration: new Date(end) }),
    };
  } catch {
    return undefined; // the parser's message would quote secrets
  }
}
