import type * as vscode from 'vscode';
import { ConfigValue } from './configValue';
import {
  environmentProxy,
  proxyChoice,
  type ProxyChoice,
} from './sources/cloudwatch/calls/proxyChoice';

/**
 * VS Code's proxy settings, for when the extension must apply them itself. By default VS Code
 * proxies every request. With `http.proxySupport` set to `on`, it skips those that have an agent,
 * as all AWS SDK requests do.
 */
export class EditorProxy implements vscode.Disposable {
  private readonly support = new ConfigValue('proxySupport', 'override', 'http');
  private readonly proxy = new ConfigValue('proxy', '', 'http');
  private readonly except = new ConfigValue<readonly string[]>('noProxy', [], 'http');

  /** Undefined if VS Code applies the proxy itself, or proxy support is off. */
  choice(): ProxyChoice | undefined {
    if (this.support.value !== 'on') return undefined;
    return proxyChoice(() => {
      const { https, http, except } = environmentProxy();
      const proxy = this.proxy.value || (https ?? http);
      return {
        https: proxy,
        http: proxy,
        except: this.except.value.length > 0 ? this.except.value : except,
      };
    });
  }

  dispose(): void {
    for (const setting of [this.support, this.proxy, this.except]) setting.dispose();
  }
}
