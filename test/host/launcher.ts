/**
 * A stand-in for the desktop VS Code executable. It takes the same arguments from
 * `@vscode/test-electron`, runs the tests in a served VS Code in headless Chromium, prints their
 * console output and exits with their code.
 */
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import { format } from 'node:util';
import { launchBrowser, noAnimations } from './browser';
import { exitOnSignals } from './childProcess';
import { launchArguments } from './launchArguments';
import { automationAddress } from './pageAddress';
import type { Settings } from './quietSettings';
import { installServer } from './servedInstall';
import { serveVSCode } from './servedVSCode';
import { testEnvironment } from './testEnvironment';
import { vscodeVersionNamed } from './vscodeVersions';
import { loadWorkbench } from './workbenchPage';

/** Expected noise from a VS Code without native modules or a marketplace. */
const expectedNoise =
  /spdlog|native-watchdog|ripgrep|serviceWorker|builtin extensions|connection token|Creating a socket/;

function firstLines(text: string): string {
  return text.split('\n').slice(0, 12).join('\n');
}

async function main(): Promise<number> {
  const args = launchArguments(process.argv.slice(2));
  if (!args.extensionTestsPath) throw new Error('--extensionTestsPath is missing.');
  const version = vscodeVersionNamed(process.env[testEnvironment.vscode] ?? '');
  const server = await serveVSCode(await installServer(version), {
    automation: true,
    settings: args.userDataDir ? await userSettings(args.userDataDir) : {},
    ...(args.extensionsDir ? { extensionsDir: args.extensionsDir } : {}),
  });
  const browser = await launchBrowser();
  const page = await browser.newPage({ viewport: { width: 800, height: 900 } });

  const exitCode = new Promise<number>((resolve, reject) => {
    page.exposeFunction('codeAutomationExit', resolve).catch(reject);
    page.once('crash', () => reject(new Error('The page of VS Code crashed.')));
    server.ended.then((code) => reject(new Error(`VS Code's server ended (${code}).`)), reject);
  });
  // The workbench, extension host and tests share one console. Keep it in case of failure.
  const consoleLines: string[] = [];
  await page.exposeFunction('codeAutomationLog', (type: string, logArgs: unknown[]) => {
    const text = format(...logArgs);
    if (!expectedNoise.test(text)) consoleLines.push(`[${type}] ${firstLines(text)}`);
  });
  const content = {
    extensionDevelopmentPaths: args.extensionDevelopmentPaths,
    extensionTestsPath: args.extensionTestsPath,
    ...(args.folder ? { folder: args.folder } : {}),
  };
  try {
    await loadWorkbench(
      page,
      server.origin + automationAddress(`127.0.0.1:${server.port}`, content),
    );
    // Hide the window to save software rendering.
    await page.addStyleTag({ content: `body { opacity: 0 } ${noAnimations}` });
    const code = await exitCode;
    if (code === 0) consoleLines.length = 0;
    return code;
  } finally {
    for (const line of consoleLines) console.log(line);
    await browser.close();
    await server.stop();
  }
}

/** The settings that a desktop VS Code would read from its user data folder. */
async function userSettings(userDataDir: string): Promise<Settings> {
  const text = await readFile(path.join(userDataDir, 'User', 'settings.json'), 'utf8');
  return JSON.parse(text) as Settings;
}

exitOnSignals();
main().then(
  (code) => process.exit(code),
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
