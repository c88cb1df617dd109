import { readFile } from 'node:fs/promises';
import type { Browser, Page } from 'playwright-core';
import { pageThemes, type PageTheme } from './pageThemes';

/** A webview page in a plain browser, with messages passed by hand. */
export interface BarePage<To, From> {
  readonly page: Page;
  /** Sends a message as the extension would, preserving typed arrays. */
  send(message: To): Promise<void>;
  /** What the page has sent so far. */
  sent(): Promise<readonly From[]>;
}

export interface BarePageOptions {
  /** CSS pixels. */
  readonly size: { readonly width: number; readonly height: number };
  /** Default: dark. */
  readonly theme?: PageTheme;
  /** The page's saved state. */
  readonly state?: unknown;
  /** The notice for unanswered pings. Without it, the page sends none. */
  readonly silentHost?: string;
}

/** @param script the page's bundle */
export async function openBarePage<To, From>(
  browser: Browser,
  script: string,
  { size, theme = 'dark', state, silentHost }: BarePageOptions,
): Promise<BarePage<To, From>> {
  const page = await browser.newPage({ viewport: size, locale: 'en-US' });
  page.on('pageerror', (error) => console.error('The page failed:', error));
  const { kind, variables } = pageThemes[theme];
  const style = Object.entries(variables)
    .map(([name, value]) => `--vscode-${name}:${value}`)
    .join(';');
  await page.setContent(
    `<!DOCTYPE html><html lang="en" style="${style}"><title>CloudHSM</title><body class="vscode-${kind}"></body></html>`,
  );
  // Some browsers report a locale that `Intl` refuses, and every page must work there.
  await page.evaluate(
    `void Object.defineProperty(Navigator.prototype, 'language', { value: 'en-US@posix' })`,
  );
  await page.evaluate((kept) => {
    const sent: unknown[] = [];
    const scope = globalThis as unknown as Record<string, unknown>;
    scope.sent = sent;
    scope.kept = kept;
    scope.acquireVsCodeApi = () => ({
      postMessage: (message: unknown) => sent.push(message),
      getState: () => scope.kept,
      setState: (next: unknown) => (scope.kept = next),
    });
  }, state);
  if (silentHost !== undefined)
    await page.evaluate(
      `document.documentElement.dataset.silentHost = ${JSON.stringify(silentHost)}`,
    );
  await page.addScriptTag({ content: await readFile(script, 'utf8') });
  return {
    page,
    send: async (message) => {
      await page.evaluate(
        (text) => {
          const revived: unknown = JSON.parse(text, (_name, value: unknown) => {
            const typed = value as { typed?: string; values?: number[] } | null;
            switch (typed?.typed) {
              case 'Float64Array':
                return Float64Array.from(typed.values ?? []);
              case 'Uint8Array':
                return Uint8Array.from(typed.values ?? []);
              case 'Uint16Array':
                return Uint16Array.from(typed.values ?? []);
              case 'Uint32Array':
                return Uint32Array.from(typed.values ?? []);
              default:
                return value;
            }
          });
          const scope = globalThis as unknown as { dispatchEvent(event: unknown): void };
          scope.dispatchEvent(new MessageEvent('message', { data: revived }));
        },
        JSON.stringify(message, (_name, value: unknown) =>
          ArrayBuffer.isView(value)
            ? { typed: value.constructor.name, values: [...(value as Uint8Array)] }
            : value,
        ),
      );
    },
    sent: () => page.evaluate(() => (globalThis as unknown as { sent: From[] }).sent),
  };
}
