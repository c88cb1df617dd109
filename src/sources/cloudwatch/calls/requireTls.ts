/**
 * If a proxy answers `CONNECT` with anything but 200, proxy agents replay that as the server's reply, on a socket
 * without TLS. VS Code's own agent does so too, so the check is made on the reply, whichever agent carried it.
 */
import type { IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import type { HttpRequest, HttpResponse } from '@smithy/types';
import { proxyErrorNames } from '../errors/awsErrorKind';

/** The part of an SDK client that its `extensions` can configure. Each client has a handler of its own. */
export interface ExtensibleClient {
  region(): () => Promise<string>;
  httpHandler(): {
    handle(request: HttpRequest, options?: object): Promise<{ response: HttpResponse }>;
  };
}

/**
 * Makes an SDK client reject every reply to an `https:` request that did not come over TLS. It must be the first of
 * the client's `extensions`, because others may replace the reply's body, which has the socket.
 */
export const requireTls = {
  configure(client: ExtensibleClient): void {
    const handler = client.httpHandler();
    const send = handler.handle.bind(handler);
    handler.handle = async (request, options) => {
      const result = await send(request, options).catch((error: unknown) => {
        throw replaceAgentError(error);
      });
      const { statusCode, headers } = result.response;
      const body = result.response.body as IncomingMessage;
      // `authorized` is not required: whether certificates are verified is up to the user's environment.
      const { encrypted } = Object(body.socket) as Partial<TLSSocket>;
      if (request.protocol !== 'https:' || encrypted === true) return result;
      body.destroy();
      throw createProxyReplyError(statusCode, headers['retry-after']);
    };
  },
};

/** Keeps only what the SDK needs to retry. From a `Date` header, it would set the clock that it signs with. */
function createProxyReplyError(statusCode: number, retryAfter?: string): Error {
  return Object.assign(new Error('A proxy answered, without TLS.'), {
    name: proxyErrorNames.reply,
    $metadata: { httpStatusCode: statusCode },
    $response: {
      statusCode,
      headers: retryAfter === undefined ? {} : { 'retry-after': retryAfter },
    },
  });
}

/** The agents' own errors can be recognised only by their text. */
function replaceAgentError(error: unknown): unknown {
  const { message = '', code } = Object(error) as Partial<NodeJS.ErrnoException>;
  const status = /^Unexpected proxy CONNECT response status: (\d+)/.exec(message)?.[1];
  if (status !== undefined) return createProxyReplyError(Number(status));
  // VS Code's errors quote the proxy's address, which can have a password. Of all addresses, only that is parsed here.
  const isUnreachable =
    message.startsWith('Failed to establish a socket connection to prox') ||
    code === 'ERR_INVALID_URL';
  if (!isUnreachable) return error;
  return Object.assign(new Error('VS Code could not connect to the proxy.'), {
    name: proxyErrorNames.unreachable,
  });
}
