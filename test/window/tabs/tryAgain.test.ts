import * as assert from 'node:assert/strict';
import { labHsm } from '../../fixtures/labStreams';
import { until } from '../../host/until';
import { takePicture } from '../pictures';
import { rowAction, rowMenu } from '../treeActions';
import { labCluster, TabLab } from './tabLab';

describe('Try Again in a tab, after a reload with expired credentials', () => {
  const lab = new TabLab();
  const { window, explorer } = lab;

  it('also repeats the failed lists, fetches and safety checks, but nothing that is billed', async () => {
    const operations = () => lab.endpoint.requests.map(({ operation }) => operation);
    const incomplete = window().page.locator('.statusbar-item', { hasText: 'Incomplete fetch' });
    await lab.showStreams();
    await explorer.open(labCluster);
    await explorer.waitForReplay();
    await rowMenu(window(), labHsm(1), 'Open Stream as Raw Text');
    await window().waitForEditor(labHsm(1));
    await rowAction(window(), 'Health', 'Show Health');
    await explorer.page.locator('.status', { hasText: 'Read on' }).waitFor();

    const recover = lab.endpoint.faults.add({ kind: 'expiredToken' });
    await window().reload();
    await explorer.page.locator('.faults', { hasText: 'expired' }).waitFor();
    await lab.clickTab(labHsm(1));
    await incomplete.waitFor();
    lab.endpoint.requests.length = 0;
    await window().page.locator('.tab').first().click();
    await explorer.waitForCoverage(/^16 events.*fetched up to.*expired/);
    await until('the safety check has failed', () => operations().includes('LookupEvents'));
    await window().expandTreeRow('prod');
    await window().treeRow('Renew them, restart VS Code');
    await takePicture(window(), 'explorer-expired');

    recover();
    lab.deliver(1, 2);
    lab.endpoint.requests.length = 0;
    await explorer.page.getByRole('button', { name: 'Try Again' }).click();
    await explorer.waitForCoverage(/^18 events(?!.*expired)/);
    await window().treeRow(labCluster);
    await until('the safety check is repeated', () => operations().includes('LookupEvents'));
    await lab.clickTab(labHsm(1));
    await until('the raw stream has the new events', async () => {
      await window().page.keyboard.press('Control+End');
      return (await window().lineTexts()).some((line) => line.endsWith('0x7'));
    });
    await incomplete.waitFor({ state: 'hidden' });
    assert.deepEqual(
      operations().filter((name) => /Metric|^Start/.test(name)),
      [],
    );
  });
});
