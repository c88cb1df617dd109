/** Saves a picture of `audit --sample` on a terminal: node out/test/host/terminalPicture.js FILE.png */
import { createNodeDisk } from '../../src/answers/input/disk';
import { runProgram } from '../../src/cli/program';
import { launchBrowser } from './browser';

const args = ['audit', '--sample'];
const width = 100;

/** By the number of the escape sequence that turns them on. Any other ends a style. */
const styles: Readonly<Record<string, string>> = {
  1: 'font-weight: bold; color: #fff',
  2: 'color: #9d9d9d',
  31: 'color: #f66',
};

async function savePicture(path: string): Promise<void> {
  let output = '';
  await runProgram(args, {
    ...createNodeDisk(),
    ...{ isTerminal: true, hasColours: true, width },
    write: (text) => Promise.resolve(void (output += String(text))),
    complain: () => undefined,
    onInterrupt: () => () => undefined,
  });
  const html = `$ cloudhsm-logs ${args.join(' ')}\n${output}`
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('\u001b[', '<escape>')
    .replace(/<escape>(\d+)m/g, (_, code: string) =>
      code in styles ? `<span style="${styles[code]}">` : '</span>',
    );
  const style = `width: ${width}ch; padding: 12px; font: 13px/17px 'DejaVu Sans Mono', monospace`;
  const browser = await launchBrowser();
  try {
    const page = await browser.newPage();
    await page.setContent(`<pre style="${style}; background: #1f1f1f; color: #ccc">${html}</pre>`);
    await page.locator('pre').screenshot({ path });
  } finally {
    await browser.close();
  }
}

void savePicture(process.argv[2] ?? 'terminal-dark.png');
