import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import type { Browser } from 'playwright-core';
import { FindingsModel } from '../../../src/answers/explorerModel/findings/findingsModel';
import { InventoryModel } from '../../../src/answers/explorerModel/inventory/inventoryModel';
import { atOnce } from '../../../src/log/collections/slices';
import { AuditLog } from '../../../src/log/table/auditLog';
import { explorerStrings } from '../../../src/webview/explorer/explorerStrings';
import { findingsStrings } from '../../../src/webview/explorer/findings/findingsStrings';
import type { InventoryState } from '../../../src/webview/explorer/inventory/inventoryMessages';
import { inventoryStrings } from '../../../src/webview/explorer/inventory/inventoryStrings';
import type { FromPage, PageState, ToPage } from '../../../src/webview/explorer/messages';
import { scriptedTexts } from '../../fixtures/cluster/scriptedLog';
import { exploredLogs } from '../../fixtures/exploredCluster';
import { incident, incidentDetails } from '../../fixtures/explorerPages';
import { type BarePage, openBarePage } from '../../host/barePage';
import { launchBrowser } from '../../host/browser';
import { projectRoot } from '../../host/projectPaths';

/** The events that the stored tab showed. The ids of its incidents depend on them. */
function exploreStoredCluster() {
  const refusals = (name: string, from: number) =>
    Array.from(
      { length: 20 },
      (_, at) => `${from + 10 * at} a ${name.length}.1 LOGIN ${name} !163`,
    );
  const script = [
    ...refusals('alice', 0),
    ...refusals('bob', 20_000),
    '21000 a 9.1 LOGIN carol',
    '21000.1 b 9.1 LOGIN carol',
    '21001 a 9.1 GENERATE_KEY 7',
    '21002 a 9.1 DESTROY_OBJECT 7',
  ];
  const startUsecs = 1_798_765_051_558_000;
  return exploredLogs(
    Array.from(scriptedTexts(script, startUsecs), ([name, text]) => {
      const log = AuditLog.of(text);
      return { name, log, table: log.table };
    }),
  );
}

async function readStoredState(): Promise<PageState> {
  const file = path.join(projectRoot, 'test/fixtures/released/tabs-0.11.0.json');
  const { workspaceState } = JSON.parse(await readFile(file, 'utf8')) as {
    workspaceState: { 'explorer tabs': [{ state: PageState }] };
  };
  return workspaceState['explorer tabs'][0].state;
}

describe('the page of a cluster’s tab that version 0.11.0 stored', () => {
  let browser: Browser;
  let state: PageState;
  let view: BarePage<ToPage, FromPage>;
  before(async () => {
    browser = await launchBrowser();
    state = await readStoredState();
  });
  after(() => browser.close());
  beforeEach(async () => {
    const script = path.join(projectRoot, 'dist', 'explorer.js');
    view = await openBarePage(browser, script, { size: { width: 970, height: 710 }, state });
    await view.send({ type: 'strings', strings: explorerStrings() });
  });
  afterEach(() => view.page.close());

  const isExpanded = async (name: RegExp): Promise<boolean> =>
    (await view.page.getByRole('button', { name }).getAttribute('aria-expanded')) === 'true';

  it('has the incidents and sections of Findings open or closed as they were', async () => {
    const { facts, selection } = exploreStoredCluster();
    const findings = atOnce(new FindingsModel().buildView(facts, selection));
    await view.send({ type: 'showView', view: 'findings' });
    await view.send({
      type: 'view',
      view: 'findings',
      message: { strings: findingsStrings(), findings },
    });
    assert.deepEqual(
      await Promise.all([/^Medium bob/, /^Medium alice/, /^Assumed/].map(isExpanded)),
      [false, true, true],
    );
  });

  it('has the order, the selected row and the open group of Users', async () => {
    const { sorting, selected = '' } = state.views!.users as InventoryState;
    const users = new InventoryModel('users', exploreStoredCluster());
    atOnce(users.build());
    await view.send({ type: 'showView', view: 'users' });
    await view.send({
      type: 'view',
      view: 'users',
      message: {
        type: 'inventory',
        strings: inventoryStrings(),
        inventory: users.buildView(sorting),
        isSame: true,
        selected: users.lineOf(selected),
        top: users.lines(0, 3),
      },
    });
    await view.page.locator('.entry[aria-selected="true"]', { hasText: 'carol' }).waitFor();
    const names = await view.page.locator('.entry strong').allInnerTexts();
    assert.deepEqual(names, ['alice', 'bob', 'carol']);
    assert.equal(await isExpanded(/^2 HSMs/), true);
  });

  it('has the height of the details', async () => {
    await view.send({ type: 'showView', view: 'events' });
    await view.send({ type: 'overview', overview: incident, top: 0, selected: undefined });
    await view.send({ type: 'details', details: incidentDetails });
    assert.equal((await view.page.locator('.details').boundingBox())?.height, 248);
  });
});
