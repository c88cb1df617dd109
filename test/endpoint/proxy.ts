import { once } from 'node:events';
import {
  createServer,
  request as send,
  type IncomingMessage,
  type ServerResponse,
} from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { TLSSocket } from 'node:tls';
import type { Certificate } from './certificate';

/** What a proxy sends instead of opening a tunnel. */
export interface TunnelRefusal {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** A fake corporate proxy that records requests. */
export interface Proxy {
  /** `http://127.0.0.1:<port>`, or `https://127.0.0.1:<port>` if it has a certificate of its own. */
  readonly url: string;
  /** `GET http://host/`, or `CONNECT host:443` for a tunnel, oldest first. */
  readonly requests: string[];
  /** The last request's proxy credentials. */
  authorization(): string | undefined;
  /** While set, it answers every `CONNECT` with this. */
  refusal: TunnelRefusal | undefined;
  /** Closes the open tunnels, so that the next request asks for a new one. */
  closeTunnels(): void;
  stop(): Promise<void>;
}

/**
 * Starts a local proxy.
 * @param target receives all requests, whatever their host
 * @param certificate is shown at the other end of each tunnel. Without one, tunnels are refused.
 * @param own is shown by the proxy itself
 */
export async function startProxy(
  target: string,
  certificate?: Certificate,
  own?: Certificate,
): Promise<Proxy> {
  const tunnels = new Set<Socket>();
  const requests: string[] = [];
  let authorization: string | undefined;
  const note = ({ method = '', url = '', headers }: IncomingMessage): void => {
    requests.push(`${method} ${url}`);
    authorization = headers['proxy-authorization'];
  };
  const server = own === undefined ? createServer() : createTlsServer(own);
  server.on('request', (request: IncomingMessage, response: ServerResponse) => {
    note(request);
    const { method, headers } = request;
    const onward = send(target, { method, headers }, (answer) => {
      response.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.pipe(response);
    });
    onward.on('error', () => response.destroy());
    request.pipe(onward);
  });
  server.on('connect', (request: IncomingMessage, socket: Socket) => {
    note(request);
    socket.on('error', () => undefined); // a client may hang up at any time
    if (proxy.refusal !== undefined) return void socket.end(formatRefusal(proxy.refusal));
    socket.write('HTTP/1.1 200 Connection established\r\n\r\n');
    const inside = new TLSSocket(socket, { isServer: true, ...certificate });
    tunnels.add(inside);
    const onward = connect(Number(new URL(target).port), '127.0.0.1');
    pipeline(inside, onward, inside, () => tunnels.delete(inside));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const origin = own === undefined ? 'http://127.0.0.1' : 'https://127.0.0.1';
  const proxy: Proxy = {
    url: `${origin}:${(server.address() as AddressInfo).port}`,
    requests,
    authorization: () => authorization,
    refusal: certificate === undefined ? { status: 403 } : undefined,
    closeTunnels: () => tunnels.forEach((tunnel) => tunnel.destroy()),
    async stop() {
      proxy.closeTunnels();
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
  return proxy;
}

function formatRefusal({ status, headers, body = '' }: TunnelRefusal): string {
  const all = { ...headers, 'Content-Length': Buffer.byteLength(body), Connection: 'close' };
  const lines = Object.entries(all).map(([name, value]) => `${name}: ${value}`);
  return [`HTTP/1.1 ${status} Answer`, ...lines, '', body].join('\r\n');
}
