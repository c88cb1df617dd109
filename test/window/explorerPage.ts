import type { FrameLocator, Locator } from 'playwright-core';
import { waitMs } from '../host/timeouts';
import { oldestVSCode, vscodeUnderTest } from '../host/vscodeVersions';
import { pollMs, type VSCodeWindow } from './vscodeWindow';

/** Page object for the active explorer. */
export class ExplorerPage {
  constructor(private readonly window: () => VSCodeWindow) {}

  /** The page inside the webview's two frames. */
  get page(): FrameLocator {
    return this.window()
      .page.frameLocator('iframe.webview.ready:visible')
      .frameLocator('iframe#active-frame');
  }

  get search(): Locator {
    return this.page.getByRole('combobox');
  }

  /** The chip of a stream's tab. */
  get scope(): Locator {
    return this.page.locator('.scope');
  }

  /** The Findings view, while it is shown. */
  get findings(): Locator {
    return this.page.getByRole('tabpanel', { name: /^Findings/ });
  }

  /** The row of the Users or Keys view that contains the text. */
  entry(text: string | RegExp): Locator {
    return this.page.locator('.inventory:visible .rows .entry', { hasText: text }).first();
  }

  /** The table row that contains the text. */
  row(text: string | RegExp): Locator {
    return this.page.locator('.rows .row', { hasText: text }).first();
  }

  /** Waits until the coverage line contains the text. */
  async waitForCoverage(text: string | RegExp): Promise<void> {
    await this.page.locator('.coverage', { hasText: text }).waitFor();
  }

  async waitForSelection(text: string | RegExp): Promise<void> {
    await this.page.locator('.row.selected', { hasText: text }).waitFor();
  }

  /** How many pixels of the details' text, and of the raw text, overflow their panes. */
  hiddenDetails(): Promise<readonly number[]> {
    return this.page
      .locator('.details .parts > div')
      .evaluateAll((parts: { scrollHeight: number; clientHeight: number }[]) =>
        parts.map((part) => part.scrollHeight - part.clientHeight),
      );
  }

  /** Opens the explorer by clicking a tree row. */
  async open(label: string): Promise<void> {
    await (await this.window().treeRow(label)).click({ position: { x: 70, y: 10 } });
  }

  /** Runs a search that leaves out some events. */
  async find(search: string): Promise<void> {
    await this.search.fill(search);
    await this.search.press('Enter');
    await this.waitForCoverage(/^[\d,]+ of [\d,]+ /);
  }

  /** Waits until the rules have found something. */
  async waitForFindings(): Promise<void> {
    await this.page.getByRole('tab', { name: /^Findings, \d/ }).waitFor();
  }

  /** Waits until the clipboard holds a link to an event. */
  async waitForCopiedLink(): Promise<string> {
    const { page } = this.window();
    for (let left = waitMs; left > 0; left -= pollMs) {
      const text = await page.evaluate<string>('navigator.clipboard.readText()');
      if (/^[\w-]+:\/\/[\w.-]+\/explore\?/.test(text)) return text;
      await page.waitForTimeout(pollMs);
    }
    throw new Error('No link was copied.');
  }

  /** Hands a link to VS Code as the operating system would. */
  async openLink(link: string): Promise<void> {
    await this.window().runCommand('Developer: Open URL');
    await this.window().enter(link);
    // The newest VS Code trusts a link that is typed into it.
    if (vscodeUnderTest() !== oldestVSCode) return;
    const dialog = this.window().page.locator('.monaco-dialog-box');
    await dialog.getByRole('button', { name: 'Open', exact: true }).click();
  }

  /** Waits until senders and gaps are known. */
  async waitForReplay(): Promise<void> {
    await this.waitForCoverage(/(?:None|\d) missing/);
  }
}
