/**
 * Opens VS Code with the extension, the sample and a local endpoint. scripts/start.mjs parses the
 * arguments and passes them as JSON.
 */
import * as path from 'node:path';
import { LiveCluster } from '../endpoint/liveCluster/liveCluster';
import { region } from '../endpoint/liveCluster/resources';
import { startEndpoint } from '../endpoint/server';
import { runProgram } from './runProgram';
import { canOpenDesktop, downloadDesktop, findInstalledDesktop } from './desktop';
import { projectRoot } from './projectPaths';
import { quietSettings } from './quietSettings';
import { unpackSampleLog } from './sampleFolder';
import { servingObstacle } from './servedInstall';
import { startDesktop } from './startDesktop';
import { startPicture } from './startPicture';
import { startServed } from './startServed';
import { themeSetting, type Theme } from './themeSetting';
import { vscodeVersionNamed } from './vscodeVersions';

export interface StartOptions {
  /** Absolute path. Default: a folder with a raw log of the sample. */
  readonly folder?: string;
  readonly browser: boolean;
  readonly port?: number;
  /** Absolute path. */
  readonly screenshot?: string;
  /** The screenshot is of the decoded view. */
  readonly decoded: boolean;
  readonly theme: Theme;
  readonly size: { readonly width: number; readonly height: number };
  readonly vscode: string;
}

/** An extension that shows the sample and offers the tutorial as the window starts. */
const opener = path.join(projectRoot, 'test', 'host', 'opener');

async function main(): Promise<void> {
  const options = JSON.parse(process.argv[2] ?? '{}') as StartOptions;
  const endpoint = await startEndpoint();
  const cluster = new LiveCluster(endpoint, Date.now());
  setInterval(() => cluster.advanceTo(Date.now()), 1000).unref();
  const rawLog = await unpackSampleLog();
  // Someone who names a folder wants to see its files. A screenshot is always of the sample.
  const showsSample = options.folder === undefined || options.screenshot !== undefined;
  const scene = {
    folder: options.folder ?? path.dirname(rawLog),
    extensions: [projectRoot, opener],
    settings: {
      ...quietSettings,
      ...(showsSample && { 'opener.sampleLog': rawLog }),
      // What the tutorial has its reader open must not cover it.
      'workbench.editor.autoLockGroups': { 'vscode.markdown.preview.editor': true },
      'workbench.colorTheme': themeSetting(options.theme),
      'cloudhsm.connections': [{ name: 'local endpoint', region, endpoint: endpoint.url }],
    },
  };
  try {
    const desktop = options.browser || options.screenshot ? undefined : await desktopOf(options);
    if (options.screenshot) await startPicture(scene, { ...options, file: options.screenshot });
    else if (desktop) await startDesktop(scene, desktop);
    else await startServed(scene, options);
  } finally {
    await endpoint.stop();
  }
}

/** The installed desktop VS Code. Where none can be served, one is downloaded instead. */
async function desktopOf({ vscode }: StartOptions): Promise<string | undefined> {
  const installed = canOpenDesktop() ? findInstalledDesktop() : undefined;
  if (installed !== undefined || servingObstacle === undefined) return installed;
  return downloadDesktop(vscodeVersionNamed(vscode));
}

runProgram(main);
