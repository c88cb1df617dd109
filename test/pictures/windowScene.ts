import { mkdir } from 'node:fs/promises';
import * as path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Locator } from 'playwright-core';
import { vscodeTestRoot } from '../host/projectPaths';
import { temporaryFolder } from '../host/temporaryFolder';
import type { Theme } from '../host/themeSetting';
import { until } from '../host/until';
import { companion } from '../window/companionRequest';
import { openWindow } from '../window/openWindow';
import type { VSCodeWindow } from '../window/vscodeWindow';

export type Crop = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

/** Sets a window up, waits for the text that the picture's caption promises, and says what to keep. */
type WindowScene = (window: VSCodeWindow) => Promise<Crop>;

/** Colours, hints and counts arrive after the text. A picture is final once it lasts this long. */
const settleMs = 1500;

/** Plays a scene in a new window of this size, so that no scene depends on another. */
export function inWindow(
  scene: WindowScene,
  width: number,
  height: number,
  theme: Theme = 'Dark Modern',
): () => Promise<Buffer> {
  return async () => {
    const scratch = await temporaryFolder('cloudhsm-picture');
    const folder = path.join(scratch.path, 'logs');
    await mkdir(folder);
    const settings = {
      'cloudhsm.inlayHints': undefined,
      'breadcrumbs.enabled': false,
      'editor.stickyScroll.enabled': false,
      'editor.occurrencesHighlight': 'off',
    };
    const window = await openWindow({
      folder,
      theme,
      settings,
      size: { width, height },
      companions: [companion],
    });
    try {
      return await takeWhenStill(window, await scene(window));
    } catch (error) {
      await window.screenshot(path.join(vscodeTestRoot, 'failures', `${scene.name}.png`));
      throw error;
    } finally {
      await window.close();
      await scratch.remove();
    }
  };
}

export async function takeWhenStill({ page }: VSCodeWindow, clip: Crop): Promise<Buffer> {
  const hovers = page.locator('.monaco-hover:visible');
  const hadHover = (await hovers.count()) > 0;
  let picture = await page.screenshot({ clip });
  await until('the picture stops changing', async () => {
    const previous = picture;
    await sleep(settleMs);
    picture = await page.screenshot({ clip });
    return picture.equals(previous);
  });
  if (hadHover && (await hovers.count()) === 0)
    throw new Error('The hover closed before the picture was taken. Take it again.');
  return picture;
}

/** The smallest rectangle that holds all the elements. */
export async function cropAround(...elements: readonly Locator[]): Promise<Crop> {
  const boxes: Crop[] = [];
  for (const element of elements) {
    const box = await element.boundingBox();
    if (box === null) throw new Error(`${String(element)} is not visible.`);
    boxes.push(box);
  }
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return { x, y, width: right - x, height: bottom - y };
}

/** The active editor, without its tab. */
export function cropToEditor({ page }: VSCodeWindow): Promise<Crop> {
  return cropAround(page.locator('.editor-group-container.active > .editor-container'));
}

export async function hideSideBar({ page }: VSCodeWindow): Promise<void> {
  await page.locator('.activitybar .action-item.checked').click();
  await page.locator('.part.sidebar').waitFor({ state: 'hidden' });
  await page.mouse.move(1, 1);
}

/** Drags the middle of an element by so many pixels. */
export async function drag(
  { page }: VSCodeWindow,
  from: Crop,
  right: number,
  down: number,
): Promise<void> {
  const [x, y] = [from.x + from.width / 2, from.y + from.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + right, y + down, { steps: 5 });
  await page.mouse.up();
  await page.mouse.move(1, 1);
}
