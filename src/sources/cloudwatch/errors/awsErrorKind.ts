import { HumanError } from '../../humanError';
import type { AwsOperation, SignInOperation } from '../calls/awsServices';
import type { ServiceConnection } from '../calls/serviceConnection';
import { isKnownRegion } from '../regions';

/** Failures, grouped by what the user has to do about them. */
export type AwsErrorKind =
  | 'noCredentials'
  | 'signedOut'
  | 'expiredCredentials'
  | 'mfaNeeded'
  | 'mfaRefused'
  | 'roleRefused'
  | 'unknownKey'
  | 'malformedKey'
  | 'invalidCharacter'
  | 'wrongSignature'
  | 'clockSkew'
  | 'accessDenied'
  | 'noSuchRegion'
  | 'noSuchHost'
  | 'noFipsHost'
  | 'noNetwork'
  | 'refused'
  | 'noAnswer'
  | 'untrustedCertificate'
  | 'noTls'
  | 'throttled'
  | 'logGroupGone'
  | 'logStreamGone'
  | 'pageTokenExpired'
  | 'serviceFailure'
  | 'proxyLogin'
  | 'proxyUnreachable'
  | 'unknownCall'
  | 'gatewayFailure'
  | 'notCloudWatch'
  | 'other';

/** The fields needed to classify an error. */
export interface AwsError {
  readonly name: string;
  /** Node's error code. */
  readonly code: string | undefined;
  readonly message: string;
  /** The HTTP status, if there was a response. */
  readonly status: number | undefined;
  /** The target of a failed connection: `127.0.0.1:4566`. */
  readonly address: string | undefined;
  /** The host that was not found. */
  readonly hostname: string | undefined;
  /** The host of a Live Tail request that got no response. `logsApi.ts` notes it. */
  readonly liveTailHost: string | undefined;
  /** The request that failed, if it was one for credentials. `signInFailures.ts` notes it. */
  readonly signInCall: SignInCall | undefined;
}

/** Accepts any thrown value. */
export function awsErrorOf(thrown: unknown): AwsError {
  const { name, code, message, $metadata, address, port, hostname, liveTailHost, signInCall } =
    Object(thrown) as Readonly<Record<string, unknown>>;
  const text = typeof message === 'string' ? message : '';
  const metadata = Object($metadata) as { readonly httpStatusCode?: unknown };
  const status = metadata.httpStatusCode;
  return {
    name: typeof name === 'string' ? name : '',
    code: typeof code === 'string' ? code : undefined,
    message: text,
    status: typeof status === 'number' ? status : undefined,
    address:
      typeof address === 'string' && typeof port === 'number'
        ? `${address.includes(':') ? `[${address}]` : address}:${port}`
        : undefined,
    hostname: typeof hostname === 'string' ? hostname : undefined,
    liveTailHost: typeof liveTailHost === 'string' ? liveTailHost : undefined,
    signInCall: signInCall as SignInCall | undefined,
  };
}

/** The SDK's error behind a `HumanError`. For any other value, an error without a name. */
export function awsCauseOf(error: unknown): AwsError {
  return awsErrorOf(error instanceof HumanError ? error.cause : undefined);
}

/** The errors of `requireTls.ts`. */
export const proxyErrorNames = { reply: 'ProxyReply', unreachable: 'ProxyUnreachable' } as const;

/** Whether a proxy answered in place of the service. Nothing but the status of that answer was read. */
export function isProxyReply({ name }: AwsError): boolean {
  return name === proxyErrorNames.reply;
}

/** Error names of the services we call, of STS, and those common to all services. */
const kindByName: ReadonlyMap<string, AwsErrorKind> = new Map<string, AwsErrorKind>([
  ['ExpiredToken', 'expiredCredentials'],
  ['ExpiredTokenException', 'expiredCredentials'],
  ['InvalidIdentityTokenException', 'expiredCredentials'],
  ['UnrecognizedClientException', 'unknownKey'],
  ['InvalidClientTokenId', 'unknownKey'],
  ['InvalidAccessKeyId', 'unknownKey'],
  ['AuthFailure', 'unknownKey'],
  ['OptInRequired', 'unknownKey'],
  ['AuthorizationHeaderMalformed', 'malformedKey'],
  ['RequestTimeTooSkewed', 'clockSkew'],
  ['RequestExpired', 'clockSkew'],
  ['RequestInTheFuture', 'clockSkew'],
  ['AccessDenied', 'accessDenied'],
  ['AccessDeniedException', 'accessDenied'],
  ['CloudHsmAccessDeniedException', 'accessDenied'],
  ['NotAuthorized', 'accessDenied'],
  ['UnauthorizedOperation', 'accessDenied'],
  ['Throttling', 'throttled'],
  ['ThrottlingException', 'throttled'],
  ['ThrottledException', 'throttled'],
  ['TooManyRequestsException', 'throttled'],
  ['RequestLimitExceeded', 'throttled'],
  ['LimitExceededException', 'throttled'],
  ['SlowDown', 'throttled'],
  ['CloudHsmInternalFailureException', 'serviceFailure'],
  ['InternalFailure', 'serviceFailure'],
  ['InternalServerException', 'serviceFailure'],
  ['ServiceUnavailable', 'serviceFailure'],
  ['SessionStreamingException', 'serviceFailure'],
  ['ServiceUnavailableException', 'serviceFailure'],
  ['UnknownOperationException', 'unknownCall'],
  [proxyErrorNames.unreachable, 'proxyUnreachable'],
]);

/** Node's network and file error codes. */
const kindByCode: ReadonlyMap<string, AwsErrorKind> = new Map<string, AwsErrorKind>([
  ['EAI_AGAIN', 'noNetwork'],
  ['ENETUNREACH', 'noNetwork'],
  ['ENETDOWN', 'noNetwork'],
  ['EHOSTUNREACH', 'noNetwork'],
  ['EHOSTDOWN', 'noNetwork'],
  ['ECONNREFUSED', 'refused'],
  ['ETIMEDOUT', 'noAnswer'],
  ['ECONNRESET', 'noAnswer'],
  ['ECONNABORTED', 'noAnswer'],
  ['EPIPE', 'noAnswer'],
  ['EPROTO', 'noTls'],
  // The only files a call reads are credential tokens.
  ['ENOENT', 'noCredentials'],
  ['EACCES', 'noCredentials'],
]);

/** Node's TLS codes for a rejected certificate. */
const certificateCode = /CERT|SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/;

/** The key ID is the only part of that header that the user writes. AWS also blames the header if the date is missing. */
const malformedHeader =
  /Authorization header(?! requires existence)|key=value pair|slash-delimited/i;

type Destination = Pick<ServiceConnection, 'region' | 'endpoint'>;

/** Classifies an error. The connection's region and endpoint decide what an unknown host means. */
export function classifyAwsError(error: AwsError, given: Destination): AwsErrorKind {
  const destination = error.signInCall?.connection ?? given;
  // Network errors go before the HTTP status, because a response can be cut off.
  const kind =
    classifyByName(error) ??
    classifyNetworkError(error, destination) ??
    classifyByStatus(error, destination);
  return isProxyReply(error) ? (proxyKinds[kind] ?? kind) : kind;
}

/** What a proxy's status cannot say about the service, and the kind that is retried in the same way. */
const proxyKinds: Partial<Record<AwsErrorKind, AwsErrorKind>> = {
  serviceFailure: 'gatewayFailure',
  unknownCall: 'notCloudWatch',
};

function classifyByName(error: AwsError): AwsErrorKind | undefined {
  const { name, code, message, status } = error;
  if (code === 'ERR_INVALID_CHAR' && /authorization|security-token/.test(message))
    return 'invalidCharacter';
  if (name === 'CredentialsProviderError' || name === 'TokenProviderError') {
    return classifyCredentialsError(error);
  }
  if (name === 'InvalidSignatureException' || name === 'SignatureDoesNotMatch') {
    return /expired|not yet current/i.test(message) ? 'clockSkew' : 'wrongSignature';
  }
  if (name.startsWith('IncompleteSignature') && malformedHeader.test(message))
    return 'malformedKey';
  if (name === 'ResourceNotFoundException') {
    return /stream/i.test(message) ? 'logStreamGone' : 'logGroupGone';
  }
  if (name === 'InvalidParameterException' && /token/i.test(message)) return 'pageTokenExpired';
  if (message.startsWith('Region not accepted')) return 'noSuchRegion';

  if (name === 'AccessDenied' && message.startsWith('MultiFactorAuthentication failed')) {
    return 'mfaRefused';
  }

  return status === 501 ? 'unknownCall' : kindByName.get(name);
}

function classifyNetworkError(
  { name, code = '', hostname = '' }: AwsError,
  { region, endpoint }: Destination,
): AwsErrorKind | undefined {
  if (code === 'ENOTFOUND') {
    if (endpoint !== undefined) return 'noSuchHost';
    if (!isKnownRegion(region)) return 'noSuchRegion';
    return isUnlistedFipsHost(hostname, region) ? 'noFipsHost' : 'noNetwork';
  }
  if (certificateCode.test(code)) return 'untrustedCertificate';
  return kindByCode.get(code) ?? (name === 'TimeoutError' ? 'noAnswer' : undefined);
}

/** The hosts that an SSO profile signs in with. AWS lists no FIPS form of them. */
export const ssoFipsHost = /^(?:portal\.sso|oidc)-fips\./;

/**
 * Where AWS lists a FIPS host, one that is not found means that the network is down. IAM has one for all regions, and
 * most services have them only in the United States. Source: botocore, endpoints.json.
 */
function isUnlistedFipsHost(hostname: string, region: string): boolean {
  if (!hostname.includes('-fips.') || hostname.startsWith('iam-')) return false;
  const listed = hostname.includes('logs-fips.') ? /^(?:us|ca)-/ : /^us-/;
  return ssoFipsHost.test(hostname) || !listed.test(region);
}

/** Whether a denial is about the key that encrypts a log group. The names of roles and log groups have no blanks or colons. */
export function namesKmsKey({ message }: AwsError): boolean {
  return /perform: kms:|\barn:[\w-]+:kms:|\bKMS key\b|customer master key/i.test(message);
}

function classifyByStatus(error: AwsError, { endpoint }: Destination): AwsErrorKind {
  const { name, status } = error;
  if (status === undefined) return 'other';
  // A response that is not JSON, or has no error name, comes from an intermediary.
  const isOfAws = name !== 'SyntaxError' && !name.startsWith('Unknown') && !isProxyReply(error);
  // Emulators respond this way to operations they lack, so retrying is pointless.
  if (status === 500 && !isOfAws && endpoint !== undefined) return 'unknownCall';
  // Gateways have their own status codes. 500 means that the server itself failed.
  if (status >= 500) return isOfAws || status === 500 ? 'serviceFailure' : 'gatewayFailure';
  if (status === 429) return 'throttled';
  if (status === 407) return 'proxyLogin';
  return isOfAws ? 'other' : 'notCloudWatch';
}

export function isThrottling({ name, status }: AwsError): boolean {
  return kindByName.get(name) === 'throttled' || status === 429;
}

/** Whether the service itself sent the error, and not the network or a gateway in between. */
export function isAnswerOfAws(error: AwsError): boolean {
  return isThrottling(error) || (error.status !== undefined && kindByName.has(error.name));
}

/** Whether a `HumanError` says that a server or a proxy did not accept the connection. */
export function isRefusedConnection(error: HumanError): boolean {
  const { name, code } = awsCauseOf(error);
  return code === 'ECONNREFUSED' || name === proxyErrorNames.unreachable;
}

/** Error names of the sign-in services. */
const kindBySignInError: ReadonlyMap<string, AwsErrorKind> = new Map<string, AwsErrorKind>([
  ['UnauthorizedException', 'signedOut'],
  ['InvalidGrantException', 'signedOut'],
  ['AccessDeniedException', 'signedOut'],
  ['ForbiddenException', 'roleRefused'],
  ['ResourceNotFoundException', 'roleRefused'],
]);

/**
 * The SDK gives all credential errors one name, so look for the service's refusal in the message. The fallback
 * is `noCredentials`, whose advice depends on the profile. Faults of the network keep their own errors.
 */
function classifyCredentialsError({ message }: AwsError): AwsErrorKind {
  const name = /\b[A-Z]\w+Exception\b/.exec(message)?.[0] ?? '';
  const named = kindBySignInError.get(name) ?? kindByName.get(name);
  if (named !== undefined) return named;
  if (/multi-factor authentication/i.test(message)) return 'mfaNeeded';
  const isSignIn = /aws (sso )?login|re-?authenticate|CreateOAuth2Token|login\/cache/i;
  return isSignIn.test(message.replaceAll('\\', '/')) ? 'signedOut' : 'noCredentials';
}

/** The call during which an error occurred. */
export interface AwsCall {
  readonly operation: AwsOperation;
  readonly connection: ServiceConnection;
  /** See `AwsError.liveTailHost`. */
  readonly liveTailHost?: string | undefined;
  readonly logGroup?: string;
  readonly logStream?: string;
  /** If the log group does not exist: those whose names contain its name. */
  readonly similarGroups?: readonly string[] | undefined;
  /** If the log group does not exist, but its cluster does: the explanation. */
  readonly whyUnlogged?: string | undefined;
}

/** A request for credentials, with the region and endpoint of its own service. */
export interface SignInCall extends AwsCall {
  readonly operation: SignInOperation;
}
