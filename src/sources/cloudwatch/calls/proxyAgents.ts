import * as l10n from '@vscode/l10n';
import { Agent, type AgentConnectOpts } from 'agent-base';
import { HttpProxyAgent } from 'http-proxy-agent';
import { HttpsProxyAgent } from 'https-proxy-agent';
import * as http from 'node:http';
import * as https from 'node:https';
import { getOrAdd } from '../../../log/collections/maps';
import { HumanError } from '../../humanError';
import { parseProxyAddress } from './proxyAddress';
import type { ProxyChoice } from './proxyChoice';

/** Node.js hands each request to this method of an agent. Its types leave the method out. */
interface RequestQueue {
  addRequest(request: http.ClientRequest, options: AgentConnectOpts): void;
}

/** `ca` applies to the servers, and to a proxy with an `https://` address. */
type PoolOptions = Pick<https.AgentOptions, 'keepAlive' | 'maxSockets' | 'timeout' | 'ca'>;

/**
 * A keep-alive agent that routes each request directly or through a proxy. The `proxy-agent`
 * package does this too, but would add SOCKS and a script interpreter.
 */
export class ProxyAgent extends Agent {
  private readonly direct: Readonly<Record<'http' | 'https', http.Agent>>;
  private readonly proxies = new Map<string, http.Agent>();

  constructor(
    private readonly proxyFor: ProxyChoice,
    private readonly pooling: PoolOptions,
  ) {
    // The delegates pool the connections, but without this, every request says `Connection: close`.
    super({ keepAlive: true });
    this.direct = { http: new http.Agent(pooling), https: new https.Agent(pooling) };
  }

  /**
   * Delegates before the request's headers are written. The base class does so afterwards, and an `http:` request
   * on a reused connection would then lack its full URL and the proxy's password.
   */
  addRequest(request: http.ClientRequest, options: AgentConnectOpts): void {
    const to = { ...options, secureEndpoint: this.isSecureEndpoint(options) };
    const delegate = this.connect(request, to) as http.Agent & RequestQueue;
    delegate.addRequest(request, to);
  }

  override connect(_request: http.ClientRequest, to: AgentConnectOpts): http.Agent {
    if (to.secureEndpoint && this.pooling.ca) to.ca = this.pooling.ca;
    const scheme = to.secureEndpoint ? 'https' : 'http';
    const host = to.host ?? 'localhost';
    const name = host.includes(':') ? `[${host}]` : host;
    const proxy = this.proxyFor(new URL(`${scheme}://${name}:${to.port}`));
    if (proxy === undefined) return this.direct[scheme];
    const key = `${scheme} ${proxy}`;
    return getOrAdd(this.proxies, key, () => proxyAgent(scheme, proxy, this.pooling));
  }

  override destroy(): void {
    for (const agent of [...Object.values(this.direct), ...this.proxies.values()]) agent.destroy();
    super.destroy();
  }
}

function proxyAgent(scheme: 'http' | 'https', address: string, options: PoolOptions): http.Agent {
  const { url, authorization } = parseProxyAddress(address);
  if (!URL.canParse(url) || !/^https?:$/.test(new URL(url).protocol)) {
    throw new HumanError(
      l10n.t(
        'The proxy address must begin with http:// or https://, and end with a host and its port. Correct HTTPS_PROXY, or the VS Code setting http.proxy.',
      ),
      'retry',
    );
  }
  const headers = authorization === undefined ? {} : { 'Proxy-Authorization': authorization };
  return scheme === 'https'
    ? new HttpsProxyAgent(url, { ...options, headers })
    : new HttpProxyAgent(url, { ...options, headers });
}
