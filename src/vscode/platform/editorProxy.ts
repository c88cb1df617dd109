import { ConfigValue } from './configValue';
import {
  environmentProxy,
  proxyChoice,
  type ProxyChoice,
} from '../../sources/cloudwatch/calls/proxyChoice';

/**
 * VS Code's proxy settings, for when the extension must apply them itself. By default VS Code
 * proxies every request. With `http.proxySupport` set to `on`, it skips those that have an agent,
 * as all AWS SDK requests do.
 * @returns undefined if VS Code applies the proxy itself, or proxy support is off
 */
export function editorProxy(): ProxyChoice | undefined {
  if (new ConfigValue('proxySupport', 'override', 'http').value !== 'on') return undefined;
  return proxyChoice(() => {
    const { https, http, except } = environmentProxy();
    const proxy = new ConfigValue('proxy', '', 'http').value || (https ?? http);
    const noProxy = new ConfigValue<readonly string[]>('noProxy', [], 'http').value;
    return { https: proxy, http: proxy, except: noProxy.length > 0 ? noProxy : except };
  });
}
