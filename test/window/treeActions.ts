import { waitMs } from '../host/timeouts';
import { ignoreTimeout, type VSCodeWindow } from './vscodeWindow';

/** Attempts for a row that moves from under the mouse. */
const tries = 5;
/** The timeout for a menu to open. */
const menuOpenMs = 3000;
/** After this, an open menu has been closed by something else. */
const menuPickMs = 10_000;

/** Hovers over a tree row and clicks its inline button. */
export async function rowAction(window: VSCodeWindow, label: string, title: string): Promise<void> {
  const row = await window.treeRow(label);
  await row.hover();
  await row.locator(`.actions .action-label[aria-label^="${title}"]`).click();
}

/**
 * Picks from a tree row's context menu. Retries if new rows push it down and the wrong menu opens, or
 * if an editor that is still opening takes the focus and so closes the menu.
 * @param submenu the submenu that has the item
 */
export async function rowMenu(
  window: VSCodeWindow,
  label: string,
  item: string | RegExp,
  submenu?: string,
): Promise<void> {
  const entry = window.page.getByRole('menuitem', { name: item });
  const openSubmenu = async (): Promise<void> => {
    if (submenu !== undefined)
      await window.page.getByRole('menuitem', { name: submenu }).hover({ timeout: menuOpenMs });
  };
  for (let left = tries; ; left--) {
    const row = await window.treeRow(label);
    await row.click({ button: 'right' });
    const isRightMenu = await window.page
      .locator('.part.sidebar .monaco-list-row.focused')
      .filter({ has: window.treeRowText(label) })
      .waitFor({ timeout: menuOpenMs })
      .then(openSubmenu)
      .then(() => entry.waitFor({ timeout: menuOpenMs }))
      .then(() => true, ignoreTimeout);
    if (left <= 1) return menuItem(window, item);
    if (isRightMenu && (await menuItem(window, item, menuPickMs).then(() => true, ignoreTimeout)))
      return;
    const problem = isRightMenu ? 'the item was disabled or gone' : 'it did not open';
    console.log(`    tried again: the menu of ${label} (${problem})`);
    await window.page.keyboard.press('Escape');
  }
}

/** Picks from the open menu. */
export async function menuItem(
  window: VSCodeWindow,
  item: string | RegExp,
  timeout = waitMs,
): Promise<void> {
  const entry = window.page.getByRole('menuitem', { name: item });
  await entry.hover({ timeout });
  // A menu ignores a mouse button that is released just after it opens.
  await entry.click({ delay: 300, timeout });
  await entry.waitFor({ state: 'detached' });
  // Otherwise the row under the menu shows a tooltip that looks like an editor hover.
  await window.page.mouse.move(1, 1);
}

/** Clicks a button in the editor title bar. */
export async function editorAction(window: VSCodeWindow, title: string): Promise<void> {
  await window.page
    .locator(`.editor-group-container.active .editor-actions .action-label[aria-label^="${title}"]`)
    .click();
}
