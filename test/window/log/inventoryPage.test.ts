import * as path from 'node:path';
import type { Browser } from 'playwright-core';
import { InventoryModel } from '../../../src/answers/explorerModel/inventory/inventoryModel';
import { atOnce } from '../../../src/log/collections/slices';
import { explorerStrings } from '../../../src/webview/explorer/explorerStrings';
import type { ToInventory } from '../../../src/webview/explorer/inventory/inventoryMessages';
import { inventoryStrings } from '../../../src/webview/explorer/inventory/inventoryStrings';
import type { FromPage, ToPage } from '../../../src/webview/explorer/messages';
import { scriptedLogs } from '../../fixtures/cluster/scriptedLog';
import { exploredText } from '../../fixtures/exploredCluster';
import { openBarePage } from '../../host/barePage';
import { launchBrowser } from '../../host/browser';
import { projectRoot } from '../../host/projectPaths';

describe('the Users view in a page that was loaded again', () => {
  let browser: Browser;
  before(async () => {
    browser = await launchBrowser();
  });
  after(() => browser.close());

  it('scrolls to the selected user, even if it had to wait for its table', async () => {
    const script = path.join(projectRoot, 'dist', 'explorer.js');
    const size = { width: 970, height: 400 };
    const view = await openBarePage<ToPage, FromPage>(browser, script, { size });
    const logins = Array.from({ length: 99 }, (_, at) => `${at} a ${at + 1}.1 LOGIN app_${at}`);
    const users = new InventoryModel('users', exploredText(scriptedLogs(...logins)[0]!.log.text));
    const show = (): Promise<void> => {
      const message: ToInventory = {
        type: 'inventory',
        strings: inventoryStrings(),
        inventory: users.buildView(undefined),
        isSame: true,
        selected: users.lineOf('user:app_80'),
        top: users.lines(0, logins.length),
      };
      return view.send({ type: 'view', view: 'users', message });
    };
    await view.send({ type: 'strings', strings: explorerStrings() });
    await view.send({ type: 'showView', view: 'users' });
    await show();
    atOnce(users.build());
    await show();
    await view.page.locator('.entry[aria-selected="true"]', { hasText: 'app_80' }).waitFor();
  });
});
