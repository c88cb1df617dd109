import * as assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import type { Frame } from 'playwright-core';
import { until } from '../../host/until';
import { labCluster, TabLab } from './tabLab';

describe('an explorer’s tab that is split', () => {
  const lab = new TabLab();
  const { window, explorer } = lab;

  /** The pages from left to right. */
  async function listPages(): Promise<readonly Frame[]> {
    const found: { frame: Frame; x: number }[] = [];
    for (const frame of window().page.frames()) {
      const search = frame.locator('.ask input');
      const box = (await search.isVisible().catch(() => false)) && (await search.boundingBox());
      if (box) found.push({ frame, x: box.x });
    }
    return found.toSorted((one, other) => one.x - other.x).map(({ frame }) => frame);
  }

  function waitForPages(...wanted: readonly string[]): Promise<void> {
    const describePage = async (page: Frame): Promise<string> => {
      const view = await page.locator('h1').textContent();
      return `${view}: ${await page.locator('.ask input').inputValue()}`;
    };
    return until(`the pages show ${wanted.join(', ')}`, async () =>
      isDeepStrictEqual(await Promise.all((await listPages()).map(describePage)), wanted),
    );
  }

  async function openCluster(): Promise<void> {
    await lab.showStreams();
    await explorer.open(labCluster);
    await explorer.waitForCoverage(/^16 events/);
  }

  /** VS Code polls for the focus of a page, so it notices a click there late, or not at all just after a split. */
  function activateGroup(index: number): Promise<void> {
    const group = window().page.locator('.editor-group-container').nth(index);
    return until(`the editor group ${index} is active`, async () => {
      await group.locator('.tab .label-name').click();
      return group.and(window().page.locator('.active')).isVisible();
    });
  }

  const split = () => window().runCommand('View: Split Editor Right');

  it('passes on its search and view, and each tab keeps its own after a reload', async () => {
    await openCluster();
    await explorer.find('logout');
    await explorer.page.getByRole('tab', { name: /^Users/ }).click();
    await split();
    await waitForPages('Users: logout', 'Users: logout');
    const [left, right] = await listPages();
    await right!.getByRole('tab', { name: /^Events/ }).click();
    await right!.locator('.ask input').fill('login');
    await right!.locator('.coverage', { hasText: /^16 events/ }).waitFor();
    await activateGroup(1);
    await left!.getByRole('tab', { name: /^Keys/ }).click();
    await activateGroup(0);
    await split();
    await waitForPages('Keys: logout', 'Keys: logout', 'Events: login');
    await window().reload();
    await waitForPages('Keys: logout', 'Keys: logout', 'Events: login');
  });

  it('shares its billed session, which ends with the tab that began it', async () => {
    await openCluster();
    await explorer.page.getByRole('button', { name: 'Live', exact: true }).click();
    await lab.waitForBilledSessions(1);
    await split();
    await waitForPages('Events: ', 'Events: ');
    const [, right] = await listPages();
    await right!.getByRole('button', { name: 'Live', pressed: true }).waitFor();
    await window().page.locator('.tab').first().click({ button: 'middle' });
    await lab.waitForBilledSessions(0);
    lab.deliver(1, 2);
    await right!.locator('.coverage', { hasText: /^18 events/ }).waitFor();
    const starts = lab.endpoint.requests.filter(({ operation }) => operation === 'StartLiveTail');
    assert.equal(starts.length, 1);
  });
});
