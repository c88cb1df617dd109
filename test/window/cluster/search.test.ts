import * as assert from 'node:assert/strict';
import { themeSetting } from '../../host/themeSetting';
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
