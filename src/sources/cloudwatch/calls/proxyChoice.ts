import { nonEmpty, type Environment } from '../credentials/profiles';

/** Returns the proxy's address for a request, or undefined to connect directly. */
export type ProxyChoice = (url: URL) => string | undefined;

export interface ProxySettings {
  /** The proxy for https:// URLs. */
  readonly https: string | undefined;
  /** The proxy for http:// URLs. */
  readonly http: string | undefined;
  /** Hosts that bypass the proxy, in `NO_PROXY` format. A name also matches its subdomains. */
  readonly except: readonly string[];
}

/** Returns the variable's name in upper case, unless it is set in lower case. That takes precedence, as in the AWS CLI. */
export function findProxyVariable(name: string, environment: Environment = process.env): string {
  const lower = name.toLowerCase();
  return nonEmpty(environment[lower]) === undefined ? name.toUpperCase() : lower;
}

/** Reads the same variables as the AWS CLI. */
export function environmentProxy(environment: Environment = process.env): ProxySettings {
  const of = (name: string) => nonEmpty(environment[findProxyVariable(name, environment)]);
  return {
    https: of('HTTPS_PROXY'),
    http: of('HTTP_PROXY'),
    except: (of('NO_PROXY') ?? '').split(/[\s,]+/).filter((entry) => entry !== ''),
  };
}

/**
 * Reads the settings for each request. Loopback addresses are always direct, as a proxy cannot
 * reach them.
 */
export function proxyChoice(settings: () => ProxySettings): ProxyChoice {
  return (url) => {
    const { https, http, except } = settings();
    const proxy = url.protocol === 'https:' ? https : http;
    if (proxy === undefined || isLoopback(url.hostname)) return undefined;
    if (except.some((entry) => matches(entry.toLowerCase(), url))) return undefined;
    return proxy;
  };
}

export function hasProxy({ https, http }: ProxySettings): boolean {
  return https !== undefined || http !== undefined;
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '[::1]' || /^127(?:\.\d+){3}$/.test(host);
}

function matches(entry: string, { hostname, port, protocol }: URL): boolean {
  if (entry === '*') return true;
  const [, name = entry, only] = /^(.+?)(?::(\d+))?$/.exec(entry) ?? [];
  if (only !== undefined && only !== (port || (protocol === 'https:' ? '443' : '80'))) return false;
  const bare = name.replace(/^\*?\./, '');
  return hostname === bare || hostname.endsWith(`.${bare}`);
}
