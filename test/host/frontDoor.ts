import { createServer, request as httpRequest } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { connect } from 'node:net';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { pageAddress } from './pageAddress';

/** A VS Code server that requires a token. */
interface GuardedServer {
  readonly port: number;
  readonly token: string;
}

/** An HTTP server on 127.0.0.1. */
interface FrontDoor {
  readonly port: number;
  stop(): Promise<void>;
}

/**
 * Proxies a plain URL to a VS Code server, and supplies the token to requests for that host.
 * Without a token, any web page could reach VS Code and its terminal by DNS rebinding. Such
 * requests have another host name and are refused.
 *
 * The folder goes into the URL, as in code-server's own front end. The server's `--default-folder`
 * would give its files another authority than the page has, and VS Code would apply every
 * extension's languages and problems to second, hidden copies of them.
 * @param port 0 picks a free port
 * @param folder absolute path of the workspace
 * @throws Error if the port is taken
 */
export async function openFrontDoor(
  port: number,
  target: GuardedServer,
  folder: string,
): Promise<FrontDoor> {
  const names = new Set<string | undefined>();
  const server = createServer((request, response) => {
    if (!names.has(request.headers.host)) {
      response.writeHead(403).end('Open the address that npm start printed.');
    } else if (needsRedirect(request, target.token)) {
      response.writeHead(302, { location: `${pageAddress(folder)}&tkn=${target.token}` }).end();
    } else {
      forwardRequest(request, response, target.port);
    }
  });
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    const { host, origin } = request.headers;
    if (names.has(host) && origin === `http://${host}`)
      forwardUpgrade(request, socket, head, target.port);
    else socket.destroy();
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const taken = error.code === 'EADDRINUSE';
      reject(taken ? new Error(`Port ${port} is taken: give another with --port.`) : error);
    });
    server.listen(port, '127.0.0.1', resolve);
  });
  const listeningPort = (server.address() as AddressInfo).port;
  names.add(`127.0.0.1:${listeningPort}`).add(`localhost:${listeningPort}`);
  return {
    port: listeningPort,
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

/** Whether a request is for the printed URL, or reloads the page of an earlier run. */
function needsRedirect({ url = '', headers }: IncomingMessage, token: string): boolean {
  const hasToken = url.includes(token) || headers.cookie?.includes(token) === true;
  return url === '/' || (url.startsWith('/?') && !hasToken);
}

function forwardRequest(request: IncomingMessage, response: ServerResponse, port: number): void {
  const { method, url, headers } = request;
  const onward = httpRequest({ host: '127.0.0.1', port, method, path: url, headers }, (answer) => {
    response.writeHead(answer.statusCode ?? 502, answer.headers);
    answer.pipe(response);
  });
  onward.once('error', () => response.destroy());
  request.pipe(onward);
}

/** Forwards a WebSocket upgrade and pipes the two connections together. */
function forwardUpgrade(
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  port: number,
): void {
  const onward = connect(port, '127.0.0.1', () => {
    const lines = [`${request.method} ${request.url} HTTP/1.1`];
    for (let at = 0; at < request.rawHeaders.length; at += 2) {
      lines.push(`${request.rawHeaders[at]}: ${request.rawHeaders[at + 1]}`);
    }
    onward.write(`${lines.join('\r\n')}\r\n\r\n`);
    onward.write(head);
    onward.pipe(socket).pipe(onward);
  });
  onward.once('error', () => socket.destroy());
  onward.once('close', () => socket.destroy());
  socket.once('error', () => onward.destroy());
  socket.once('close', () => onward.destroy());
}
