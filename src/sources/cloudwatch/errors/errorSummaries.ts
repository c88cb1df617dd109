import * as l10n from '@vscode/l10n';
import type { ErrorSummary } from '../../humanError';
import type { AwsErrorKind } from './awsErrorKind';

const summaries: Readonly<Record<AwsErrorKind, readonly [cause: string, retryLabel?: string]>> = {
  noCredentials: ['No credentials'],
  signedOut: ['Sign-in expired'],
  expiredCredentials: ['AWS credentials expired', 'Renew them, then try again'],
  mfaNeeded: ['MFA code needed'],
  mfaRefused: ['MFA code rejected', 'Enter the next code…'],
  roleRefused: ['No access to the role'],
  unknownKey: ['AWS credentials rejected', 'Renew them, then try again'],
  malformedKey: ['Malformed AWS access key ID', 'Correct it, then try again'],
  invalidCharacter: ['Line break in AWS credentials', 'Correct them, then try again'],
  wrongSignature: ['Wrong AWS secret key or clock', 'Correct it, then try again'],
  clockSkew: ['System clock is wrong', 'Correct it, then try again'],
  accessDenied: ['No permission'],
  noSuchRegion: ['No such region'],
  noSuchHost: ['Endpoint not found'],
  noFipsHost: ['No FIPS endpoint', 'Correct it, then try again'],
  noNetwork: ['No network', 'Reconnect, then try again'],
  refused: ['Network connection refused'],
  noAnswer: ['Network not responding', 'Check it, then try again'],
  untrustedCertificate: ['TLS certificate not trusted'],
  noTls: ['Endpoint does not use TLS'],
  throttled: ['Too many requests', 'Try again in a minute'],
  logGroupGone: ['Log group not found'],
  logStreamGone: ['Log stream not found'],
  pageTokenExpired: ['The list has expired'],
  serviceFailure: ['The service failed', 'Try again in a minute'],
  proxyLogin: ['Proxy needs a password', 'Set http.proxy, then try again'],
  proxyUnreachable: ['Proxy not reachable', 'Check http.proxy, then try again'],
  unknownCall: ['Endpoint lacks this API'],
  gatewayFailure: ['Proxy cannot reach AWS', 'Try again in a minute'],
  notCloudWatch: ['The answer is not from AWS', 'Check the proxy, then try again'],
  other: ['The request failed'],
};

/** The default summary for a kind of failure. `ErrorAdvice` can override it. */
export function summarizeAwsError(kind: AwsErrorKind): ErrorSummary {
  const [cause, retryLabel] = summaries[kind];
  return { cause: l10n.t(cause), ...(retryLabel && { retryLabel: l10n.t(retryLabel) }) };
}
