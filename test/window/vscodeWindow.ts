import { mkdir } from 'node:fs/promises';
import * as path from 'node:path';
import { errors, type Locator, type Page } from 'playwright-core';
import { noAnimations } from '../host/browser';
import type { Settings } from '../host/quietSettings';
import {
  boxOfText,
  plainText,
  textsFromTop,
  tokensOf,
  treeRowsOf,
  type Token,
  type TreeRow,
} from './pageText';

const modifier = process.platform === 'darwin' ? 'Meta' : 'Control';
/** How long anything may take to appear. A busy machine is slow, and a test that passes loses nothing by it. */
export const appearMs = 45_000;
/** How long what may come too early is waited for before it is tried again. */
export const retryMs = 2000;
/** How long what is in a branch of a tree may take to be read. */
const branchMs = 15_000;
/** How often the screen is looked at for what nothing announces. */
export const pollMs = 100;

export function ignoreTimeout(error: unknown): false {
  if (!(error instanceof errors.TimeoutError)) throw error;
  return false;
}

/** A VS Code window as a person uses it: keys, mouse and what is on the screen. */
export class VSCodeWindow {
  constructor(
    /** For what the methods below do not cover. */
    readonly page: Page,
    /** Absolute path of the workspace folder. */
    readonly folder: string | undefined,
    /** The user's settings, over those of all tests. `changeSettings` changes them. */
    public settings: Settings,
    /** Absolute path of the file that holds them. */
    readonly settingsFile: string,
    /** Closes the window and stops its server. */
    readonly close: () => Promise<void>,
  ) {}

  /** Waits until VS Code knows what its extensions bring, and says nothing of connecting or starting. */
  async extensionHostReady(): Promise<void> {
    await this.page.addStyleTag({ content: noAnimations });
    // The window is drawn seconds before: it has no view, command or language of an extension then.
    await this.page.waitForFunction(
      (mark) => performance.getEntriesByName(mark).length > 0,
      'code/didLoadExtensions',
      { polling: pollMs, timeout: 60_000 },
    );
    const connecting = this.page.locator('.statusbar-item', {
      hasText: /^Opening Remote|^Activating/,
    });
    await connecting.first().waitFor({ state: 'hidden', timeout: 60_000 });
  }

  /** Reloads the window, as the command does: the browser's own reload may be too quick for what is open. */
  async reload(): Promise<void> {
    const { page } = this;
    await Promise.all([page.waitForEvent('load'), this.runCommand('Developer: Reload Window')]);
    await page.locator('.monaco-workbench .part.statusbar').waitFor({ timeout: 30_000 });
    await this.extensionHostReady();
  }

  /**
   * Runs a command from the palette by its title as shown there: `CloudHSM: Export as CSV…`.
   *
   * @throws Error when the palette does not offer it
   */
  async runCommand(title: string): Promise<void> {
    // A palette that opened before the extension was known does not learn of it.
    for (let left = appearMs; left > 0; left -= retryMs) {
      await this.page.keyboard.press('F1');
      const offered = await this.pick(title, `>${title}`, retryMs).then(() => true, ignoreTimeout);
      if (offered) return;
      await this.page.keyboard.press('Escape');
    }
    throw new Error(`The palette does not offer "${title}".`);
  }

  /** Chooses the row with this label in the open quick pick, after typing `filter` (default: the label). */
  async pick(label: string, filter = label, withinMs = appearMs): Promise<void> {
    const input = this.quickInput();
    await input.waitFor({ timeout: withinMs });
    await input.fill(filter);
    const row = this.page
      .locator('.quick-input-list .monaco-list-row')
      .filter({ has: this.page.locator('.label-name', { hasText: label }) });
    await row.first().waitFor({ timeout: withinMs });
    // By the keyboard: over a row may lie the tooltip of what stands beside the list.
    const rows = await row.first().getAttribute('aria-setsize');
    for (let left = Number(rows ?? 0); left > 0; left--) {
      const look = await row.first().getAttribute('class');
      if (look?.split(' ').includes('focused') === true) break;
      await this.page.keyboard.press('ArrowDown');
    }
    await this.page.keyboard.press('Enter');
  }

  /** Types into the open input box and accepts it. */
  async enter(text: string): Promise<void> {
    const input = this.quickInput();
    await input.waitFor();
    await input.fill(text);
    await this.page.keyboard.press('Enter');
  }

  /**
   * Saves a file under another path than the one that the dialog for it proposes.
   *
   * @param proposed the name that the dialog proposes
   */
  async saveAs(proposed: string, file: string): Promise<void> {
    const input = this.quickInput();
    // The dialog opens before it has read the folder, and then writes its proposal over what was typed.
    for (let left = appearMs; left > 0; left -= pollMs) {
      if ((await input.isVisible()) && (await input.inputValue()).endsWith(proposed)) break;
      await this.page.waitForTimeout(pollMs);
    }
    await this.enter(file);
    await input.waitFor({ state: 'hidden' });
  }

  /** Closes quick picks, dialogs and menus, whatever was asked in them. */
  async closeQuestions(): Promise<void> {
    const question = this.page.locator(
      '.quick-input-widget:not([style*="display: none"]), .monaco-menu-container',
    );
    // A question may lie over another one.
    for (let left = 4; left > 0 && (await question.first().isVisible()); left--) {
      if (await this.quickInput().isVisible()) await this.quickInput().focus();
      await this.page.keyboard.press('Escape');
      await question.first().waitFor({ state: 'hidden', timeout: retryMs }).catch(ignoreTimeout);
    }
  }

  /** Closes all that is open, and gives up what was not saved; the side bar shows the files. */
  async closeAll(): Promise<void> {
    await this.closeQuestions();
    await this.runCommand('View: Close All Editors');
    const tab = this.page.locator('.tabs-container .tab').first();
    const giveUp = this.page
      .locator('.monaco-dialog-box')
      .getByRole('button', { name: "Don't Save" });
    for (let left = appearMs; left > 0 && (await tab.isVisible()); left -= pollMs) {
      if (await giveUp.isVisible()) await giveUp.click();
      else await this.page.waitForTimeout(pollMs);
    }
    if ((await this.notifications()).length > 0) {
      await this.runCommand('Notifications: Clear All Notifications');
    }
    await this.showSideBar('Explorer');
    await this.page.mouse.move(1, 1);
  }

  /** The labels of the open quick pick's rows. */
  async pickRows(): Promise<readonly string[]> {
    const rows = this.page.locator('.quick-input-list .monaco-list-row .label-name');
    await rows.first().waitFor();
    return (await rows.allTextContents()).map(plainText);
  }

  /**
   * Opens a file through quick open and waits until its text is there. Its whole path is typed: the
   * search for names wants a native program that not every served VS Code has.
   *
   * @param file absolute, or inside the workspace folder
   */
  async openFile(file: string): Promise<void> {
    const name = path.basename(file);
    await this.page.keyboard.press(`${modifier}+P`);
    await this.pick(name, path.resolve(this.folder ?? '', file));
    await this.editorShown(name);
  }

  /** Waits until the tab of a document is the active one and its lines are drawn. */
  async editorShown(name: string): Promise<void> {
    const tab = this.page.locator('.tab.active', { hasText: name });
    await tab.first().waitFor();
    await this.lines().first().waitFor();
  }

  /** Names of the open tabs, in their order. */
  async tabs(): Promise<readonly string[]> {
    const tabs = await this.page.locator('.tabs-container .tab').all();
    const names = await Promise.all(tabs.map((tab) => tab.getAttribute('data-resource-name')));
    return names.filter((name) => name !== null);
  }

  /** The rendered lines of the active editor: only those on the screen. Not in their order. */
  lines(): Locator {
    return this.page.locator(
      '.editor-group-container.active .monaco-editor .view-lines > .view-line',
    );
  }

  /** The rendered lines' texts, from the top. */
  lineTexts(): Promise<readonly string[]> {
    return textsFromTop(this.lines());
  }

  /** Waits until the last rendered line that is not blank is what is wanted. */
  async lastLine(wanted: RegExp): Promise<void> {
    let last = '';
    for (let left = appearMs; left > 0; left -= pollMs) {
      last = (await this.lineTexts()).findLast((line) => line !== '') ?? '';
      if (wanted.test(last)) return;
      await this.page.waitForTimeout(pollMs);
    }
    throw new Error(`The last line is not ${String(wanted)}: ${last}`);
  }

  /** The first rendered line that holds a text. */
  async line(text: string): Promise<Locator> {
    const hardSpaces = text.replaceAll(' ', '\u00a0');
    const line = this.lines()
      .filter({ hasText: hardSpaces })
      .or(this.lines().filter({ hasText: text }));
    await line.first().waitFor();
    return line.first();
  }

  /**
   * The tokens of the first rendered line that holds a text, once it has colours: a large document has them a
   * moment later than its text.
   */
  async tokens(text: string, colours = 2): Promise<readonly Token[]> {
    for (let left = appearMs; left > 0; left -= pollMs) {
      const tokens = await tokensOf(await this.line(text));
      if (new Set(tokens.map(({ color }) => color)).size >= colours) return tokens;
      await this.page.waitForTimeout(pollMs);
    }
    throw new Error(`The line of "${text}" has fewer than ${colours} colours.`);
  }

  /** Puts the cursor on a line (from 1), brings it to the screen, and gives the editor the keyboard. */
  async goToLine(line: number): Promise<void> {
    const editor = this.page.locator('.editor-group-container.active .monaco-editor.focused');
    const there = editor
      .locator('.active-line-number')
      .filter({ hasText: new RegExp(`^${line}$`) })
      .first();
    // The box takes Enter before it has read the line, and then goes nowhere.
    for (let left = appearMs; left > 0; left -= retryMs) {
      await this.page.keyboard.press('Control+G');
      await this.enter(`:${line}`);
      await this.quickInput().waitFor({ state: 'hidden' });
      const isThere = await there.waitFor({ timeout: retryMs }).then(() => true, ignoreTimeout);
      if (isThere) return;
    }
    throw new Error(`The cursor does not come to line ${line}.`);
  }

  /**
   * Points the mouse at a text in the editor and reads the hover.
   *
   * @param text stands in a rendered line; the mouse goes to its middle
   * @returns the hover's text as shown
   */
  async hover(text: string): Promise<string> {
    // Not the tooltips of the workbench around it: the mouse may have rested on one.
    const hover = this.page
      .locator('.monaco-hover:not(.hidden):not(.workbench-hover) .hover-contents')
      .filter({ hasNotText: /^Loading\.\.\.$/ });
    // The editor asks once for a place; an extension that is still starting answers the next time.
    for (let left = appearMs; left > 0 && !(await hover.first().isVisible()); left -= retryMs) {
      await this.pointAt(text);
      await hover.first().waitFor({ timeout: retryMs }).catch(ignoreTimeout);
    }
    await hover.first().waitFor({ timeout: retryMs });
    return (await hover.allInnerTexts()).map((part) => plainText(part).trim()).join('\n');
  }

  /** Moves the mouse to the middle of a text in a rendered line of the editor. */
  async pointAt(text: string): Promise<void> {
    const box = await boxOfText(await this.line(text), text);
    if (!box) throw new Error(`"${text}" is not in one rendered line.`);
    // Two moves: the editor shows a hover for a mouse that moves, not for one that appears.
    await this.page.mouse.move(box.x - 40, box.y + box.height * 3);
    await this.page.mouse.move(box.x + box.width / 2, box.y + box.height / 2, { steps: 4 });
  }

  /** Shows a container of the activity bar by its title. */
  async showSideBar(title: string): Promise<void> {
    const shown = this.page.locator('.part.sidebar .composite.title', { hasText: title });
    if (await shown.isVisible()) return;
    await this.page.locator(`.activitybar .action-label[aria-label^="${title}"]`).first().click();
    await shown.waitFor();
  }

  /** The rows on the screen of the trees in the side bar, from the top. */
  treeRows(): Promise<readonly TreeRow[]> {
    return treeRowsOf(this.page.locator('.part.sidebar .monaco-list-row[role="treeitem"]'));
  }

  /** The row of a tree in the side bar with exactly this label. */
  async treeRow(label: string): Promise<Locator> {
    const row = this.page
      .locator('.part.sidebar .monaco-list-row[role="treeitem"]')
      .filter({ has: this.page.getByText(label, { exact: true }) })
      .first();
    await row.waitFor();
    return row;
  }

  /** Opens a branch of a tree in the side bar and waits until it shows what is in it. */
  async expandTreeRow(label: string): Promise<void> {
    // Rows that are read again in the meantime may come back closed.
    for (let left = appearMs; left > 0; left -= branchMs) {
      const row = await this.treeRow(label);
      if ((await row.getAttribute('aria-expanded')) !== 'true') {
        await row.locator('.monaco-tl-twistie').click();
      }
      for (let wait = branchMs; wait > 0; wait -= pollMs) {
        const rows = await this.treeRows();
        const at = rows.findIndex((one) => one.label === label);
        const [branch, first] = rows.slice(at, at + 2);
        if (branch?.expanded === true && first && first.level > branch.level) return;
        await this.page.waitForTimeout(pollMs);
      }
    }
    throw new Error(`"${label}" does not open.`);
  }

  /** The texts of the notifications on the screen, the newest first. */
  async notifications(): Promise<readonly string[]> {
    const texts = this.page.locator('.notification-toast .notification-list-item-message');
    return (await texts.allInnerTexts()).map(plainText);
  }

  /** Waits for a notification that holds a text and returns the whole of it. */
  async notification(text: string | RegExp): Promise<string> {
    const toast = this.page.locator('.notification-toast .notification-list-item-message', {
      hasText: text,
    });
    await toast.first().waitFor();
    return plainText(await toast.first().innerText());
  }

  /** Saves a picture of the window. Folders are made. */
  async screenshot(file: string): Promise<void> {
    await mkdir(path.dirname(file), { recursive: true });
    await this.page.screenshot({ path: file, animations: 'disabled' });
  }

  private quickInput(): Locator {
    return this.page
      .locator('.quick-input-widget:not([style*="display: none"]) input[type="text"]')
      .first();
  }
}
