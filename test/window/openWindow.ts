import { launchBrowser } from '../host/browser';
import { hermeticAws } from '../host/hermeticAws';
import { pageAddress } from '../host/pageAddress';
import { testSettings } from '../host/quietSettings';
import type { Settings } from '../host/quietSettings';
import { serveVSCode } from '../host/servedVSCode';
import { themeSetting } from '../host/themeSetting';
import type { Theme } from '../host/themeSetting';
import { loadWorkbench } from '../host/workbenchPage';
import { ExtensionLog } from './extensionLog';
import type { ExtensionUnderTest } from './extensionUnderTest';
import { extensionUnderTest } from './extensionUnderTest';
import { VSCodeWindow } from './vscodeWindow';
import { waitMs } from '../host/timeouts';

export interface WindowOptions {
  /** Absolute path of the workspace folder. Default: an empty window. */
  readonly folder?: string;
  /** Default: Dark Modern. */
  readonly theme?: Theme;
  /** CSS pixels. Default: 1400 by 900. */
  readonly size?: { readonly width: number; readonly height: number };
  /** The device scale factor. Default: 1. */
  readonly scale?: number;
  /** User settings, applied over the quiet settings. */
  readonly settings?: Settings;
  /** Environment of the extension host. By default the AWS SDK finds only a made-up key. */
  readonly env?: Readonly<Record<string, string>>;
  /** More extensions to load from source. */
  readonly companions?: readonly string[];
  /** Default: taken from the environment. */
  readonly underTest?: ExtensionUnderTest;
}

/**
 * Opens an isolated VS Code window with its own server, settings and browser. Takes 3 to 6 seconds.
 * The caller must close it.
 */
export async function openWindow(options: WindowOptions): Promise<VSCodeWindow> {
  const underTest = options.underTest ?? (await extensionUnderTest());
  const server = await serveVSCode(underTest.install, {
    settings: {
      ...testSettings,
      'workbench.colorTheme': themeSetting(options.theme ?? 'Dark Modern'),
      ...options.settings,
    },
    env: { ...hermeticAws, ...options.env },
    sourceExtensions: [underTest.developmentPath, ...(options.companions ?? [])].filter(
      (folder) => folder !== undefined,
    ),
    ...(underTest.extensionsDir ? { extensionsDir: underTest.extensionsDir } : {}),
  });
  return showServed({ ...server, address: server.origin + pageAddress(options.folder) }, options);
}

interface ServedWindow {
  readonly address: string;
  readonly settingsFile: string;
  readonly logsFolder: string;
  stop(): Promise<void>;
}

/** Opens a served VS Code in a new browser. Closing the window stops the server. */
export async function showServed(
  server: ServedWindow,
  options: WindowOptions,
): Promise<VSCodeWindow> {
  const browser = await launchBrowser().catch(async (error: unknown) => {
    await server.stop();
    throw error;
  });
  const close = async (): Promise<void> => {
    await browser.close();
    await server.stop();
  };
  try {
    const context = await browser.newContext({
      viewport: options.size ?? { width: 1400, height: 900 },
      deviceScaleFactor: options.scale ?? 1,
      // The bundled Chromium otherwise picks up an invalid locale from the environment.
      locale: 'en-US',
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    const page = await context.newPage();
    page.setDefaultTimeout(waitMs);
    await loadWorkbench(page, server.address);
    await page.locator('.monaco-workbench .part.statusbar').waitFor({ timeout: waitMs });
    const window = new VSCodeWindow(
      page,
      options.folder,
      options.settings ?? {},
      server.settingsFile,
      new ExtensionLog(server.logsFolder),
      close,
    );
    await window.waitForExtensionHost();
    return window;
  } catch (error) {
    await close();
    throw error;
  }
}
