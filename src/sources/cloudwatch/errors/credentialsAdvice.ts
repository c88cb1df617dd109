import * as l10n from '@vscode/l10n';
import { unprintable } from '../../../log/text/printable';
import { type AwsConnection, connectionLabel, formatSetting } from '../../model/connection';
import type { ErrorSummary, Remedy } from '../../humanError';
import type { AwsError } from './awsErrorKind';
import { summarizeAwsError } from './errorSummaries';
import type { ProfileInUse } from '../credentials/profiles';

/** An error message. On its own, it comes with the button to try again. */
export type ErrorAdvice = string | AdviceWithRemedy;

/** An error message and the button to offer with it. */
interface AdviceWithRemedy {
  readonly message: string;
  readonly remedy: Remedy;
  /** A command to run in a terminal. */
  readonly terminal?: string;
  readonly summary?: ErrorSummary;
}

export function explainMissingProfile(connection: AwsConnection, name: string): AdviceWithRemedy {
  return {
    message: l10n.t(
      'The AWS configuration files have no profile "{0}". Correct {1}, or add it with: aws configure --profile {2}',
      name,
      formatSetting(connection, 'profile'),
      quoteProfile(name),
    ),
    remedy: 'editConnection',
    summary: { cause: l10n.t('Profile not found') },
  };
}

export function explainMissingCredentials(
  error: AwsError,
  connection: AwsConnection,
  profile: ProfileInUse | undefined,
): ErrorAdvice {
  if (profile?.named && !profile.found) return explainMissingProfile(connection, profile.name);
  const named = profile === undefined ? '' : sourceProfileName(profile);
  switch (profile?.signIn) {
    case 'login':
      return explainSignedOut(error, connection, profile);
    case 'sso':
      return {
        message: l10n.t(
          'Profile "{0}" is missing IAM Identity Center settings. Complete it with: aws configure sso --profile {1}',
          named,
          quoteProfile(named),
        ),
        remedy: 'editConnection',
        terminal: `aws configure sso --profile ${quoteProfile(named)}`,
      };
    case 'webIdentity':
      return l10n.t(
        'The web identity provides no credentials. Check the file that AWS_WEB_IDENTITY_TOKEN_FILE or web_identity_token_file names, then try again.',
      );
    case 'container':
      return explainContainerFailure(error);
    case 'instance':
      return l10n.t(
        'The instance provides no credentials. Check that it has a role and that its metadata service is on, then try again.',
      );
    case 'process': // reports its own failures
    case 'keys':
    case 'environment':
    case undefined:
  }
  if (profile?.named) {
    return {
      message: l10n.t(
        'Profile "{0}" provides no credentials. Complete it with: aws configure --profile {1}',
        named,
        quoteProfile(named),
      ),
      remedy: 'editConnection',
      terminal: `aws configure --profile ${quoteProfile(named)}`,
    };
  }
  return {
    message:
      connection.byOptions === true
        ? l10n.t(
            'There are no AWS credentials. Name a profile with --profile, or sign in with the AWS CLI.',
          )
        : l10n.t(
            'There are no AWS credentials for connection "{0}". Name a profile in the connection, or sign in with the AWS CLI.',
            connectionLabel(connection),
          ),
    remedy: 'signIn',
    terminal: 'aws login',
  };
}

/** Quotes nothing of the error, because the endpoint's answer may repeat the token. */
function explainContainerFailure({ code, message }: AwsError): string {
  if (code !== undefined) {
    return l10n.t(
      'The token file of the container cannot be read ({0}). Check that the file that AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE names is mounted and readable, then try again.',
      code,
    );
  }
  if (/Invalid character in header|token contains invalid/.test(message)) {
    return l10n.t(
      'There is a line break or another invalid character in the authorization token of the container. Remove it, then try again.',
    );
  }
  if (message.includes('not of the required format')) {
    return l10n.t(
      'The credentials endpoint of the container answered with something other than credentials. Check the address in AWS_CONTAINER_CREDENTIALS_FULL_URI or AWS_CONTAINER_CREDENTIALS_RELATIVE_URI, then try again.',
    );
  }
  const status = Number(/responded with status: (\d+)/.exec(message)?.[1]);
  if (status === 429 || status >= 500) {
    const sentence =
      status === 429
        ? 'The credentials endpoint of the container gets too many requests (HTTP status {0}). Wait a minute, then try again.'
        : 'The credentials endpoint of the container failed (HTTP status {0}). Wait a minute, then try again.';
    return l10n.t(sentence, status);
  }
  const advice = l10n.t(
    'The container provides no credentials. Check that its task or pod has a role and can reach its credentials endpoint, then try again.',
  );
  return status === 401 || status === 403
    ? `${advice} ${l10n.t('The endpoint answered with HTTP status {0}, so check the authorization token too.', status)}`
    : advice;
}

export function explainSignedOut(
  error: AwsError,
  connection: AwsConnection,
  profile: ProfileInUse | undefined,
): ErrorAdvice {
  const own = connection.profile ?? (profile?.named ? profile.name : undefined);
  const named = profile?.found?.signInProfile ?? own;
  const way = profile?.signIn;
  const byLogin = way === 'login' || (way !== 'sso' && !/sso/i.test(error.message));
  const signIn = byLogin ? 'aws login' : 'aws sso login';
  const terminal = named === undefined ? signIn : `${signIn} --profile ${quoteProfile(named)}`;
  return {
    message: error.message.includes('CreateOAuth2Token')
      ? l10n.t(
          'The AWS sign-in could not be renewed: ask for the permission {0}. Until then, run: {1}',
          'signin:CreateOAuth2Token',
          terminal,
        )
      : named === undefined
        ? l10n.t('The AWS sign-in has expired. Run: {0}', terminal)
        : l10n.t('The AWS sign-in of profile "{0}" has expired. Run: {1}', named, terminal),
    remedy: 'signIn',
    terminal,
    summary: summarizeAwsError('signedOut'),
  };
}

export function explainExpiredCredentials(
  error: AwsError,
  connection: AwsConnection,
  profile: ProfileInUse | undefined,
): ErrorAdvice {
  switch (profile?.signIn) {
    case 'sso':
    case 'login':
      return explainSignedOut(error, connection, profile);
    case 'process':
      return l10n.t(
        'The credentials of profile "{0}" have expired. Renew what its credential process reads, then try again.',
        sourceProfileName(profile),
      );
    case 'webIdentity':
      return l10n.t(
        'The web identity has expired. Renew the file that AWS_WEB_IDENTITY_TOKEN_FILE or web_identity_token_file names, then try again.',
      );
    case 'environment':
      return {
        message: l10n.t(
          'The AWS credentials of the environment have expired. Put new ones into {0}, {1} and {2}, and start again.',
          'AWS_ACCESS_KEY_ID',
          'AWS_SECRET_ACCESS_KEY',
          'AWS_SESSION_TOKEN',
        ),
        remedy: 'retry',
        summary: {
          ...summarizeAwsError('expiredCredentials'),
          retryLabel: l10n.t('Renew them, restart VS Code'),
        },
      };
    case 'container':
    case 'instance':
    case 'keys':
    case undefined:
  }
  return profile?.named
    ? l10n.t(
        'The credentials of profile "{0}" have expired. Renew them, then try again.',
        sourceProfileName(profile),
      )
    : l10n.t('The AWS credentials in use have expired. Renew them, then try again.');
}

export function explainMalformedKey(profile: ProfileInUse | undefined): ErrorAdvice {
  return l10n.t(
    'The access key ID is malformed. Check that {0} holds only the ID, such as AKIAIOSFODNN7EXAMPLE, and no secret or other text.',
    nameCredential('AWS_ACCESS_KEY_ID', profile),
  );
}

export function explainInvalidCharacter(
  { message }: AwsError,
  profile: ProfileInUse | undefined,
): ErrorAdvice {
  const variable = message.includes('security-token') ? 'AWS_SESSION_TOKEN' : 'AWS_ACCESS_KEY_ID';
  return describeLineBreak(variable, profile);
}

export function explainWrongSignature(profile: ProfileInUse | undefined): ErrorAdvice {
  // The secret is never sent, so a line break in it only spoils the signature.
  if (profile?.signIn === 'environment' && /\s/.test(process.env.AWS_SECRET_ACCESS_KEY ?? ''))
    return describeLineBreak('AWS_SECRET_ACCESS_KEY', profile);
  return l10n.t(
    'AWS does not accept the signature: the secret key does not belong to the access key, or the clock of this computer is wrong. Check the clock, then renew the credentials.',
  );
}

function describeLineBreak(variable: string, profile: ProfileInUse | undefined): string {
  return l10n.t(
    'There is a line break or another invalid character in {0}. Remove it. A file with Windows line endings can leave one at the end.',
    nameCredential(variable, profile),
  );
}

/** Names a part of the credentials by its environment variable, or in words if it comes from elsewhere. */
function nameCredential(variable: string, profile: ProfileInUse | undefined): string {
  if (profile?.signIn === 'environment') return variable;
  const sentence =
    variable === 'AWS_SESSION_TOKEN'
      ? 'the session token of profile "{0}"'
      : 'the access key ID of profile "{0}"';
  return l10n.t(sentence, profile === undefined ? 'default' : sourceProfileName(profile));
}

export function explainMfaNeeded(
  connection: AwsConnection,
  profile: ProfileInUse | undefined,
): ErrorAdvice {
  return {
    message: l10n.t(
      'Profile "{0}" asks for an MFA code, which cannot be entered here. Get temporary credentials with the AWS CLI and set {1} to their profile.',
      profileName(connection, profile),
      formatSetting(connection, 'profile'),
    ),
    remedy: 'editConnection',
  };
}

export function explainMfaRefused(
  connection: AwsConnection,
  profile: ProfileInUse | undefined,
): ErrorAdvice {
  return l10n.t(
    'AWS rejected the MFA code of profile "{0}". A code works only once: wait for the next one, then try again.',
    profileName(connection, profile),
  );
}

export function explainRoleRefused(
  connection: AwsConnection,
  profile: ProfileInUse | undefined,
): ErrorAdvice {
  return {
    message: l10n.t(
      'You are signed in, but you have no access to the role of profile "{0}". Ask for the role, or change {1}.',
      profileName(connection, profile),
      formatSetting(connection, 'profile'),
    ),
    remedy: 'editConnection',
  };
}

/** The profile that holds the credentials. For a role, this is its source profile. */
function sourceProfileName({ found, name }: ProfileInUse): string {
  return found?.signInProfile ?? name;
}

function profileName(connection: AwsConnection, profile: ProfileInUse | undefined): string {
  return profile?.name ?? connection.profile ?? 'default';
}

/**
 * Quotes a profile name safely for any shell. PowerShell ends a string at typographic quotes too,
 * and cmd.exe expands `%NAME%`. A line break would run the command, and a bidi mark would disguise
 * it.
 */
function quoteProfile(profile: string): string {
  if (/^\w[\w.@+-]*$/.test(profile)) return profile;
  return `"${profile.replace(/["\u201c-\u201f$`!%\\]/g, '').replace(unprintable, '')}"`;
}
