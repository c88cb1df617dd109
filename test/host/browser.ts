import { chromium as playwright, type Browser } from 'playwright-core';
import { findChromium } from './chromium';

/** Launches headless Chromium. Playwright closes it when this process exits. */
export async function launchBrowser(): Promise<Browser> {
  const { executable, env } = await findChromium();
  const inherited = Object.entries(process.env).filter(
    (entry): entry is [string, string] => entry[1] !== undefined,
  );
  return playwright.launch({
    executablePath: executable,
    args: ['--disable-gpu', '--disable-dev-shm-usage', '--font-render-hinting=none'],
    env: { ...Object.fromEntries(inherited), ...env },
  });
}

/** Without a GPU, an animated progress bar keeps a core busy. */
export const noAnimations = '*, ::before, ::after { animation: none !important }';
