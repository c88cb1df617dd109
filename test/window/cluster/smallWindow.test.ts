import * as assert from 'node:assert/strict';
import { until } from '../../host/until';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';

describe('the explorer at 200 % zoom on a laptop, with the sidebar open', () => {
  const window = useWindow();
  const explorer = new ExplorerPage(window);

  /** The rows of events that nothing covers or cuts off. */
  const countRowsInSight = (): Promise<number> =>
    explorer.page.locator('.table .rows').evaluate(`{
      const heading = document.querySelector('.table > .day:not([hidden])');
      const { top, bottom } = document.querySelector('.table .rows').getBoundingClientRect();
      const from = heading?.getBoundingClientRect().bottom ?? top;
      [...document.querySelectorAll('.table .rows .event')]
        .map((row) => row.getBoundingClientRect())
        .filter((row) => row.top >= from - 1 && row.bottom <= Math.min(bottom, innerHeight) + 1).length;
    }`);
  const waitForThreeRows = (): Promise<void> =>
    until('three rows are in sight', async () => (await countRowsInSight()) >= 3);

  it('has room for the text of a search beside the name of a stream', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('cluster-sampledemo2');
    await explorer.open('hsm-c2pmvg5lsoa');
    await explorer.waitForFindings();
    await explorer.find('by:payments_app');
    await window().page.setViewportSize({ width: 683, height: 384 });
    await explorer.page.locator('.chart').waitFor({ state: 'hidden' });
    await takePicture(window(), 'small-search');
    const { width } = (await explorer.search.boundingBox())!;
    assert.ok(width >= 80, `the search box is ${width} pixels wide`);
    await waitForThreeRows();
  });

  it('has three rows in sight, also above details that can be read', async () => {
    await window().showSideBar('CloudHSM');
    await explorer.open('cluster-sampledemo2');
    await explorer.waitForFindings();
    await window().page.setViewportSize({ width: 683, height: 384 });
    await explorer.page.locator('.chart').waitFor({ state: 'hidden' });
    await takePicture(window(), 'small-rows');
    await waitForThreeRows();
    assert.ok(await window().page.locator('.part.sidebar').isVisible());
    await assertAccessible(explorer.page);

    await explorer.page.locator('.rows .event .time').nth(1).click();
    await explorer.page.locator('.details h2').waitFor();
    await takePicture(window(), 'small-details');
    await waitForThreeRows();
    const { height } = (await explorer.page.locator('.details').boundingBox())!;
    assert.ok(height >= 80, `the details are ${height} pixels high`);
    await assertAccessible(explorer.page);

    await explorer.page.getByRole('treegrid').press('Home');
    await explorer.page.locator('.rows .event').first().hover();
    await window().page.mouse.wheel(0, 5);
    await explorer.page.locator('.table > .day .quiet', { hasText: /^today$/ }).waitFor();
  });
});
