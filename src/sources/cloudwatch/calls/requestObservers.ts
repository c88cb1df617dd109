/** Passes every attempt of the SDK's clients to the `RequestLog`. */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { HttpRequest, HttpResponse, MetadataBearer, MiddlewareStack } from '@smithy/types';
import { awsErrorOf } from '../errors/awsErrorKind';
import { type AwsOperation, servicePrefix, type SignInOperation } from './awsServices';
import type { RequestAttempt, RequestLog } from './requestLog';
import type { ExtensibleClient } from './requireTls';

type Outcome = Pick<RequestAttempt, 'status' | 'error' | 'requestId' | 'items'>;

/** Lists in a response that only describe its items. */
const sideLists = ['searchedLogStreams', 'Messages', 'OwningAccounts'];

export function observeRequests<Input extends object, Output extends MetadataBearer>(
  stack: MiddlewareStack<Input, Output>,
  region: string,
  log: RequestLog | undefined,
): void {
  if (log === undefined) return;
  stack.add(
    (next, { commandName = '' }) =>
      (args) => {
        const operation = commandName.replace(/Command$/, '') as AwsOperation;
        const attempt = { operation, region, request: args.request as HttpRequest };
        return logAttempt(log, attempt, () => next(args), describeOutput);
      },
    // Inside the SDK's retries.
    { step: 'finalizeRequest', priority: 'low', name: 'requestLog' },
  );
}

function describeOutput({ output }: { output: MetadataBearer }): Outcome {
  const { $metadata, ...members } = output;
  const lengths = Object.entries(members).flatMap(([name, member]) =>
    Array.isArray(member) && !sideLists.includes(name) ? member.length : [],
  );
  return {
    status: $metadata.httpStatusCode,
    requestId: $metadata.requestId,
    items: lengths.length === 0 ? undefined : lengths.reduce((sum, length) => sum + length),
  };
}

/**
 * Returns the `extensions` for the clients that the SDK creates to sign in. Most of those take no middleware, so
 * their HTTP handler is observed.
 */
export function observeSignIn(log: RequestLog | undefined) {
  if (log === undefined) return [];
  const configure = (client: ExtensibleClient): void => {
    const handler = client.httpHandler();
    const send = handler.handle.bind(handler);
    handler.handle = async (request, options) => {
      const attempt = {
        operation: signInOperationOf(request),
        region: await client.region()(),
        request,
      };
      return logAttempt(log, attempt, () => send(request, options), describeSignIn);
    };
  };
  return [{ configure }];
}

async function describeSignIn({ response }: { response: HttpResponse }): Promise<Outcome> {
  const { statusCode: status, headers } = response;
  let error = headers['x-amzn-errortype']?.split(':')[0];
  // STS names its error only in the body, which the SDK has yet to read.
  if (status >= 400 && error === undefined) {
    const body = await buffer(response.body as Readable);
    response.body = Readable.from([body]);
    error = /<Code>(\w+)<\/Code>/.exec(body.toString())?.[1];
  }
  return { status, error, requestId: headers['x-amzn-requestid'] };
}

function signInOperationOf({ path, headers }: HttpRequest): SignInOperation {
  if (path.endsWith('/federation/credentials')) return 'GetRoleCredentials';
  if (path.endsWith('/v1/token')) return 'CreateOAuth2Token';
  if (path.endsWith('/token')) return 'CreateToken';
  // A web identity has no keys to sign with.
  return 'authorization' in headers ? 'AssumeRole' : 'AssumeRoleWithWebIdentity';
}

async function logAttempt<Result>(
  log: RequestLog,
  { operation, region, request }: { operation: AwsOperation; region: string; request: HttpRequest },
  send: () => Promise<Result>,
  describe: (result: Result) => Outcome | Promise<Outcome>,
): Promise<Result> {
  const attempt = Number(/attempt=(\d+)/.exec(request.headers['amz-sdk-request'] ?? '')?.[1] ?? 1);
  const fields = { service: servicePrefix(operation), operation, region, attempt };
  const startMs = performance.now();
  const write = (outcome: Outcome): void =>
    log.request({ ...fields, durationMs: performance.now() - startMs, ...outcome });
  try {
    const result = await send();
    write(await describe(result));
    return result;
  } catch (error) {
    const { name, code, status } = awsErrorOf(error);
    const { $metadata } = Object(error) as Partial<MetadataBearer>;
    // Without a response, Node's code says more than the name.
    write({
      status,
      error: status === undefined ? (code ?? name) : name,
      requestId: $metadata?.requestId,
    });
    throw error;
  }
}
