// The sample cluster in VS Code's own tree and text editor.
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { SampleSource } from '../../src/sources/sample/sampleSource';
import { fillWithSample } from '../endpoint/sampleData';
import { startEndpoint } from '../endpoint/server';
import { projectRoot } from '../host/projectPaths';
import { askCompanion } from '../window/companionRequest';
import { shortcuts } from '../window/shortcuts';
import { rowMenu } from '../window/treeActions';
import type { VSCodeWindow } from '../window/vscodeWindow';
import {
  cropAround,
  cropToEditor,
  drag,
  hideSideBar,
  type Crop,
  takeWhenStill,
} from './windowScene';

export const cluster = 'cluster-sampledemo2';
export const stream = 'hsm-a4tzqk7wnme';

export async function expandSample(window: VSCodeWindow): Promise<void> {
  await window.showSideBar('CloudHSM');
  await window.expandTreeRow('Sample cluster');
  await window.expandTreeRow(cluster);
  await window.treeRow(stream);
}

/** @param widerBy pixels to add to the sidebar, so that no row is cut short */
export async function showClusters(window: VSCodeWindow, widerBy = 110): Promise<Crop> {
  await expandSample(window);
  await window.treeRow('Connect to AWS…');
  await window.treeRow('Health');
  const sideBar = window.page.locator('.part.sidebar');
  const box = await cropAround(sideBar);
  await drag(window, { ...box, x: box.x + box.width, width: 2 }, widerBy, 0);
  return { ...(await cropAround(sideBar)), height: 230 };
}

export async function showStreamMenu(window: VSCodeWindow): Promise<Crop> {
  const { page } = window;
  await showClusters(window, 340);
  await (await window.treeRow(stream)).click({ button: 'right', position: { x: 380, y: 14 } });
  await page.getByRole('menuitem', { name: 'Open Stream Decoded' }).hover();
  const crop = await cropAround(
    page.locator('.activitybar .action-item.checked'),
    page.locator('.part.sidebar .composite.title'),
    page.getByRole('menu'),
  );
  return { ...crop, height: crop.height + 16 };
}

async function readStream(): Promise<string> {
  const file = path.join(projectRoot, 'sample', cluster, `${stream}.log.gz`);
  return gunzipSync(await readFile(file)).toString();
}

async function openRawLog(window: VSCodeWindow, text: string): Promise<void> {
  const file = path.join(window.folder ?? '', `${stream}.log`);
  await writeFile(file, text);
  await hideSideBar(window);
  await window.openFile(file);
  await window.page.locator('.statusbar-item', { hasText: /\d+ failed/ }).waitFor();
}

export async function showOpcodeHover(window: VSCodeWindow): Promise<Crop> {
  const text = await readStream();
  const theft = text.lastIndexOf('CN_WRAP_KEY', text.lastIndexOf(': 262155'));
  const line = text.slice(0, theft).split('\n').length;
  await openRawLog(window, text);
  await window.goToLine(line);
  // The hover closes if the hints or the finding are drawn after it.
  await window.page
    .locator('.view-line', { hasText: /Wrap\skey.*\(inferred\)/ })
    .first()
    .waitFor();
  await window.page.locator('.squiggly-warning').first().waitFor();
  await takeWhenStill(window, await cropToEditor(window));
  assert.match(await window.hover('CN_WRAP_KEY', line), /signing_app.*exported/s);
  return cropToEditor(window);
}

/** The log begins just before its first failure, because the count stands above the first line. */
export async function showFailureHover(window: VSCodeWindow): Promise<Crop> {
  const response = 'RET_USER_LOGIN_FAILURE';
  const events = (await readStream()).split(/^(?=Time: )/m);
  const first = events.findIndex((event) => event.includes(response));
  await openRawLog(window, events.slice(first - 1).join(''));
  // In a narrow window, the hover would overlap the activity bar, and hints would be cut off.
  const settings = { 'workbench.activityBar.location': 'hidden', 'cloudhsm.inlayHints': 'off' };
  await askCompanion(window.settingsFile, { settings });
  await window.page.locator('.part.activitybar').waitFor({ state: 'hidden' });
  await window.page.locator('.codelens-decoration', { hasText: /\d+\sfailed/ }).waitFor();
  assert.match(await window.hover(response), /Wrong password.*What to do/s);
  return { ...(await cropToEditor(window)), x: 0, width: window.page.viewportSize()?.width ?? 0 };
}

export async function showQueryResult(window: VSCodeWindow): Promise<Crop> {
  const { page } = window;
  const endpoint = await startEndpoint();
  try {
    await fillWithSample(endpoint, new SampleSource());
    const connection = { name: 'prod', region: 'us-east-1', endpoint: endpoint.url };
    const settings = { 'cloudhsm.showSample': false, 'cloudhsm.connections': [connection] };
    await askCompanion(window.settingsFile, { settings });
    await window.showSideBar('CloudHSM');
    await window.expandTreeRow('prod');
    await rowMenu(window, cluster, 'Query with Logs Insights', 'Browse');
    await window.pick('Failed logins by user');
    await page.locator('.codelens-decoration', { hasText: 'Run Query' }).waitFor();
    await window.runCommand('CloudHSM: Change the Range of This Query…');
    await page.locator('.quick-input-title', { hasText: 'range' }).waitFor();
    await window.enter('2026-03-01 to 2026-04-30');
    await window.line('# range: 2026-03-01');
    await page.keyboard.press(shortcuts.runQuery);
    await window.waitForEditor('.hsmresult');
    await window.line('payments_app');
    await window.line('Scanned');
    await hideSideBar(window);
    return { ...(await cropToEditor(window)), height: 250 };
  } finally {
    await endpoint.stop();
  }
}
