import * as assert from 'node:assert/strict';
import { themeSetting } from '../../host/themeSetting';
import { until } from '../../host/until';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

describe('a search in the window', () => {
  const window = useWindow(() => ({ size: { width: 1280, height: 800 } }));
  const explorer = new ExplorerPage(window);

  async function openSample(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await explorer.open('cluster-sampledemo2');
    await explorer.waitForFindings();
  }

  it('names a term that excludes nothing, and runs the correction on a click', async () => {
    await openSample();
    await explorer.find('failed login or logout -user:payment_app');
    const diagnosis = explorer.page.locator('.diagnosis');
    await diagnosis.getByText('read as “failed (login or logout)').waitFor();
    assert.match(await diagnosis.innerText(), /“user:payment_app”, so that excludes nothing/);
    assert.deepEqual(await explorer.page.locator('.below .operator').allInnerTexts(), ['or', '-']);
    await takePicture(window(), 'search-beside-results');
    await assertAccessible(explorer.page);
    await diagnosis.getByRole('button', { name: /-user:payments_app$/ }).click();
    await explorer.waitForCoverage(/^12 of 900 /);
    assert.equal(await explorer.search.inputValue(), 'failed login or logout -user:payments_app');
  });

  it('asks for another time, and replaces the period of the search with it', async () => {
    await openSample();
    await explorer.find('failed since:1h');
    await explorer.page.getByRole('button', { name: 'Time: Last hour' }).click();
    await explorer.page.getByText('Other Time…').click();
    const prompt = window().page.locator('.quick-input-widget');
    await prompt.getByText('The time zone is UTC').first().waitFor();
    await prompt.locator('input[type="text"]').fill('soon');
    await prompt.getByText('Type two times').first().waitFor();
    await prompt.locator('input[type="text"]').fill('2026-03-12 03:00 to 04:00');
    await prompt.getByText('From March 12, 2026, 03:00:00 UTC to').first().waitFor();
    await takePicture(window(), 'other-time');
    await window().enter('2026-03-12');
    const wanted = 'failed since:2026-03-12T00:00:00Z until:2026-03-13T00:00:00Z';
    await until('the day is set', async () => (await explorer.search.inputValue()) === wanted);
  });

  it('explains why a regular expression finds nothing, and offers an equivalent search', async () => {
    await changeSettings(window(), { 'workbench.colorTheme': themeSetting('Light Modern') });
    await openSample();
    await explorer.find('/CN_LOG(IN|OUT)/');
    const empty = explorer.page.locator('.empty', { hasText: 'looks like a regular expression' });
    await empty.waitFor();
    assert.ok(await explorer.page.locator('.diagnosis').isHidden());
    await takePicture(window(), 'search-empty-light');
    await empty.getByRole('button', { name: 'CN_LOGIN|CN_LOGOUT' }).click();
    await explorer.waitForCoverage(/^287 of 900 /);
  });
});
