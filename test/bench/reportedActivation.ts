import * as path from 'node:path';
import { installServer } from '../host/servedInstall';
import { vscodeVersionNamed } from '../host/vscodeVersions';
import { openWindow } from '../window/openWindow';
import type { VSCodeWindow } from '../window/vscodeWindow';
import { controlName } from './benchExtensions';

/** Timeouts for the extension to appear in the list: overall and per page. */
const timeoutMs = 60_000;
const pageMs = 250;

/**
 * Reads an extension's time from Running Extensions. The list renders only visible rows and
 * re-sorts as timings arrive.
 */
async function readActivationMs({ page }: VSCodeWindow, extension: string): Promise<number> {
  const list = page.locator('.runtime-extensions-editor');
  const rows = list.locator('.extension', { hasText: extension });
  await list.locator('.extension').first().waitFor({ timeout: timeoutMs });
  // Use the keyboard, since the first row may be covered.
  await list.locator('.monaco-list').first().focus();
  for (let turn = 0; turn * pageMs < timeoutMs; turn++) {
    // One call finds and reads the row, because it can be gone a moment later.
    const [text = ''] = await rows.locator('.activation-time').allTextContents();
    const [, ms] = /(\d+)\s*ms/.exec(text) ?? [];
    if (ms !== undefined) return Number(ms);
    await page.keyboard.press(turn % 16 === 15 ? 'Home' : 'PageDown');
    await page.waitForTimeout(pageMs);
  }
  throw new Error(`VS Code shows no time of activation for ${extension}.`);
}

/**
 * The activation times (load plus `activate()`) that VS Code reports for the extension and a
 * control, in a window that opens an audit log.
 * @param version the VS Code version
 * @param extension the extension's folder
 * @param control the folder of the `controlName` extension
 * @param log an audit log
 * @returns whole ms, as rounded by VS Code
 */
export async function reportedActivation(
  version: string,
  extension: string,
  control: string,
  log: string,
): Promise<{ readonly own: number; readonly control: number }> {
  const install = await installServer(vscodeVersionNamed(version));
  const window = await openWindow({
    folder: path.dirname(log),
    size: { width: 1400, height: 1400 },
    underTest: { install, developmentPath: extension, extensionsDir: undefined },
    companions: [control],
  });
  try {
    await window.openFile(log);
    await window.hover('Opcode');
    await window.runCommand('Developer: Show Running Extensions');
    return {
      own: await readActivationMs(window, 'CloudHSM Log Explorer'),
      control: await readActivationMs(window, controlName),
    };
  } finally {
    await window.close();
  }
}
