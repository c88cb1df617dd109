import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import type { Settings } from '../host/quietSettings';
import { temporaryFolder, type TemporaryFolder } from '../host/temporaryFolder';
import { companion } from './companionRequest';
import { openWindow } from './openWindow';
import { changeSettings } from './userSettings';
import type { VSCodeWindow } from './vscodeWindow';

/** What each test of a suite starts with. */
export interface WindowNeeds {
  /** Workspace files by relative path. All others are deleted. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  /** User settings, applied over the test defaults. */
  readonly settings?: Settings;
  /** CSS pixels. Default: 1400 by 900. */
  readonly size?: { readonly width: number; readonly height: number };
}

const usualSize = { width: 1400, height: 900 };

/** One window shared by all tests and reset between them. Opening one costs as much as ten tests. */
export class SharedWindow {
  private open: { readonly window: VSCodeWindow; readonly folder: TemporaryFolder } | undefined;

  /** Resets the previous window, or opens a new one. */
  async prepare(needs: WindowNeeds): Promise<VSCodeWindow> {
    const { files = {}, settings = {}, size = usualSize } = needs;
    if (!this.open) {
      const folder = await temporaryFolder('cloudhsm-workspace');
      await resetFolder(folder.path, files);
      const companions = [companion];
      const window = await openWindow({ folder: folder.path, settings, size, companions });
      this.open = { window, folder };
      return window;
    }
    const { folder, window } = this.open;
    await window.page.setViewportSize(size);
    await window.closeAll();
    await window.page.evaluate("navigator.clipboard.writeText('')");
    if ('cloudhsm.connections' in window.settings) await emptyTree(window);
    await window.showSideBar('Explorer');
    await window.log.reset();
    await resetFolder(folder.path, files);
    await changeSettings(window, settings);
    return window;
  }

  /** Also called after a failure, which leaves the window in an unknown state. */
  async close(): Promise<void> {
    const { open } = this;
    this.open = undefined;
    await open?.window.close();
    await open?.folder.remove();
  }
}

/** The tree keeps the rows of a connection, and which are expanded, for as long as its name stays. */
async function emptyTree(window: VSCodeWindow): Promise<void> {
  const none = { 'cloudhsm.showSample': false, 'cloudhsm.connections': [] };
  await changeSettings(window, { ...window.settings, ...none });
  await window.showSideBar('CloudHSM');
  await window.page.locator('.part.sidebar .welcome-view-content').waitFor();
}

/** Leaves alone a file that is already right, since VS Code would read it again. */
async function resetFolder(
  folder: string,
  files: Readonly<Record<string, string | Uint8Array>>,
): Promise<void> {
  const wanted = new Map(
    Object.entries(files).map(([name, content]) => [path.join(folder, name), Buffer.from(content)]),
  );
  for (const name of await readdir(folder, { recursive: true })) {
    const found = path.join(folder, name);
    const isWanted = [...wanted.keys()].some((file) => `${file}/`.startsWith(`${found}/`));
    if (!isWanted) await rm(found, { recursive: true, force: true });
  }
  for (const [file, content] of wanted) {
    if (existsSync(file) && content.equals(await readFile(file))) continue;
    await mkdir(path.dirname(file), { recursive: true });
    await writeFile(file, content);
  }
}
