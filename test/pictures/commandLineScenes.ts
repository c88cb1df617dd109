// What the command line prints and writes, shown in a browser.
import assert from 'node:assert/strict';
import * as path from 'node:path';
import type { Page } from 'playwright-core';
import { createNodeDisk } from '../../src/answers/input/disk';
import { runProgram } from '../../src/cli/program';
import { launchBrowser } from '../host/browser';
import { temporaryFolder } from '../host/temporaryFolder';
import { cropAround } from './windowScene';

const terminalColumns = 100;
const reportArgs = ['audit', '--sample', '--format', 'html'];

/** By the number of the escape sequence that turns them on. Any other ends a style. */
const styles: Readonly<Record<string, string>> = {
  1: 'font-weight: bold; color: #fff',
  2: 'color: #9d9d9d',
  31: 'color: #f66',
};

async function runCommand(args: readonly string[], isTerminal = false): Promise<string> {
  let output = '';
  let errors = '';
  const exitCode = await runProgram(args, {
    ...createNodeDisk(),
    ...{ isTerminal, hasColours: isTerminal, width: terminalColumns },
    write: (text) => Promise.resolve(void (output += String(text))),
    complain: (text) => void (errors += text),
    onInterrupt: () => () => undefined,
  });
  assert.equal(exitCode, 0, errors);
  return output;
}

async function inBrowser(html: string, take: (page: Page) => Promise<Buffer>): Promise<Buffer> {
  const browser = await launchBrowser();
  try {
    const page = await browser.newPage();
    await page.setContent(html);
    return await take(page);
  } finally {
    await browser.close();
  }
}

export async function takeTerminal(): Promise<Buffer> {
  const args = ['audit', '--sample'];
  const html = `$ cloudhsm-logs ${args.join(' ')}\n${await runCommand(args, true)}`
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('\u001b[', '<escape>')
    .replace(/<escape>(\d+)m/g, (_, code: string) =>
      code in styles ? `<span style="${styles[code]}">` : '</span>',
    );
  const style = `width: ${terminalColumns}ch; padding: 12px; font: 13px/17px 'DejaVu Sans Mono', monospace`;
  return inBrowser(
    `<pre style="${style}; background: #1f1f1f; color: #ccc">${html}</pre>`,
    (page) => page.locator('pre', { hasText: /00d8.*signing_app exported key/ }).screenshot(),
  );
}

export async function takeReportTop(): Promise<Buffer> {
  return inBrowser(await runCommand(reportArgs), async (page) => {
    const width = 684;
    await page.setViewportSize({ width, height: 1000 });
    const theft = await cropAround(page.locator('.front tr', { hasText: 'release-signing' }));
    return page.screenshot({ clip: { x: 0, y: 0, width, height: theft.y + theft.height } });
  });
}

export async function takeReportPage(): Promise<Buffer> {
  return inBrowser(await writeTutorialReport(), async (page) => {
    await page.setViewportSize({ width: 720, height: 1000 });
    await page.emulateMedia({ media: 'print' });
    await page.addStyleTag({ content: '.front { padding: 30px }' });
    const front = page.locator('.front');
    for (const text of ['too new', 'release-signing', 'Completeness', 'Signature'])
      await front.getByText(text).first().waitFor();
    return front.screenshot();
  });
}

/** The report after the tutorial's checkpoint and review. */
async function writeTutorialReport(): Promise<string> {
  const folder = await temporaryFolder('cloudhsm-picture');
  try {
    const checkpoint = path.join(folder.path, 'checkpoint.json');
    const rules = ['--rules', path.join(folder.path, 'cloudhsm-rules.json')];
    const review = ['--incident', 'b5c0', '--reason', 'Planned transfer', '--by', 'Your name'];
    await runCommand(['checkpoint', '--sample', '-o', checkpoint]);
    await runCommand(['review', '--sample', ...review, ...rules]);
    return await runCommand([...reportArgs, ...rules, '--checkpoint', checkpoint]);
  } finally {
    await folder.remove();
  }
}
