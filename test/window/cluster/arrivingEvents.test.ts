import * as assert from 'node:assert/strict';
import { appendFile } from 'node:fs/promises';
import * as path from 'node:path';
import type { Locator } from 'playwright-core';
import { startEndpoint, type Endpoint } from '../../endpoint/server';
import { auditLog, loginOf } from '../../extension/auditTexts';
import { avoidMidnight } from '../../host/avoidMidnight';
import { until } from '../../host/until';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { shortcuts } from '../shortcuts';
import { menuItem, rowAction } from '../treeActions';
import { useWindow } from '../useWindow';

const cluster = 'cluster-abcdefghij2';
/** The logins of the user `twice` make a fold. */
const firstUsers = ['ann', 'twice', 'twice', 'bob', 'cyd'];

for (const origin of ['Live', 'a growing file'] as const) {
  describe(`clicks in the explorer while events arrive from ${origin}`, () => {
    let endpoint: Endpoint;
    let count = 0;
    beforeEach(async () => {
      endpoint = await startEndpoint();
      count = 0;
    });
    afterEach(() => endpoint.stop());
    const window = useWindow(() => ({
      size: { width: 1280, height: 900 },
      settings: {
        'cloudhsm.showSample': false,
        'cloudhsm.connections': [{ name: 'prod', region: 'us-east-1', endpoint: endpoint.url }],
      },
    }));
    const explorer = new ExplorerPage(window);

    async function log(user: string, timestamp: number): Promise<void> {
      const message = loginOf(user, { sequence: count++, usecs: BigInt(timestamp) * 1000n });
      if (origin === 'Live')
        endpoint.store.seed(`/aws/cloudhsm/${cluster}`, 'hsm-a4tzqk7wnme', [
          { timestamp, message },
        ]);
      else await appendFile(path.join(window().folder ?? '', 'growing.log'), auditLog(message));
    }

    async function explore(): Promise<void> {
      for (const user of firstUsers) await log(user, Date.now() - 10_000 + count);
      if (origin === 'Live') {
        await window().showSideBar('CloudHSM');
        await window().expandTreeRow('prod');
        await rowAction(window(), cluster, 'Show Live Events');
        await until('the live tail is open', () => endpoint.live.count === 1);
      } else {
        await window().openFile('growing.log');
        await window().page.getByText('Open log decoded').waitFor();
        await window().page.keyboard.press(shortcuts.rawOrDecoded);
      }
      await explorer.waitForReplay();
      await arrive();
    }

    /** Adds an event, which pushes all rows down. */
    async function arrive(user = `new_${count}`): Promise<void> {
      await log(user, Date.now());
      await explorer.waitForCoverage(new RegExp(`\\b${count} events`));
      await explorer.row(user).waitFor();
    }

    /** An event arrives between press and release. */
    async function clickSlowly(target: Locator): Promise<void> {
      await target.hover();
      await window().page.mouse.down();
      await arrive();
      await window().page.mouse.up();
    }

    const waitForDetails = (user: string): Promise<void> =>
      explorer.page.locator('.details pre', { hasText: user }).waitFor();

    it('selects and folds the row that was pressed, and follows its link', async () => {
      await explore();
      const row = await explorer.row('bob').elementHandle();
      await clickSlowly(explorer.row('bob').locator('.time'));
      await waitForDetails('bob');
      await explorer.waitForSelection('bob');
      assert.equal(await row.getAttribute('aria-selected'), 'true', 'the row keeps its element');
      await takePicture(window(), `arriving-${origin === 'Live' ? 'live' : 'file'}`);

      await clickSlowly(explorer.row('twice').locator('.mark'));
      await explorer.page.locator('.row.open.selected', { hasText: 'twice' }).waitFor();
      assert.equal(await explorer.page.locator('.row.inner').count(), 2);
      await clickSlowly(explorer.row('twice').locator('.mark'));
      await explorer.page.locator('.row.closed.selected', { hasText: 'twice' }).waitFor();

      await clickSlowly(explorer.row('cyd').getByRole('button', { name: 'cyd' }));
      await explorer.waitForCoverage(/^1 of /);
      assert.equal(await explorer.search.inputValue(), 'user:cyd');
    });

    it('keeps the element of a fold that grows, and applies a filter that was redrawn', async () => {
      await explore();
      // No fold spans two days.
      await avoidMidnight();
      await arrive('again');
      const row = await explorer.row('again').elementHandle();
      await arrive('again');
      await until('the row counts both logins', async () => (await row.innerText()).includes('2×'));
      await clickSlowly(explorer.page.locator('.facets').getByRole('button', { name: 'twice' }));
      await explorer.waitForCoverage(/^2 of /);
    });

    it('copies the rows for which the menu was opened', async () => {
      await explore();
      await explorer.row('cyd').locator('.time').click();
      await waitForDetails('cyd');
      await explorer
        .row('bob')
        .locator('.time')
        .click({ modifiers: ['Shift'] });
      await arrive();
      await explorer.row('cyd').locator('.time').click({ button: 'right' });
      await arrive();
      await menuItem(window(), /^Copy(?! Link)/);
      const clipboard = () => window().page.evaluate<string>('navigator.clipboard.readText()');
      await until('rows are copied', async () => (await clipboard()) !== '');
      const users = (await clipboard()).split('\n').map((line) => line.split('\t')[1]);
      assert.deepEqual(users, ['cyd', 'bob']);
    });
  });
}
