import * as l10n from '@vscode/l10n';
import type { AwsCredentialIdentityProvider as Provider } from '@smithy/types';
import { printable } from '../../../log/text/printable';
import type { AwsConnection } from '../../model/connection';
import { HumanError } from '../../humanError';
import type { RequestLog } from '../calls/requestLog';
import type { ProcessInput } from './credentialProcess';
import {
  EnvironmentFallback,
  hasExportedSession,
  type SignInListener,
} from './environmentFallback';
import type { SignInTransport } from './profileCredentials';
import { findProfileInUse, type ProfileInUse, profileKey } from './profiles';
import type { NotedFailure } from './signInFailures';

/**
 * Prompts for an MFA code.
 * @param device serial number or ARN, from the profile
 * @returns undefined if none is entered
 */
export type AskForMfaCode = (profile: string, device: string) => Promise<string | undefined>;

/** Parses a six-digit code, ignoring whitespace. */
export function parseMfaCode(typed: string): string | undefined {
  return /^\d{6}$/.exec(typed.replace(/\s/g, ''))?.[0];
}

/** Async, because webpack's `import()` throws at once if a chunk is missing. */
export async function loadSignIn() {
  return import(/* webpackChunkName: "aws-logs" */ './profileCredentials.js');
}

/**
 * Sessions of profiles that may ask for a code, for a role or in a credential process. A code works
 * only once, so all clients of a profile share one session across regions. It stays in memory until
 * shortly before it expires. An edited profile gets a new session.
 */
export class MfaSessions {
  /** By profile name. The key changes when the profile's settings do. */
  private readonly sessions = new Map<string, { key: string; provider: Provider }>();
  /** Number of ended sessions, by profile. */
  private readonly ended = new Map<string | undefined, number>();
  /** The profiles whose prompt was dismissed. The SDK would ask again every few minutes. */
  private readonly dismissed = new Set<string>();
  private readonly warned = new Set<string>();
  private readonly ssoFailures = new Map<string, NotedFailure>();
  private readonly fallback: EnvironmentFallback;

  constructor(
    private readonly ask?: AskForMfaCode,
    private readonly listener?: SignInListener,
    private readonly input: ProcessInput = 'none',
  ) {
    this.fallback = new EnvironmentFallback({ ...listener, warn: this.warn });
  }

  /** @param renewals when it changes, a credential process runs again, unless it leads to MFA */
  async credentials(
    connection: AwsConnection,
    transport: SignInTransport,
    renewals = 0,
    requestLog?: RequestLog,
  ) {
    const inUse = await findProfileInUse(connection.profile);
    const { createCredentialProvider, environmentKeys } = await loadSignIn();
    const fresh = await createCredentialProvider(connection, transport, {
      input: this.input,
      mfaCodeProvider: this.ask && ((device) => this.promptForCode(inUse.name, device)),
      warn: this.warn,
      ssoFailures: this.ssoFailures,
      requestLog,
    });
    const provider = await this.share(fresh, inUse, renewals);
    if (fresh === environmentKeys || !hasExportedSession(connection)) return provider;
    const exportedKeys: Provider = () => {
      requestLog?.credentials({ source: 'environment' });
      return environmentKeys();
    };
    return this.fallback.wrap(provider, exportedKeys, inUse.name, connection.region);
  }

  /** Call it when the user acts. Until then, a dismissed prompt does not return. */
  allowPrompts(): void {
    this.dismissed.clear();
  }

  /** Returns the profile's current session if it has one, and otherwise `provider`. */
  private async share(provider: Provider, { name, found, signIn }: ProfileInUse, renewals: number) {
    // Keys in the environment may have replaced the default profile.
    if (signIn !== found?.signIn || (!found?.asksForMfa && signIn !== 'process')) return provider;
    const key = `${await profileKey(name)} ${found?.asksForMfa ?? renewals}`;
    const known = this.sessions.get(name);
    if (known?.key === key) return known.provider;
    this.sessions.set(name, { key, provider });
    return provider;
  }

  /** Identifies the connection's current session. Increments when the session ends. */
  generation({ profile }: AwsConnection): number {
    return this.ended.get(profile) ?? 0;
  }

  /**
   * Ends a rejected session, so that the next call prompts for a code.
   * @param generation the rejected session's generation; does nothing if it was already replaced
   */
  async forget(connection: AwsConnection, generation: number): Promise<void> {
    const { profile } = connection;
    const { name } = await findProfileInUse(profile);
    if (generation !== this.generation(connection)) return;
    this.ended.set(profile, generation + 1);
    this.sessions.delete(name);
    if (profile === undefined) this.fallback.dropKeys();
  }

  private readonly warn = (message: string): void => {
    if (!this.warned.has(message)) this.listener?.warn(printable(message, 1000));
    this.warned.add(message);
  };

  private async promptForCode(profile: string, device: string): Promise<string> {
    const code = this.dismissed.has(profile) ? undefined : await this.ask?.(profile, device);
    if (code !== undefined) return code;
    this.dismissed.add(profile);
    throw new HumanError(
      l10n.t(
        'Profile "{0}" asks for an MFA code, and none was entered. Try again and enter the code of {1}.',
        printable(profile),
        printable(device),
      ),
      'retry',
      { summary: { cause: l10n.t('MFA code needed'), retryLabel: l10n.t('Enter the code…') } },
    );
  }
}
