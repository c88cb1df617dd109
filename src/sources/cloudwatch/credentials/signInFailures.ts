/**
 * The SDK's credential providers keep only the text of a failed request, or nothing. Its clients give the error itself
 * to their logger, so a logger notes it, and it replaces the provider's error.
 */
import type { AwsCredentialIdentityProvider as Provider, Logger } from '@smithy/types';
import { HumanError } from '../../humanError';
import { isSignInOperation, servicePrefix } from '../calls/awsServices';
import { quietLogger } from '../calls/quietLogger';
import type { ServiceConnection } from '../calls/serviceConnection';
import { awsErrorOf, classifyAwsError, type AwsErrorKind } from '../errors/awsErrorKind';

/** The last request for credentials that failed. */
export interface NotedFailure {
  error?: Error | undefined;
  /** Unix ms. Until then, it also explains later attempts. */
  untilMs?: number;
}

/** After a failed renewal of an SSO token, the SDK calls the token expired for this long, without a request. */
const renewalPauseMs = 30_000;

/** These say nothing about the profile or the sign-in. */
const transportKinds: ReadonlySet<AwsErrorKind> = new Set<AwsErrorKind>([
  'noSuchRegion',
  'noSuchHost',
  'noFipsHost',
  'noNetwork',
  'refused',
  'noAnswer',
  'untrustedCertificate',
  'noTls',
  'proxyLogin',
  'proxyUnreachable',
  'gatewayFailure',
  'notCloudWatch',
  'unknownCall',
  'serviceFailure',
  'throttled',
]);

/** What an SDK client logs about a request. */
interface LoggedRequest {
  readonly commandName?: string;
  readonly error?: Error;
  readonly output?: object;
  readonly metadata?: object;
}

/**
 * Creates a provider that fails with the error of its request if that did not reach AWS.
 * @param create must give the logger to every client of the provider
 * @param connections the region and endpoint of each service that the provider calls
 * @param noted shared by the providers of one SSO session
 */
export function withSignInFailures(
  create: (logger: Logger) => Provider,
  connections: Readonly<Partial<Record<string, ServiceConnection>>>,
  noted: NotedFailure = {},
): Provider {
  const note = ({ commandName = '' }: LoggedRequest, error: Error | undefined): void => {
    const operation = commandName.replace(/Command$/, '');
    // An error without `$metadata` arose before the request, as in the source of a role.
    if (!isSignInOperation(operation) || error === undefined || !('$metadata' in error)) return;
    const connection = connections[servicePrefix(operation)];
    if (connection === undefined || 'signInCall' in error) return;
    noted.error = Object.assign(error, { signInCall: { operation, connection } });
    noted.untilMs = operation === 'CreateToken' ? Date.now() + renewalPauseMs : 0;
  };
  const provider = create({
    ...quietLogger,
    error: (request: LoggedRequest) => note(request, request.error),
    info: (request: LoggedRequest) => note(request, findEmptyAnswer(request)),
  });
  const watched: Provider = async (caller) => {
    if (Date.now() >= (noted.untilMs ?? 0)) noted.error = undefined;
    try {
      return await provider(caller);
    } catch (error) {
      const { error: failure } = noted;
      throw !(error instanceof HumanError) && failure && isTransportFault(failure)
        ? failure
        : error;
    }
  };
  // The SDK marks its providers that renew themselves.
  return Object.assign(watched, provider);
}

/** The sign-in page of a network may answer with status 200, in which the SDK finds no member. */
function findEmptyAnswer({ output, metadata }: LoggedRequest): Error | undefined {
  if (output === undefined || hasValue(output)) return undefined;
  return Object.assign(new SyntaxError('The answer is empty.'), { $metadata: metadata });
}

function hasValue(member: unknown): boolean {
  return typeof member === 'object'
    ? Object.values(member ?? {}).some(hasValue)
    : member !== undefined;
}

function isTransportFault(failure: Error): boolean {
  const error = awsErrorOf(failure);
  // OAuth refuses an old token with status 400, and needs no name for that error.
  const isOldToken = error.status === 400 && 'error' in failure;
  return !isOldToken && transportKinds.has(classifyAwsError(error, { region: '' }));
}
