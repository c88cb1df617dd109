import { chromium as playwright, type Browser } from 'playwright-core';
import { findChromium } from './chromium';
import { testEnvironment } from './testEnvironment';

const imitatesMac = Boolean(process.env[testEnvironment.mac]);
const macUserAgent =
  'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/147.0.0.0 Safari/537.36';

/** A served VS Code takes its keys from the browser's user agent. */
export const hasMacKeys = imitatesMac || process.platform === 'darwin';

/** Launches headless Chromium. Playwright closes it when this process exits. */
export async function launchBrowser(): Promise<Browser> {
  const { executable, env } = await findChromium();
  const inherited = Object.entries(process.env).filter(
    (entry): entry is [string, string] => entry[1] !== undefined,
  );
  return playwright.launch({
    executablePath: executable,
    args: [
      '--disable-gpu',
      '--disable-dev-shm-usage',
      '--font-render-hinting=none',
      ...(imitatesMac ? [`--user-agent=${macUserAgent}`] : []),
    ],
    env: { ...Object.fromEntries(inherited), ...env },
  });
}

/** Without a GPU, an animated progress bar keeps a core busy. */
export const noAnimations = '*, ::before, ::after { animation: none !important }';
