import type { MetadataBearer, MiddlewareStack } from '@smithy/types';
import type { MfaSessions } from '../mfaSessions';
import type { ProxyChoice } from './proxyChoice';
import type { ServiceConnection } from './serviceConnection';
import { quietLogger } from './quietLogger';
import { credentialChain } from './credentialChain';

/** In ms. A page is at most 1 MB, so a healthy connection finishes long before. */
const timeouts = {
  connectionTimeout: 4_000,
  requestTimeout: 20_000,
  socketTimeout: 20_000,
  throwOnRequestTimeout: true,
};

/** Options shared by the clients of all connections. */
export interface ClientOptions {
  /** Omit if there is no way to prompt for an MFA code. */
  readonly mfa?: MfaSessions | undefined;
  /**
   * Called when a client is created. Without a result the SDK's default agents are used, which VS
   * Code patches with its own proxy.
   */
  readonly proxy?: (() => ProxyChoice | undefined) | undefined;
}

/**
 * Returns the configuration for every SDK client of a connection. Certificates are always verified,
 * even with `http.proxyStrictSSL` off: otherwise any server could read the session token.
 */
export async function clientSettings(
  connection: ServiceConnection,
  { mfa, proxy }: ClientOptions = {},
) {
  const { region, profile, endpoint } = connection;
  const requestHandler = { ...timeouts, ...(await proxyAgents(proxy?.())) };
  const credentials =
    (await mfa?.credentials(connection, requestHandler)) ??
    (requestHandler.httpsAgent && (await credentialChain(profile, requestHandler)));
  return {
    region,
    maxAttempts: 4,
    retryMode: 'standard',
    requestHandler,
    logger: quietLogger,
    ...(profile !== undefined && { profile }),
    ...(credentials !== undefined && { credentials }),
    ...(endpoint !== undefined && { endpoint }),
    ignoreConfiguredEndpointUrls: true, // `serviceConnection` resolved them
  };
}

export type Operation<Request, Answer> = (
  request: Request,
  signal?: AbortSignal,
) => Promise<Answer>;

/** An SDK client. Its own signature of `send` takes only the commands of its service. */
interface SdkClient {
  send(command: never, options: { abortSignal?: AbortSignal }): unknown;
}

/** The part of an SDK command that has the type of its response. */
interface SdkCommand<Answer> {
  resolveMiddleware(...all: never[]): (request: never) => Promise<{ output: Answer }>;
}

export function send<Answer>(
  client: SdkClient,
  command: SdkCommand<Answer>,
  abortSignal?: AbortSignal,
): Promise<Omit<Answer, '$metadata'>> {
  return client.send(command as never, abortSignal ? { abortSignal } : {}) as Promise<Answer>;
}

/** Turns an SDK command class into a function that sends it. */
export function operationOf<Request, Answer>(
  client: SdkClient,
  Command: new (request: Request) => SdkCommand<Answer> & { readonly input: Request },
): Operation<Request, Omit<Answer, '$metadata'>> {
  return (request, signal) => send(client, new Command(request), signal);
}

async function proxyAgents(choice: ProxyChoice | undefined) {
  if (choice === undefined) return {};
  const { ProxyAgent } = await import(/* webpackChunkName: "proxy" */ './proxyAgents.js');
  const agent = new ProxyAgent(choice);
  return { httpAgent: agent, httpsAgent: agent };
}

/**
 * Rejects responses with no members. AWS includes its lists even when they are empty, and a blank
 * response from a proxy or captive portal would look like an account without logs.
 */
export function rejectEmptyResponses<Input extends object, Output extends MetadataBearer>(
  stack: MiddlewareStack<Input, Output>,
): void {
  stack.add(
    (next) => async (args) => {
      const result = await next(args);
      const { $metadata, ...content } = result.output;
      if (Object.values(content).some((member) => member !== undefined)) return result;
      throw Object.assign(new SyntaxError('The answer is empty.'), { $metadata });
    },
    { step: 'initialize', priority: 'high', name: 'emptyAnswersRefused' },
  );
}
