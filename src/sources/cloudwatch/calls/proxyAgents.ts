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

/** Same as the SDK's default agents. */
const options = { keepAlive: true, maxSockets: 50 };

/**
 * A keep-alive agent that routes each request directly or through a proxy. The `proxy-agent`
 * package does this too, but would add SOCKS and a script interpreter.
 */
export class ProxyAgent extends Agent {
  private readonly direct = { http: new http.Agent(options), https: new https.Agent(options) };
  private readonly proxies = new Map<string, http.Agent>();

  constructor(
    private readonly proxyFor: ProxyChoice,
    private readonly ca?: string[],
  ) {
    super(); // only routes: the delegate agents pool the connections
  }

  override connect(_request: http.ClientRequest, to: AgentConnectOpts): http.Agent {
    if (to.secureEndpoint && this.ca) to.ca = this.ca;
    const scheme = to.secureEndpoint ? 'https' : 'http';
    const host = to.host ?? 'localhost';
    const name = host.includes(':') ? `[${host}]` : host;
    const proxy = this.proxyFor(new URL(`${scheme}://${name}:${to.port}`));
    if (proxy === undefined) return this.direct[scheme];
    const key = `${scheme} ${proxy}`;
    return getOrAdd(this.proxies, key, () => proxyAgent(scheme, proxy));
  }

  override destroy(): void {
    for (const agent of [...Object.values(this.direct), ...this.proxies.values()]) agent.destroy();
    super.destroy();
  }
}

function proxyAgent(scheme: 'http' | 'https', address: string): http.Agent {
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
