// The sample cluster in the explorer, reached as the tutorial says.
import { ExplorerPage } from '../window/explorerPage';
import type { VSCodeWindow } from '../window/vscodeWindow';
import { cluster, expandSample, stream } from './editorScenes';
import { cropAround, cropToEditor, drag, hideSideBar, type Crop } from './windowScene';

async function explore(window: VSCodeWindow, row = cluster): Promise<ExplorerPage> {
  const explorer = new ExplorerPage(() => window);
  await expandSample(window);
  await explorer.open(row);
  await window.page.mouse.move(1, 1);
  await explorer.page
    .locator('.banners .isIncident', { hasText: 'payments_app was refused' })
    .waitFor();
  await explorer.row('Login failed').waitFor();
  return explorer;
}

async function openFindings(window: VSCodeWindow): Promise<ExplorerPage> {
  const explorer = await explore(window);
  await hideSideBar(window);
  await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
  await explorer.findings.getByText('What to do').first().waitFor();
  await window.page.mouse.move(1, 1);
  return explorer;
}

export async function showExplorer(window: VSCodeWindow): Promise<Crop> {
  await (await explore(window)).waitForCoverage('None missing');
  return cropAround(window.page.locator('.part.activitybar'), window.page.locator('.part.editor'));
}

export async function showEvents(window: VSCodeWindow): Promise<Crop> {
  await explore(window);
  await hideSideBar(window);
  return cropToEditor(window);
}

export async function showStream(window: VSCodeWindow): Promise<Crop> {
  const explorer = await explore(window, stream);
  await hideSideBar(window);
  await explorer.scope.getByText(stream).waitFor();
  return cropAround(window.page.locator('.part.editor'));
}

export async function showFindings(window: VSCodeWindow): Promise<Crop> {
  await openFindings(window);
  return cropToEditor(window);
}

export async function showTheft(window: VSCodeWindow): Promise<Crop> {
  const { findings } = await openFindings(window);
  await findings.getByText('wrapped with key').first().waitFor();
  return cropToEditor(window);
}

export async function showTheftEvents(window: VSCodeWindow): Promise<Crop> {
  const explorer = await openFindings(window);
  await explorer.findings.getByText('Show 10 events').click();
  await explorer.row('Exported key release-signing').locator('.time').click();
  await explorer.page.locator('.details', { hasText: 'CN_WRAP_KEY' }).waitFor();
  const hiddenPixels = Math.max(...(await explorer.hiddenDetails()));
  await drag(window, await cropAround(explorer.page.locator('.splitter')), 0, -hiddenPixels);
  return cropToEditor(window);
}

export function showStolenKey(window: VSCodeWindow): Promise<Crop> {
  return showKey(window, 262155, /created on March\s3.*exported on April\s16.*on 2 HSMs/);
}

export function showDeletedKey(window: VSCodeWindow): Promise<Crop> {
  return showKey(window, 262152, /created .* by .*exported on/);
}

async function showKey(window: VSCodeWindow, handle: number, history: RegExp): Promise<Crop> {
  const explorer = await explore(window);
  await hideSideBar(window);
  await explorer.find(`key:${handle}`);
  await explorer.page.locator('.banners', { hasText: history }).waitFor();
  await explorer.row('Exported key').waitFor();
  await explorer.search.blur();
  return cropToEditor(window);
}
