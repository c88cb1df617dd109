import { isDeepStrictEqual } from 'node:util';
import { mkdir } from 'node:fs/promises';
import * as path from 'node:path';
import { errors, type Locator, type Page } from 'playwright-core';
import { noAnimations } from '../host/browser';
import type { Settings } from '../host/quietSettings';
import { askCompanion } from './companionRequest';
import type { ExtensionLog } from './extensionLog';
import {
  boxOfText,
  plainText,
  textsFromTop,
  tokensOf,
  treeRowsOf,
  type Token,
  type TreeRow,
  type PageElement,
} from './pageText';
import { waitMs } from '../host/timeouts';
import { until } from '../host/until';
import { shortcuts } from './shortcuts';

/** The wait before retrying an action that may have come too early. */
const retryMs = 2000;
/** The timeout for loading a tree node's children. */
const branchMs = 15_000;
/** The polling interval for changes that fire no event. */
export const pollMs = 100;

export function ignoreTimeout(error: unknown): false {
  if (!(error instanceof errors.TimeoutError)) throw error;
  return false;
}

/** Drives a VS Code window by keyboard and mouse, and reads the screen. */
export class VSCodeWindow {
  constructor(
    /** For what the methods below do not cover. */
    readonly page: Page,
    /** Absolute path of the workspace folder. */
    readonly folder: string | undefined,
    /** User settings, applied over the test defaults. See `changeSettings`. */
    public settings: Settings,
    /** Absolute path. */
    readonly settingsFile: string,
    readonly log: ExtensionLog,
    /** Closes the window and stops its server. */
    readonly close: () => Promise<void>,
  ) {}

  /** Waits until extensions are registered and the startup messages are gone. */
  async waitForExtensionHost(): Promise<void> {
    await this.page.addStyleTag({ content: noAnimations });
    // The window renders seconds before extension views, commands and languages exist.
    await this.page.waitForFunction(
      (mark) => performance.getEntriesByName(mark).length > 0,
      'code/didLoadExtensions',
      { polling: pollMs, timeout: waitMs },
    );
    const connecting = this.page.locator('.statusbar-item', {
      hasText: /^Opening Remote|^Activating/,
    });
    await connecting.first().waitFor({ state: 'hidden', timeout: waitMs });
  }

  /** Reloads as the VS Code command does. A browser reload can lose open editors. */
  async reload(): Promise<void> {
    const { page } = this;
    await Promise.all([page.waitForEvent('load'), this.runCommand('Developer: Reload Window')]);
    await page.locator('.monaco-workbench .part.statusbar').waitFor({ timeout: waitMs });
    await this.waitForExtensionHost();
  }

  /**
   * Runs a command from the palette by its whole title as shown there: `CloudHSM: Export as CSV…`.
   *
   * @throws Error when the palette does not offer it
   */
  async runCommand(title: string): Promise<void> {
    // Match all of it: a longer title that was used recently stands first, such as
    // "View: Close Editors in Other Groups" before "View: Close Editor".
    const label = new RegExp(`^${RegExp.escape(title)}$`);
    if (!(await this.openAndChoose('F1', label, `>${title}`)))
      throw new Error(`The palette does not offer "${title}".`);
  }

  /** The commands that the palette lists for a text. Reopens it if it loses the focus. */
  async offeredCommands(text: string): Promise<readonly string[]> {
    let offered: readonly string[] = [];
    await until(`the palette lists "${text}"`, async () => {
      await this.page.keyboard.press('F1');
      const timeout = retryMs;
      const list = this.page.locator('.quick-input-list');
      const rows = await this.quickInput()
        .fill(`>${text}`, { timeout })
        .then(() => list.locator('.highlight').first().waitFor({ timeout }))
        .then(() => list.locator('.label-name').allTextContents())
        .catch(ignoreTimeout);
      await this.closePrompts();
      offered = rows || [];
      return offered.length > 0;
    });
    return offered.map(plainText);
  }

  /** Chooses the row with this label in the open quick pick, after typing `filter` (default: the label). */
  pick(label: string, filter = label): Promise<void> {
    return this.choose(label, filter, waitMs);
  }

  /** Types into the open input box and accepts it. */
  async enter(text: string): Promise<void> {
    const input = this.quickInput();
    await input.waitFor();
    await input.fill(text);
    await input.press('Enter');
  }

  /**
   * Completes the save dialog with a different path.
   * @param proposed the dialog's default name
   */
  async saveAs(proposed: string, file: string): Promise<void> {
    const input = this.quickInput();
    // Once the dialog has read the folder, it overwrites any typed text with its default.
    await until(
      `the save dialog proposes ${proposed}`,
      async () => (await input.isVisible()) && (await input.inputValue()).endsWith(proposed),
    );
    await this.enter(file);
    await input.waitFor({ state: 'hidden' });
  }

  /** Dismisses quick picks, dialogs and menus. */
  async closePrompts(): Promise<void> {
    const question = this.page.locator(
      '.quick-input-widget:visible, .monaco-menu-container:visible',
    );
    // Prompts can be stacked.
    await until('all prompts and menus are closed', async () => {
      if (!(await question.first().isVisible())) return true;
      if (await this.quickInput().isVisible()) await this.quickInput().focus();
      await this.page.keyboard.press('Escape');
      await question.first().waitFor({ state: 'hidden', timeout: retryMs }).catch(ignoreTimeout);
      return false;
    });
  }

  /** Closes editors, prompts, notifications and the panel, and discards unsaved changes. */
  async closeAll(): Promise<void> {
    await this.closePrompts();
    await askCompanion(this.settingsFile, { closeAll: true });
    // A closed webview can leave the page without the focus, and so without keys and clipboard.
    await this.page.locator('.editor-group-container.empty').click({ position: { x: 20, y: 60 } });
    await this.page.mouse.move(1, 1);
  }

  /** The labels of the open quick pick's rows. */
  async pickRows(): Promise<readonly string[]> {
    const rows = this.page.locator('.quick-input-list .monaco-list-row .label-name');
    await rows.first().waitFor();
    return (await rows.allTextContents()).map(plainText);
  }

  /**
   * Opens a file with Quick Open and waits for its text. Types the full path, because file search
   * needs a native binary that some servers lack.
   * @param file absolute, or relative to the workspace folder
   */
  async openFile(file: string): Promise<void> {
    const name = path.basename(file);
    const fullPath = path.resolve(this.folder ?? '', file);
    if (!(await this.openAndChoose(shortcuts.quickOpen, name, fullPath)))
      throw new Error(`Quick Open does not offer ${fullPath}.`);
    await this.waitForEditor(name);
  }

  /** Waits until the document is active and rendered. */
  async waitForEditor(name: string): Promise<void> {
    const tab = this.page.locator('.tab.active', { hasText: name });
    await tab.first().waitFor();
    await this.lines().first().waitFor();
  }

  /** The names of the open tabs, in order. */
  async tabs(): Promise<readonly string[]> {
    // In one step, because a tab may close meanwhile.
    const names = await this.page
      .locator('.tabs-container .tab')
      .evaluateAll((tabs: readonly PageElement[]) =>
        tabs.map((tab) => tab.getAttribute('data-resource-name')),
      );
    return names.filter((name) => name !== null);
  }

  /** The active editor's visible lines, in no particular order. */
  lines(): Locator {
    return this.page.locator(
      '.editor-group-container.active .monaco-editor .view-lines > .view-line',
    );
  }

  /** The rendered lines' texts, from the top. */
  lineTexts(): Promise<readonly string[]> {
    return textsFromTop(this.lines());
  }

  /** Waits until the last non-blank rendered line matches. */
  async waitForLastLine(wanted: RegExp): Promise<void> {
    let last = '';
    for (let left = waitMs; left > 0; left -= pollMs) {
      last = (await this.lineTexts()).findLast((line) => line !== '') ?? '';
      if (wanted.test(last)) return;
      await this.page.waitForTimeout(pollMs);
    }
    throw new Error(`The last line is not ${String(wanted)}: ${last}`);
  }

  /** The first rendered line that contains the text, or the one with a 1-based number. */
  async line(text: string, number?: number): Promise<Locator> {
    if (number !== undefined) {
      const margin = this.page.locator(
        '.editor-group-container.active .margin-view-overlays > div',
        { hasText: new RegExp(`^${number}$`) },
      );
      const top = /top: ?(\d+px)/.exec((await margin.getAttribute('style')) ?? '')?.[1];
      return this.lines().and(this.page.locator(`[style*="top:${top}"], [style*="top: ${top}"]`));
    }
    const hardSpaces = text.replaceAll(' ', '\u00a0');
    const line = this.lines()
      .filter({ hasText: hardSpaces })
      .or(this.lines().filter({ hasText: text }));
    await line.first().waitFor();
    return line.first();
  }

  /**
   * The tokens of the first rendered line that contains the text. Waits for highlighting, which
   * lags in large documents.
   */
  async tokens(text: string, colours = 2): Promise<readonly Token[]> {
    for (let left = waitMs; left > 0; left -= pollMs) {
      const tokens = await tokensOf(await this.line(text));
      if (new Set(tokens.map(({ color }) => color)).size >= colours) return tokens;
      await this.page.waitForTimeout(pollMs);
    }
    throw new Error(`The line of "${text}" has fewer than ${colours} colours.`);
  }

  /** Moves the cursor to a 1-based line, reveals it and focuses the editor. */
  async goToLine(line: number): Promise<void> {
    const editor = this.page.locator('.editor-group-container.active .monaco-editor.focused');
    const there = editor
      .locator('.active-line-number')
      .filter({ hasText: new RegExp(`^${line}$`) })
      .first();
    // Enter does nothing if the box has not parsed the line number yet. The box closes if the editor takes the focus.
    for (let left = waitMs; left > 0; left -= retryMs) {
      await this.page.keyboard.press('Control+G');
      const input = this.quickInput();
      const isEntered = await input
        .fill(`:${line}`, { timeout: retryMs })
        .then(() => input.press('Enter', { timeout: retryMs }))
        .then(() => true, ignoreTimeout);
      if (!isEntered) continue;
      await input.waitFor({ state: 'hidden' });
      const isThere = await there.waitFor({ timeout: retryMs }).then(() => true, ignoreTimeout);
      if (isThere) return;
    }
    throw new Error(`The cursor does not come to line ${line}.`);
  }

  /**
   * Hovers over the middle of a text in a rendered line.
   * @returns the hover's text
   */
  async hover(text: string, line?: number): Promise<string> {
    // Exclude workbench tooltips, which the mouse may have triggered.
    const hover = this.page
      .locator('.monaco-hover:not(.hidden):not(.workbench-hover) .hover-contents')
      .filter({ hasNotText: /^Loading\.\.\.$/ });
    // The editor asks once per position, so retry while the extension starts.
    for (let left = waitMs; left > 0; left -= retryMs) {
      // A hover that is still open belongs to wherever the mouse was before.
      await this.page.mouse.move(1, 1);
      await hover.first().waitFor({ state: 'hidden' });
      const box = await this.pointAt(text, line);
      const isShown = await hover
        .first()
        .waitFor({ timeout: retryMs })
        .then(() => true, ignoreTimeout);
      // A code lens or an inlay hint may have moved another text under the mouse.
      if (!isShown || !isDeepStrictEqual(box, await this.boxOf(text, line))) continue;
      // The hover may have closed again.
      const parts = await hover.allInnerTexts();
      if (parts.some(Boolean)) return parts.map((part) => plainText(part).trim()).join('\n');
    }
    throw new Error(`No hover appears on "${text}".`);
  }

  /** Moves the mouse to the middle of a text in a rendered line of the editor, and returns its box. */
  async pointAt(text: string, line?: number): ReturnType<typeof boxOfText> {
    const box = await this.boxOf(text, line);
    if (!box) throw new Error(`"${text}" is not in one rendered line.`);
    // The editor shows hovers only for a moving mouse. A longer way would cross other lines.
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    await this.page.mouse.move(x - 1, y);
    await this.page.mouse.move(x, y);
    return box;
  }

  /** A line is found by its position, which a code lens may change before it is measured. */
  private async boxOf(text: string, line?: number): ReturnType<typeof boxOfText> {
    for (let left = waitMs; left > 0; left -= retryMs) {
      const box = await boxOfText(await this.line(text, line), text, retryMs).catch(ignoreTimeout);
      if (box !== false) return box;
    }
    throw new Error(`The line of "${text}" does not stay in place.`);
  }

  /** Shows a container of the activity bar by its title. */
  async showSideBar(title: string): Promise<void> {
    const shown = this.page.locator('.part.sidebar .composite.title', { hasText: title });
    const icon = this.page.locator(`.activitybar .action-label[aria-label^="${title}"]`).first();
    // A busy window can lose the click.
    await until(`the side bar shows ${title}`, async () => {
      if (!(await shown.isVisible())) await icon.click();
      return shown.waitFor({ timeout: retryMs }).then(() => true, ignoreTimeout);
    });
  }

  /** The visible tree rows in the side bar, top to bottom. */
  treeRows(): Promise<readonly TreeRow[]> {
    return treeRowsOf(this.page.locator('.part.sidebar .monaco-list-row[role="treeitem"]'));
  }

  /** The row of a tree in the side bar with exactly this label. */
  async treeRow(label: string): Promise<Locator> {
    const row = this.page
      .locator('.part.sidebar .monaco-list-row[role="treeitem"]')
      .filter({ has: this.treeRowText(label) })
      .first();
    await row.waitFor();
    return row;
  }

  /** A row's label. A cluster with a name is also found by its id, which is then in its description. */
  treeRowText(label: string): Locator {
    const exact = this.page.getByText(label, { exact: true });
    if (!/^cluster-\w+$/.test(label)) return exact;
    const hasText = new RegExp(`(^| · )${label}( · |$)`);
    return exact.or(this.page.locator('.label-description', { hasText }));
  }

  /** Expands a tree row and waits for its children. */
  async expandTreeRow(label: string): Promise<void> {
    // A refresh may collapse the row again.
    for (let left = waitMs; left > 0; left -= branchMs) {
      const row = await this.treeRow(label);
      if ((await row.getAttribute('aria-expanded')) !== 'true') {
        await row.locator('.monaco-tl-twistie').click();
      }
      for (let wait = branchMs; wait > 0; wait -= pollMs) {
        const rows = await this.treeRows();
        const at = rows.findIndex((one) =>
          [one.label, ...one.description.split(' · ')].includes(label),
        );
        const [branch, first] = rows.slice(at, at + 2);
        if (branch?.expanded === true && first && first.level > branch.level) return;
        await this.page.waitForTimeout(pollMs);
      }
    }
    throw new Error(`"${label}" does not open.`);
  }

  /** The visible notifications, newest first. */
  async notifications(): Promise<readonly string[]> {
    const texts = this.page.locator('.notification-toast .notification-list-item-message');
    return (await texts.allInnerTexts()).map(plainText);
  }

  /** Waits for a matching notification and returns its full text. */
  async notification(text: string | RegExp): Promise<string> {
    const toast = this.page.locator('.notification-toast .notification-list-item-message', {
      hasText: text,
    });
    await toast.first().waitFor();
    return plainText(await toast.first().innerText());
  }

  /** Saves a screenshot, creating folders as needed. */
  async screenshot(file: string): Promise<void> {
    await mkdir(path.dirname(file), { recursive: true });
    await this.page.screenshot({ path: file, animations: 'disabled' });
  }

  /**
   * Opens one of VS Code's own lists with a key, and chooses a row. Reopens the list until it has the
   * row: it closes if a redrawn tree takes the focus, and does not show newly registered commands.
   * @returns false if the row never appears
   */
  private async openAndChoose(
    key: string,
    label: string | RegExp,
    filter: string,
  ): Promise<boolean> {
    // Each try waits longer, because a busy machine may always need more than the first allows.
    for (let left = waitMs, tryMs = retryMs; left > 0; left -= tryMs, tryMs += retryMs) {
      await this.page.keyboard.press(key);
      if (await this.choose(label, filter, tryMs).then(() => true, ignoreTimeout)) return true;
      // If the list has closed, Escape would go to the tree and clear its selection.
      await this.closePrompts();
    }
    return false;
  }

  private async choose(label: string | RegExp, filter: string, withinMs: number): Promise<void> {
    const input = this.quickInput();
    // A webview can take the focus at any step. That closes VS Code's own lists. Ours stay open, so
    // each key goes to the input itself.
    await input.fill(filter, { timeout: withinMs });
    const row = this.page
      .locator('.quick-input-list .monaco-list-row')
      .filter({ has: this.page.locator('.label-name', { hasText: label }) })
      .first();
    await row.waitFor({ timeout: withinMs });
    // Use the keyboard, since a tooltip may cover the row.
    await until(`the row ${String(label)} has the focus`, async () => {
      const look = await row.getAttribute('class', { timeout: withinMs });
      if (look?.split(' ').includes('focused') === true) return true;
      await input.press('ArrowDown', { timeout: withinMs });
      return false;
    });
    await input.press('Enter', { timeout: withinMs });
  }

  private quickInput(): Locator {
    return this.page
      .locator('.quick-input-widget:not([style*="display: none"]) input[type="text"]')
      .first();
  }
}
