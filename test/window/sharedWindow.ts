import { mkdir, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Settings } from '../host/quietSettings';
import { temporaryFolder, type TemporaryFolder } from '../host/temporaryFolder';
import { openWindow } from './openWindow';
import { changeSettings } from './userSettings';
import type { VSCodeWindow } from './vscodeWindow';

/** A suite's window requirements. */
export interface WindowNeeds {
  /** Workspace files by relative path. Suites must not reuse a name for different content. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  /** User settings, applied over the test defaults. */
  readonly settings?: Settings;
  /** CSS pixels. Default: 1400 by 900. */
  readonly size?: { readonly width: number; readonly height: number };
  /** Use a dedicated window. VS Code reads some settings only when it opens a folder. */
  readonly isAlone?: boolean;
}

interface OpenWindow {
  readonly window: VSCodeWindow;
  readonly folder: TemporaryFolder;
  readonly isAlone: boolean;
}

const usualSize = { width: 1400, height: 900 };

/**
 * One window shared by all suites and reset between them. Opening a window costs as much as ten
 * tests.
 */
export class SharedWindow {
  private open: OpenWindow | undefined;

  /** Prepares the previous window, or opens a new one. */
  async ready(needs: WindowNeeds): Promise<VSCodeWindow> {
    const { files = {}, settings = {}, size = usualSize, isAlone = false } = needs;
    if (isAlone || this.open?.isAlone) await this.close();
    if (!this.open) {
      const folder = await temporaryFolder('cloudhsm-workspace');
      await writeFiles(folder.path, files);
      const window = await openWindow({ folder: folder.path, settings, size });
      this.open = { window, folder, isAlone };
      return window;
    }
    const { folder, window } = this.open;
    await window.page.setViewportSize(size);
    await window.closeAll();
    await writeFiles(folder.path, files);
    if (!isDeepStrictEqual(window.settings, settings)) await changeSettings(window, settings);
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

async function writeFiles(
  folder: string,
  files: Readonly<Record<string, string | Uint8Array>>,
): Promise<void> {
  for (const [name, content] of Object.entries(files)) {
    const file = path.join(folder, name);
    await mkdir(path.dirname(file), { recursive: true });
    await writeFile(file, content);
  }
}
