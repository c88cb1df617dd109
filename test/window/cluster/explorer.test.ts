import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import { skipWithoutBundledFonts } from '../../host/chromium';
import { themeSetting } from '../../host/themeSetting';
import { assertAccessible } from '../accessibility';
import { ExplorerPage } from '../explorerPage';
import { takePicture } from '../pictures';
import { editorAction, menuItem } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';

const cluster = 'cluster-sampledemo2';

describe('the explorer of a cluster', () => {
  const window = useWindow(() => ({ size: { width: 1280, height: 800 } }));
  const explorer = new ExplorerPage(window);

  async function explore(search?: string): Promise<void> {
    await window().showSideBar('CloudHSM');
    await explorer.open(cluster);
    await explorer.waitForFindings();
    if (search !== undefined) await explorer.find(search);
  }

  async function selectCreation(): Promise<void> {
    await explore('key:262152');
    await explorer.row('Created key').locator('.time').click();
    await explorer.page.getByRole('heading', { name: /^Created key/ }).waitFor();
  }

  it('shows the top incident in a banner, and its events and details on a click @journey', async () => {
    await explore();
    await explorer.waitForReplay();
    const banners = explorer.page.locator('.banners p');
    await banners.first().waitFor();
    assert.match(
      (await banners.allTextContents()).join('\n'),
      /^high: .*payments_app was refused .*today at 18:31, ongoingand \d+ moreShow \d+ events$/,
    );
    assert.equal(await explorer.page.locator('.details').isVisible(), false);
    await explorer.row('wrong password').locator('.flag').click();
    await explorer.page.getByRole('heading', { name: /Login failed/ }).waitFor();
    await takePicture(window(), 'explorer-cluster');
    await explorer.row('probably locks').locator('.time').click();
    await explorer.page.getByText('fifth wrong password').waitFor();
    await explorer.page.getByRole('button', { name: /^Show \d+ events$/ }).click();
    await explorer.page.getByRole('button', { name: 'Back', exact: true }).waitFor();
    await explorer.row('wrong password').locator('.time').click();
    await explorer.page.getByRole('heading', { name: /Login failed/ }).waitFor();
    await takePicture(window(), 'explorer-incident');
  });

  it('has room for eight events above the whole details of a failed login', async function () {
    skipWithoutBundledFonts(this);
    await explore();
    await explorer.row('wrong password').locator('.flag').click();
    await explorer.page.getByRole('heading', { name: /Login failed/ }).waitFor();
    const { y: edge } = (await explorer.page.locator('.details').boundingBox())!;
    const row = (await explorer.page.locator('.rows .event').nth(7).boundingBox())!;
    assert.ok(row.y + row.height <= edge, '8 events are above the details');
    assert.deepEqual(await explorer.hiddenDetails(), [0, 0]);
    await explorer.row('probably locks').locator('.time').click();
    await explorer.page.getByText('fifth wrong password').waitFor();
    assert.deepEqual(await explorer.hiddenDetails(), [0, 0]);
  });

  it("filters, shows surrounding events and copies from a row's menu, by mouse or keyboard", async () => {
    const { page } = window();
    const waitForSearch = (text: string) =>
      explorer.page.locator('.below', { hasText: new RegExp(`^${text}$`) }).waitFor();
    await explore('key:262155');
    await explorer.row('Exported').locator('.time').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Copy Link' }).waitFor();
    await takePicture(window(), 'explorer-menu');
    await menuItem(window(), 'Only This Opcode');
    await waitForSearch('key:262155 opcode:CN_WRAP_KEY');
    await explorer.row('Exported').locator('.time').click();
    await page.keyboard.press('Shift+F10');
    await menuItem(window(), 'Show Surrounding Events');
    await waitForSearch('since:\\S+ until:\\S+');
    await explorer.row('Changed the password').waitFor();
    await explorer.waitForSelection('Exported');
    await explorer.page.locator('.grid:focus').press('ContextMenu');
    await menuItem(window(), /^Copy$/);
    await explorer.page.locator('.toast', { hasText: 'Copied' }).waitFor();
    assert.match(
      await page.evaluate<string>('navigator.clipboard.readText()'),
      /20\d\d, [\d:.]+ UTC\tsigning_app \(inferred\)\tExported/,
    );
    await explorer.page.locator('.grid:focus').press('Escape');
    await waitForSearch('key:262155 opcode:CN_WRAP_KEY');
  });

  it('copies a link that opens the same search and event', async () => {
    await explore('key:262155 opcode:CN_WRAP_KEY');
    await explorer.row('Exported').locator('.time').click({ button: 'right' });
    await menuItem(window(), 'Copy Link');
    const link = await explorer.waitForCopiedLink();
    await window().runCommand('View: Close All Editors');
    await explorer.openLink(link);
    await explorer.page.getByRole('heading', { name: /^Exported/ }).waitFor();
    assert.equal(await explorer.search.inputValue(), 'key:262155 opcode:CN_WRAP_KEY');
  });

  it('saves a search in the workspace settings, and suggests it by name', async () => {
    await explore('key:262155 opcode:CN_WRAP_KEY');
    await explorer.page.getByRole('button', { name: 'Save This Search…' }).click();
    await window().enter('The stolen key');
    await explorer.page.locator('.toast', { hasText: 'Saved' }).waitFor();
    const settings = await readFile(
      path.join(window().folder!, '.vscode', 'settings.json'),
      'utf8',
    );
    assert.match(settings, /"The stolen key": "key:262155 opcode:CN_WRAP_KEY"/);
    await explorer.search.fill('stolen');
    await explorer.page.getByRole('option', { name: /^The stolen key/ }).click();
    assert.equal(await explorer.search.inputValue(), 'key:262155 opcode:CN_WRAP_KEY');
  });

  it('opens Findings from the banner, with ongoing incidents and routine activity', async () => {
    await explore('key:262155');
    const { findings, page } = explorer;
    await page.getByRole('button', { name: 'Clear the Search' }).click();
    await explorer.search.press('Enter');
    await page.getByRole('button', { name: 'and 10 more' }).click();
    await page
      .getByRole('tab', { name: 'Findings, 11 incidents to review', selected: true })
      .waitFor();
    const first = findings.getByRole('region', { name: 'Happening now' }).locator('.incident');
    await first.getByText('What to do').waitFor();
    assert.match(await first.innerText(), /^High\s.*payments_app.*\sSince 18:31/);
    await first.locator('.steps .why').first().waitFor();
    await findings
      .getByRole('row', { name: /payments_app Exports session keys About 2/ })
      .waitFor();
    await findings.getByText('It needs 90 days of log').waitFor();
    await window().page.mouse.move(200, 600);
    await page.locator('.toast').waitFor({ state: 'hidden' });
    await takePicture(window(), 'findings-dark');
    await window().runCommand('CloudHSM: Copy Event as JSON');
    await window().notification('Select an event in the Events tab first.');
    await window().runCommand('Notifications: Clear All Notifications');
  });

  it('breaks no accessibility rule in any view, light or dark', async () => {
    await explore();
    const { findings, page } = explorer;
    const show = (name: RegExp) => page.getByRole('tab', { name }).click();
    for (const [kind, theme] of [
      ['light', 'Light Modern'],
      ['dark', 'Dark Modern'],
    ] as const) {
      await changeSettings(window(), { 'workbench.colorTheme': themeSetting(theme) });
      await page.locator(`body.vscode-${kind}`).waitFor();
      await show(/^Events/);
      await page.locator('.table .grid').press('Home');
      await explorer.row('wrong password').locator('.time').click();
      await page.getByRole('heading', { name: /Login failed/ }).waitFor();
      // Without the focus, a selected row keeps its grey and coloured text.
      await page.locator('.details pre').focus();
      await assertAccessible(page);
      await takePicture(window(), `events-${kind}`);
      for (const name of [/^Users/, /^Keys/]) {
        await show(name);
        await page.getByRole('grid', { name }).press('Home');
        await page.locator('.entry[aria-selected="true"]:visible').waitFor();
        await assertAccessible(page);
      }
      await show(/^Findings/);
      await findings.locator('.steps .why').first().waitFor();
      await assertAccessible(page);
      if (kind === 'light') await takePicture(window(), 'findings-light');
    }
  });

  it('goes by keyboard from an incident to its events and back, and keeps it expanded @journey', async () => {
    await explore();
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    const { findings, page } = explorer;
    const { keyboard } = window().page;
    const stolen = findings.locator('.incident', { hasText: /exported .*release-signing/ });
    await findings.locator('.disclosure').first().focus();
    await keyboard.press('ArrowDown');
    await keyboard.press('ArrowRight');
    await keyboard.press('Tab');
    const show = stolen.locator('button:focus', { hasText: /^Show \d+ events$/ });
    const count = /\d+/.exec(await show.innerText())?.[0];
    for (const name of ['Mark as reviewed…', 'This is normal here…', 'Copy as text', 'Copy link']) {
      await keyboard.press('Tab');
      assert.equal(await stolen.locator(':focus').innerText(), name);
    }
    await keyboard.press('Tab');
    await stolen.locator('.steps .link:focus').waitFor();
    await stolen.getByRole('button', { name: /^Show \d+ events$/ }).press('Enter');
    await explorer.waitForCoverage(new RegExp(`^${count} of \\d+ events`));
    await explorer.row('Exported').waitFor();
    await takePicture(window(), 'findings-events');
    await keyboard.press('Escape');
    await page.getByRole('tab', { name: 'Findings, 11 incidents', selected: true }).waitFor();
    await stolen.locator('.disclosure:focus').waitFor();
    await stolen
      .getByRole('listitem')
      .getByRole('button', { name: 'release-signing 262155' })
      .first()
      .click();
    await page.getByRole('tab', { name: 'Findings, 2 of 11 incidents to review' }).click();
    assert.equal(await explorer.search.inputValue(), 'key:262155');
    await findings.getByText('The search hides open incidents: 3 high, 6 medium.').waitFor();
    await findings.getByRole('button', { name: 'Clear the search' }).click();
    await findings.getByText('payments_app deleted key 262152').waitFor();
    await stolen.locator('.steps').waitFor();
  });

  it('opens a copied link to an incident, shows its events as text, and goes back to Findings', async () => {
    await explore();
    await explorer.page.getByRole('tab', { name: /^Findings/ }).click();
    const { findings, page } = explorer;
    const deleted = findings.locator('.incident', { hasText: 'payments_app deleted key 262152' });
    await deleted.locator('.disclosure').click();
    await deleted.getByRole('button', { name: 'Copy link' }).click();
    await page.locator('.toast', { hasText: 'Copied' }).waitFor();
    const link = await explorer.waitForCopiedLink();
    await window().runCommand('View: Close All Editors');
    await explorer.openLink(link);
    await deleted.getByRole('button', { name: 'Show 2 events' }).click();
    await explorer.waitForCoverage(/^2 of \d+ events/);
    await editorAction(window(), 'Show as Text');
    await window().line('Only these events are shown: incident:');
    assert.equal((await window().lineTexts()).filter((line) => /^20\d\d-/.test(line)).length, 2);
    await window().runCommand('View: Close Editor');
    await page.getByRole('button', { name: 'Back to Findings' }).click();
    await deleted.waitFor();
  });

  it('shows in Keys who owns a key and whether it is on all HSMs @journey', async () => {
    await explore();
    await explorer.page.getByRole('tab', { name: /^Keys/ }).click();
    const row = explorer.entry('release-signing 262155');
    await row.getByRole('gridcell', { name: 'signing_app', exact: true }).first().waitFor();
    await row.getByRole('gridcell', { name: '2 of 2 HSMs' }).waitFor();
    await explorer.page.getByRole('tab', { name: 'Keys, 6 persistent keys' }).waitFor();
    await takePicture(window(), 'keys-dark');
    await explorer.search.fill('acq*');
    await row.waitFor({ state: 'detached' });
    await explorer.entry('acquirer-kek').click();
    await explorer.row('Imported').waitFor();
    assert.equal(await explorer.search.inputValue(), 'key:262158');
    await window().page.keyboard.press('Escape');
    await explorer.entry('acquirer-kek').waitFor();
  });

  it('lists the users and their MFA state, now or at a chosen time @journey', async () => {
    await explore();
    const { page } = explorer;
    await page.getByRole('tab', { name: 'Users, 6 users' }).click();
    await explorer.entry(/backup_officer\s*Admin/).waitFor();
    assert.equal(await page.getByRole('gridcell', { name: 'Off', exact: true }).count(), 5);
    await takePicture(window(), 'users-dark');
    await page.getByRole('button', { name: 'Name', exact: true }).click();
    await page.getByRole('button', { name: 'A time…' }).click();
    await window().enter('2026-03-20 12:00');
    await explorer.entry('archive_app').waitFor();

    await window().reload();
    await explorer.entry('archive_app').waitFor();
    await page.locator('[aria-sort="ascending"]', { hasText: 'Name' }).waitFor();
    await page.getByRole('button', { name: 'Now', exact: true }).click();
    await explorer.entry('archive_app').waitFor({ state: 'detached' });
    await page.getByRole('grid', { name: 'Users' }).press('Home');
    await window().page.keyboard.press('Enter');
    await explorer.row('admin').waitFor();
    assert.equal(await explorer.search.inputValue(), 'user:admin');
  });

  it('goes from failure to failure with the same keys as in a text editor', async () => {
    await explore('user:payments_app');
    await explorer.row('Login failed').waitFor();
    await explorer.row('Login failed').locator('.time').click();
    await explorer.waitForSelection('since 18:32:07');
    await window().page.keyboard.press('Control+Alt+W');
    await explorer.waitForSelection('probably locks the user');
    await window().page.keyboard.press('Control+Alt+Shift+W');
    await explorer.waitForSelection('since 18:32:07');
    await window().page.keyboard.press('Control+Alt+F');
    await explorer.page.locator('input:focus').waitFor();
  });

  it('shows one HSM in a tab of its own after a click on its stream', async () => {
    await explore('user:payments_app');
    await (await window().treeRow('hsm-c2pmvg5lsoa')).click();
    await window().page.locator('.tab.active', { hasText: 'hsm-c2pmvg5lsoa' }).waitFor();
    await explorer.scope.getByText('hsm-c2pmvg5lsoa').waitFor();
    assert.equal(await explorer.search.inputValue(), '');
    assert.deepEqual(await window().tabs(), ['cluster-sampledemo2', 'hsm-c2pmvg5lsoa']);
  });

  it('offers a recent search', async () => {
    await explore('user:payments_app');
    await explorer.search.fill('r:pay');
    await explorer.page.getByRole('option', { name: /user:payments_app.*recent search/ }).click();
    assert.equal(await explorer.search.inputValue(), 'user:payments_app');
  });

  it('suggests a label, and shows the history of its key', async () => {
    await explore();
    await explorer.search.fill('key:release-s');
    await explorer.page.getByRole('option', { name: /key:release-signing\s*262155/ }).click();
    await explorer.page.locator('.banners', { hasText: 'Key release-signing 262155:' }).waitFor();
    await explorer.row('wrapping key').locator('.time').click();
    await explorer.page.getByRole('heading', { name: /release-signing 262155/ }).waitFor();
    await takePicture(window(), 'explorer-label');
  });

  it('shows the life of a key after a click on its number', async () => {
    await explore();
    await explorer.page
      .locator('.facets')
      .getByRole('button', { name: /^262152/ })
      .click();
    await explorer.row('Created key').waitFor();
    assert.match(await explorer.search.inputValue(), /^key:262152$/);
    await explorer.row('c2pm was restored from a backup').waitFor();
    await takePicture(window(), 'explorer-key');
  });

  it('marks an inferred sender as inferred, and reports that no events are missing', async () => {
    await explore('key:262152');
    const who = explorer.row('Created key').locator('.who');
    assert.equal(await who.innerText(), 'payments_app');
    assert.equal(await who.locator('.inferred').count(), 1);

    assert.match(await explorer.page.locator('.coverage').innerText(), /None missing/);
  });

  it('keeps its search, selection, details and time zone after a window reload', async () => {
    await explore('key:262152');
    await explorer.row('Exported').locator('.time').click();
    await explorer.page.getByRole('button', { name: 'Local' }).click();
    await explorer.page.getByRole('button', { name: 'Local', pressed: true }).waitFor();
    await window().reload();
    await explorer.page.getByRole('heading', { name: /^Exported/ }).waitFor();
    await explorer.page.getByRole('button', { name: 'Local', pressed: true }).waitFor();
    await explorer.page.getByRole('button', { name: 'UTC' }).click();
    await explorer.page.locator('.row.selected', { hasText: 'Exported' }).waitFor();
    assert.equal(await explorer.search.inputValue(), 'key:262152');
  });

  it('goes with F12 to the event that created the key', async () => {
    await explore('key:262152');
    await explorer.row('Exported').locator('.time').click();
    await window().page.keyboard.press('F12');
    await explorer.waitForSelection('Created key');
  });

  it('opens exactly the shown events with Show as Text, and returns to the selected one', async () => {
    await selectCreation();
    const count = parseInt(await explorer.page.locator('.coverage strong').innerText());
    await editorAction(window(), 'Show as Text');
    await window().line('Only these events are shown: key:262152');
    await takePicture(window(), 'explorer-as-text');
    assert.equal(
      (await window().lineTexts()).filter((line) => /^20\d\d-/.test(line)).length,
      count,
    );
    await editorAction(window(), 'Open Log Decoded');
    await explorer.waitForSelection('Created key');
  });

  it('goes to the raw text of an event and back, and offers its palette commands in both', async () => {
    await selectCreation();
    const assertCommandsOffered = async (): Promise<void> => {
      for (const title of ['CloudHSM: Refresh', 'CloudHSM: Go to Next Failure'])
        assert.ok((await window().offeredCommands(title)).includes(title), title);
    };
    await assertCommandsOffered();
    await explorer.page.getByRole('button', { name: 'Open in the log' }).click();
    await window().line('CN_GENERATE_KEY');
    await takePicture(window(), 'explorer-event-text');
    await assertCommandsOffered();
    await editorAction(window(), 'Open Log Decoded');
    await explorer.waitForSelection('Created key');
    assert.equal(await explorer.search.inputValue(), 'key:262152');
  });
});
