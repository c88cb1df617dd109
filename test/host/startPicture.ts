import { ExplorerPage } from '../window/explorerPage';
import { openWindow } from '../window/openWindow';
import { installServer } from './servedInstall';
import type { StartScene } from './startScene';
import type { Theme } from './themeSetting';
import { vscodeVersionNamed } from './vscodeVersions';

interface PictureOptions {
  /** Absolute path of the PNG file. */
  readonly file: string;
  /** Whether the log is shown decoded. */
  readonly decoded: boolean;
  readonly theme: Theme;
  /** CSS pixels. */
  readonly size: { readonly width: number; readonly height: number };
  readonly vscode: string;
}

/** Opens the scene headless and saves a screenshot. */
export async function startPicture(scene: StartScene, options: PictureOptions): Promise<void> {
  const [extension, ...companions] = scene.extensions;
  const window = await openWindow({
    folder: scene.folder,
    theme: options.theme,
    size: options.size,
    settings: scene.settings,
    companions,
    underTest: {
      install: await installServer(vscodeVersionNamed(options.vscode)),
      developmentPath: extension,
      extensionsDir: undefined,
    },
  });
  try {
    const explorer = new ExplorerPage(() => window);
    await explorer.waitForReplay();
    await window.page.locator('.tab', { hasText: '.log' }).waitFor();
    await explorer.page.locator('.banners .isIncident').waitFor();
    await explorer.row('Login failed').locator('.time').click();
    await explorer.page.getByRole('heading', { name: /^Login failed/ }).waitFor();
    await window.page.mouse.move(1, 1);
    if (options.decoded) {
      await window.runCommand('CloudHSM: Show as Text');
      await window.waitForEditor('.hsmdecoded');
      await window.hover('FAILED 163');
    }
    await window.screenshot(options.file);
    console.log(`Saved ${options.file}`);
  } finally {
    await window.close();
  }
}
