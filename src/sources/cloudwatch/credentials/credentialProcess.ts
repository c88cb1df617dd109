import { spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import type { AwsCredentialIdentity } from '@smithy/types';
import * as l10n from '@vscode/l10n';
import { printable } from '../../../log/text/printable';
import { minuteMs } from '../../../log/time/units';
import { configError } from './configFile';
import type { MergedProfile } from './configuration';
import { SignInNeeded } from './environmentFallback';
import { hasOpenQuote, parsePosixCommand, parseWindowsCommand } from './shellWords';

/** Where a credential process may read a code: on our terminal, from our piped input, or nowhere. */
export type ProcessInput = 'terminal' | 'pipe' | 'none';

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
    running ??= run(profile, input).finally(() => (running = undefined));
    return (last = await running);
  };
}

async function startProcess({ name, location, values }: MergedProfile, options: SpawnOptions) {
  const line = values.credential_process ?? '';
  const isWindows = process.platform === 'win32';
  if (!isWindows && hasOpenQuote(line))
    throw configError(location, l10n.t('credential_process has an unclosed quote. Close it.'));
  const command = isWindows ? parseWindowsCommand(line) : parsePosixCommand(line);
  const [program = '', ...args] = command.words;
  const startShell = () => spawn(command.shellLine, { ...options, shell: true });
  try {
    const child = command.needsShell ? startShell() : spawn(program, args, options);
    await once(child, 'spawn');
    return child;
  } catch {
    // Only cmd.exe finds `tool.cmd` by the name `tool`.
    if (isWindows) return startShell();
    const sentence =
      'The credential process of profile "{0}" could not be started. Check that "{1}" is installed and executable.';
    throw configError(location, l10n.t(sentence, name, program));
  }
}

async function run(profile: MergedProfile, input: ProcessInput) {
  const isTerminal = input === 'terminal';
  const child = await startProcess(profile, {
    stdio: [input === 'none' ? 'ignore' : 'inherit', 'pipe', isTerminal ? 'inherit' : 'pipe'],
    ...(!isTerminal && { signal: AbortSignal.timeout(timeoutMs) }),
  });
  let [output, errors] = ['', ''];
  child.stdout?.on('data', (part) => (output = `${output}${part}`.slice(-maxOutput)));
  child.stderr?.on('data', (part) => (errors = `${errors}${part}`.slice(-maxOutput)));
  // After a timeout, its own children may hold the pipes open.
  await once(child, 'close').catch(() => child.stdio.map((pipe) => pipe?.destroy()));
  const credentials = child.exitCode === 0 ? parseCredentials(output) : undefined;
  if (credentials) return credentials;
  const advice = l10n.t(
    'The credential process of profile "{0}" returned no credentials. Run it in a terminal to see why or to enter a code, then try again. The profile is in {1}.',
    profile.name,
    profile.location,
  );
  const lastError = errors.trim().split('\n').at(-1);
  const message = lastError ? l10n.t('{0} The process said: {1}', advice, lastError) : advice;
  const summary = { cause: l10n.t('Credential process failed') };
  throw new SignInNeeded(printable(message, 1000), 'retry', { nature: 'signIn', summary });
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
