import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { AwsCredentialIdentity } from '@smithy/types';
import * as l10n from '@vscode/l10n';
import { printable } from '../../../log/text/printable';
import { HumanError } from '../../humanError';
import type { Profile } from './configuration';

/** Where a credential process may read a code: on our terminal, from our piped input, or nowhere. */
export type ProcessInput = 'terminal' | 'pipe' | 'none';

/** Long enough to sign in with a browser. */
const timeoutMs = 5 * 60_000;
const maxOutput = 1 << 20;

/**
 * Runs a profile's `credential_process` once, and again when its credentials expire. The SDK's
 * provider gives it an input that never ends, so one that asks for a code would hang.
 */
export function fromProcess(profile: Profile, input: ProcessInput) {
  let last: AwsCredentialIdentity | undefined;
  let running: Promise<AwsCredentialIdentity> | undefined;
  return async (): Promise<AwsCredentialIdentity> => {
    if (last && (last.expiration?.getTime() ?? Infinity) > Date.now() + 30_000) return last;
    running ??= run(profile, input).finally(() => (running = undefined));
    return (last = await running);
  };
}

async function run({ name, place, values }: Profile, input: ProcessInput) {
  // The SDK uses a shell and the AWS CLI does not, so the & of a URL may lack quotes.
  const command = (values.credential_process ?? '').replace(/"[^"]*"|'[^']*'|\b&\b/g, (part) =>
    part === '&' ? '"&"' : part,
  );
  const isTerminal = input === 'terminal';
  const child = spawn(command, {
    shell: true,
    stdio: [input === 'none' ? 'ignore' : 'inherit', 'pipe', isTerminal ? 'inherit' : 'pipe'],
    ...(!isTerminal && { signal: AbortSignal.timeout(timeoutMs) }),
  });
  let [output, errors] = ['', ''];
  child.stdout?.on('data', (part) => (output = `${output}${part}`.slice(-maxOutput)));
  child.stderr?.on('data', (part) => (errors = `${errors}${part}`.slice(-maxOutput)));
  // After a timeout, its own children may hold the pipes open.
  await once(child, 'close').catch(() => child.stdio.map((pipe) => pipe?.destroy()));
  const credentials = child.exitCode === 0 ? credentialsIn(output) : undefined;
  if (credentials) return credentials;
  const advice = l10n.t(
    'The credential process of profile "{0}" returned no credentials. Run it in a terminal to see why or to enter a code, then try again. The profile is in {1}.',
    name,
    place,
  );
  const said = errors.trim().split('\n').at(-1);
  const message = said ? l10n.t('{0} The process said: {1}', advice, said) : advice;
  const summary = { cause: l10n.t('Credential process failed') };
  throw new HumanError(printable(message, 1000), 'retry', { nature: 'signIn', summary });
}

/** Source: AWS SDKs and Tools Reference Guide, "Process credential provider". */
function credentialsIn(output: string): AwsCredentialIdentity | undefined {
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
