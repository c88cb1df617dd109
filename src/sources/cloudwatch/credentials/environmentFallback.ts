import type { AwsCredentialIdentityProvider as Provider } from '@smithy/types';
import * as l10n from '@vscode/l10n';
import type { AwsConnection } from '../../model/connection';
import { HumanError } from '../../humanError';
import { classifyAwsError, awsErrorOf } from '../errors/awsErrorKind';
import { hasKeys } from './profiles';

/** A profile lacks a code or a sign-in that we cannot ask for. */
export class SignInNeeded extends HumanError {}

export function needsSignIn(error: unknown): boolean {
  const cause = awsErrorOf(error);
  const kind = classifyAwsError(cause, { region: '' });
  // These renew a sign-in that has run out.
  const { operation } = cause.signInCall ?? {};
  if (operation === 'CreateToken' || operation === 'CreateOAuth2Token') return true;
  return error instanceof SignInNeeded || kind === 'signedOut' || kind === 'mfaNeeded';
}

export interface SignInListener {
  /** Called once for each distinct warning. */
  readonly warn: (message: string) => void;
  /** Called when `AWS_PROFILE` is used although the environment has temporary keys. */
  readonly onKeysIgnored?: (profile: string, region: string) => void;
}

/** granted's `assume` exports temporary keys and `AWS_PROFILE`, and keeps the sign-in to itself. */
export function hasExportedSession({ profile }: AwsConnection): boolean {
  const { AWS_PROFILE, AWS_SESSION_TOKEN } = process.env;
  return profile === undefined && hasKeys() && Boolean(AWS_PROFILE && AWS_SESSION_TOKEN);
}

/**
 * Uses an exported session if `AWS_PROFILE` needs a sign-in at the start. Once the profile has
 * worked, it never does: the keys may be those of another account.
 */
export class EnvironmentFallback {
  private choice: 'profile' | 'keys' | undefined;

  constructor(private readonly listener: SignInListener) {}

  wrap(own: Provider, keys: Provider, profile: string, region: string): Provider {
    const either: Provider = async (caller) => {
      if (this.choice === 'keys') return keys();
      try {
        const credentials = await own(caller);
        this.choice = 'profile';
        return credentials;
      } catch (error) {
        if (this.choice === 'profile' || !needsSignIn(error)) throw error;
        this.choice = 'keys';
        const sentence =
          'Using the temporary keys in the environment, because profile "{0}" needs a sign-in or a code.';
        this.listener.warn(l10n.t(sentence, profile));
        return await keys();
      } finally {
        if (this.choice !== 'keys') this.listener.onKeysIgnored?.(profile, region);
      }
    };
    // The SDK marks its providers that renew themselves.
    return Object.assign(either, own);
  }

  /** Call it when AWS rejects the credentials. Only the profile can provide new ones. */
  dropKeys(): void {
    this.choice &&= 'profile';
  }
}
