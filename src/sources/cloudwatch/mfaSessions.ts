import * as l10n from '@vscode/l10n';
import type { AwsCredentialIdentityProvider } from '@smithy/types';
import { getOrAdd } from '../../log/maps';
import { printable } from '../../log/text/printable';
import type { AwsConnection } from '../connections/connection';
import { HumanError } from '../humanError';
import { credentialChain } from './calls/credentialChain';
import { profileInUse, profileKey } from './profiles';

/**
 * Prompts for an MFA code.
 * @param device serial number or ARN, from the profile
 * @returns undefined if none is entered
 */
export type AskForMfaCode = (profile: string, device: string) => Promise<string | undefined>;

/** Parses a six-digit code, ignoring whitespace. */
export function mfaCode(typed: string): string | undefined {
  return /^\d{6}$/.exec(typed.replace(/\s/g, ''))?.[0];
}

/**
 * Sessions of profiles that assume a role with MFA. A code works only once, so all clients of a
 * profile share one session across regions. The SDK caches it in memory until shortly before it
 * expires. An edited profile gets a new session.
 */
export class MfaSessions {
  private readonly sessions = new Map<string, Promise<AwsCredentialIdentityProvider>>();
  /** Number of ended sessions, by profile. */
  private readonly ended = new Map<string | undefined, number>();

  constructor(private readonly ask: AskForMfaCode) {}

  /**
   * Returns credentials if the profile requires MFA. Otherwise each client runs the SDK's default
   * chain.
   * @param requestHandler used to reach the credential services
   */
  async credentials(
    { profile }: AwsConnection,
    requestHandler: object,
  ): Promise<AwsCredentialIdentityProvider | undefined> {
    const { name, found } = await profileInUse(profile);
    if (found?.asksForMfa !== true) return undefined;
    return getOrAdd(this.sessions, await profileKey(name), () =>
      credentialChain(profile, requestHandler, (device) => this.code(name, device)),
    );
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
    const key = await profileKey((await profileInUse(profile)).name);
    if (generation !== this.generation(connection)) return;
    this.ended.set(profile, generation + 1);
    this.sessions.delete(key);
  }

  private async code(profile: string, device: string): Promise<string> {
    const code = await this.ask(profile, device);
    if (code !== undefined) return code;
    throw new HumanError(
      l10n.t(
        'Profile "{0}" asks for an MFA code, and none was entered. Try again and enter the code of {1}.',
        printable(profile),
        printable(device),
      ),
      'retry',
    );
  }
}
