import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import type { TableLine, Overview, RichText } from '../../../src/answers/explorerModel/viewModel';
import { rowRefOf } from '../../../src/answers/explorerModel/table/rowRef';
import type { ToFindings } from '../../../src/webview/explorer/findings/findingsMessages';
import { findingsStrings } from '../../../src/webview/explorer/findings/findingsStrings';
import type {
  InventoryLine,
  InventoryViewModel,
} from '../../../src/answers/explorerModel/inventory/inventoryViewModel';
import type { ToInventory } from '../../../src/webview/explorer/inventory/inventoryMessages';
import { inventoryStrings } from '../../../src/webview/explorer/inventory/inventoryStrings';
import { explorerStrings } from '../../../src/webview/explorer/explorerStrings';
import type { FromPage, PageState, ToPage } from '../../../src/webview/explorer/messages';
import { eventLine, incident, incidentDetails, incidentLines } from '../../fixtures/explorerPages';
import { hostileTexts } from '../../fixtures/hostileTexts';
import { openBarePage, type BarePage, type BarePageOptions } from '../../host/barePage';
import { launchBrowser } from '../../host/browser';
import { projectRoot, vscodeTestRoot } from '../../host/projectPaths';
import { waitMs } from '../../host/timeouts';
import { shortcuts } from '../shortcuts';

describe("the explorer's page in a browser of its own", () => {
  let browser: Browser;
  let view: BarePage<ToPage, FromPage>;
  let page: Page;
  before(async () => {
    browser = await launchBrowser();
  });
  after(() => browser.close());
  afterEach(() => view.page.close());

  async function open(options: Partial<BarePageOptions> = {}): Promise<void> {
    const script = path.join(projectRoot, 'dist', 'explorer.js');
    view = await openBarePage(browser, script, { size: { width: 970, height: 710 }, ...options });
    ({ page } = view);
    await view.send({ type: 'strings', strings: explorerStrings() });
  }

  /** Shows an overview with its lines. */
  async function show(
    overview: Partial<Overview> = {},
    lines: readonly TableLine[] = incidentLines,
    place: { readonly top?: number; readonly selected?: number } = {},
  ): Promise<void> {
    const shown = { ...incident, lines: lines.length, ...overview };
    const { top = 0, selected } = place;
    await view.send({ type: 'overview', overview: shown, top, selected });
    await view.send({ type: 'lines', version: shown.version, first: 0, lines });
    if (lines.length > 0) await page.locator('.rows .row').first().waitFor();
  }

  /** Waits for the page's latest message of this type. */
  async function waitForMessage<Type extends FromPage['type']>(
    type: Type,
    wanted: Omit<Extract<FromPage, { type: Type }>, 'type'>,
  ): Promise<void> {
    await page.waitForFunction(
      ([kind, text]) => {
        const { sent: all } = globalThis as unknown as { sent: readonly { type: string }[] };
        return JSON.stringify(all.findLast((message) => message.type === kind)) === text;
      },
      [type, JSON.stringify({ type, ...wanted })] as const,
      { timeout: waitMs },
    );
  }

  const firstRow = { version: 1, line: 1, id: 'fold 03:14:13 payments_app' };
  /** Waits until the page follows a link from the Events view without a search. */
  function waitForLink(to: string): Promise<void> {
    return waitForMessage('follow', { link: { from: '', to, view: 'events', toView: 'events' } });
  }

  const row = (text: string) => page.locator('.rows .row', { hasText: text });

  it('lists a row’s opcodes in the tooltip of its sentence', async () => {
    await open();
    const opcodes = ['CN_BACKUP_BEGIN: Backup start', 'CN_BACKUP_END: Backup end'];
    await show(
      {},
      incidentLines.map((line) => ({ ...line, opcodes })),
    );
    const title = await row('Backup').locator('.what').getAttribute('title');
    assert.deepEqual(title?.split('\n').slice(1), opcodes);
  });

  for (const theme of ['dark', 'light', 'high contrast'] as const) {
    it(`lays out its table, details, filters and summary at three widths in ${theme}`, async () => {
      for (const width of [700, 930, 1500]) {
        await open({ theme, size: { width, height: 710 } });
        await show({}, incidentLines, { selected: 1 });
        await view.send({ type: 'details', details: incidentDetails });
        await page.locator('.table .grid').focus();
        await row('Backup').waitFor();
        const file = `explorer-page-${theme.replace(' ', '-')}-${width}.png`;
        await page.screenshot({ path: path.join(vscodeTestRoot, 'pictures', file) });
        assert.equal(await page.locator('.facets').isVisible(), width > 760);
        assert.ok(await page.getByRole('heading', { name: 'Login failed' }).isVisible());
        const { height } = (await page.locator('.coverage .summary').boundingBox())!;
        assert.ok(height < 30, 'the summary takes one line');
        if (width !== 1500) await page.close();
      }
    });
  }

  it('keeps the table in place whatever the line of counts holds, and cuts no name, count or warning', async () => {
    const [span, warning] = incident.coverage.notes;
    const text = 'All 17 HSMs (15 deleted), November 10, 2026 – January 1, 2027';
    const name = 'payments-ca…u-production';
    const coverage = {
      ...incident.coverage,
      cluster: { name, id: 'cluster-abcdefghij2', title: name },
      count: '14,211 of 14,212 events',
      notes: [{ ...span!, content: [{ text }] }, warning!],
      isReading: true,
    };
    await open();
    for (const width of [1500, 1040, 900, 700]) {
      await page.setViewportSize({ width, height: 710 });
      await show();
      await page.getByText('96 events', { exact: true }).waitFor();
      const before = await page.getByRole('treegrid').boundingBox();
      await show({ coverage });
      await page.getByText(name).waitFor();
      assert.equal((await page.getByRole('treegrid').boundingBox())?.y, before?.y, `at ${width}`);
      const cut = await page.evaluate<string[]>(`
        Array.from(document.querySelectorAll('.counts :is(.clusterName, strong, .isWarning)'))
          .filter((one) => one.scrollWidth > one.clientWidth || one.getBoundingClientRect().right > innerWidth)
          .map((one) => one.textContent)`);
      assert.deepEqual(cut, [], `at ${width}`);
    }
  });

  it('centres each label of the chart below its tick, and keeps the year if labels must go', async () => {
    const { from, to } = incident.chart!;
    const ticks = ['Dec 30', 'Dec 31', 'Jan 1, 2027'].map((label, at) => ({
      timeMs: from + (to - from) * [0.2, 0.6, 0.61][at]!,
      label,
      hasYear: at === 2,
    }));
    await open();
    await show({ chart: { ...incident.chart!, ticks } });
    const labels = page.locator('.chart .tick');
    assert.deepEqual((await labels.allTextContents()).toSorted(), ['Dec 30', 'Jan 1, 2027']);
    for (const at of [0, 1]) {
      const label = (await labels.nth(at).boundingBox())!;
      const tick = (await page.locator('.chart .tickMark').nth(at).boundingBox())!;
      assert.ok(Math.abs(label.x + label.width / 2 - tick.x - tick.width / 2) < 2);
    }
  });

  it('says in words that a banner’s dotted name is inferred', async () => {
    await open();
    const content: RichText = [
      { text: 'Key 7: created by ' },
      { text: 'bob', look: 'inferred' },
      { text: '.' },
    ];
    await show({ findings: [{ content, level: 'low', search: '', link: '' }] });
    const sentence = page.locator('.banners .sentence');
    const text = 'Key 7: created by bob. The sender bob is inferred.';
    assert.deepEqual(
      [await sentence.textContent(), await sentence.getAttribute('title')],
      [text, text],
    );
  });

  it('goes to the end of a table only once its length is known', async () => {
    await open();
    await show({ hasMoreLines: true });
    const grid = page.getByRole('treegrid');
    assert.equal(await grid.getAttribute('aria-rowcount'), '-1');
    await grid.press('End');
    await grid.press('ArrowUp');
    await show({ lines: 5000 });
    await waitForMessage('select', { row: { version: 1, line: 4998 }, isRange: false });
    assert.equal(await grid.getAttribute('aria-rowcount'), '5001');
  });

  it('scrolls three million rows pixel by pixel, and gives screen readers the row count', async () => {
    await open();
    const lines = 3_200_000;
    await view.send({
      type: 'overview',
      overview: { ...incident, lines },
      top: 0,
      selected: undefined,
    });
    const grid = page.getByRole('treegrid');
    assert.equal(await grid.getAttribute('aria-rowcount'), String(lines + 1));
    await grid.focus();
    await page.keyboard.press('End');
    await waitForMessage('select', { row: { version: 1, line: lines - 1 }, isRange: false });
    const first = 3_199_872;
    await waitForMessage('lines', { version: 1, first, count: lines - first });
    const last = Array.from({ length: lines - first }, (_, at) =>
      eventLine('03:00:00', 'app', `event ${first + at}`),
    );
    await view.send({ type: 'lines', version: 1, first, lines: last });
    const end = row(`event ${lines - 1}`);
    assert.equal(await end.getAttribute('aria-rowindex'), String(lines + 1));
    const before = await end.boundingBox();
    await end.hover();
    await page.mouse.wheel(0, -7);
    await page.waitForFunction(() => true);
    await page.waitForTimeout(50);
    assert.equal((await end.boundingBox())!.y - before!.y, 7);
  });

  it('navigates the table by keyboard, and gives screen readers each row as a sentence', async () => {
    await open();
    await show({ search: 'user:payments_app failed' });
    await page.getByRole('treegrid').focus();
    const activeRowLabel = (): Promise<string | null> =>
      page.getByRole('treegrid').evaluate((grid) => {
        const { document } = globalThis as unknown as {
          document: { getElementById(id: string): { getAttribute(name: string): string } | null };
        };
        const id = (grid as unknown as { getAttribute(name: string): string }).getAttribute(
          'aria-activedescendant',
        );
        return document.getElementById(id)?.getAttribute('aria-label') ?? null;
      });
    await page.keyboard.press('ArrowDown');
    await waitForMessage('select', { row: firstRow, isRange: false });
    await page.waitForTimeout(50);
    assert.equal(await activeRowLabel(), '03:14:13, payments_app, Login failed · wrong password');
    await page.keyboard.press('ArrowRight');
    await waitForMessage('fold', { row: firstRow, isOpen: true });
    await page.keyboard.press('Shift+ArrowDown');
    await waitForMessage('select', { row: rowRefOf(1, 2, incidentLines[2]), isRange: true });
    await page.keyboard.press(shortcuts.copy);
    await waitForMessage('copy', { isAll: false });
    await view.send({ type: 'details', details: incidentDetails });
    await page.keyboard.press('Enter');
    await page.locator('pre:focus').waitFor();
    await page.keyboard.press('Escape');
    await page.locator('.grid:focus').waitFor();
    await page.keyboard.press('Escape');
    await waitForMessage('search', { text: 'user:payments_app' });
  });

  it('filters by a clicked value, or excludes it with Alt', async () => {
    await open();
    await show();
    await page.getByRole('button', { name: 'signing_app 6' }).click();
    await waitForMessage('term', { term: 'by:signing_app', not: false });
    await page.getByRole('button', { name: 'signing_app 6' }).click({ modifiers: ['Alt'] });
    await waitForMessage('term', { term: 'by:signing_app', not: true });
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Alt+Enter');
    await waitForMessage('term', { term: 'by:security_officer', not: true });
    await row('Changed the password').getByText('payments_app').click();
    await waitForLink('user:payments_app');
    await page.getByRole('button', { name: 'Show events' }).click();
    await waitForLink('user:payments_app is:failed');
    await page.getByRole('button', { name: '5 more' }).click();
    assert.equal(await page.getByRole('combobox').inputValue(), 'by:');
  });

  it('selects a time range in the chart, by mouse or keyboard', async () => {
    await open();
    await show();
    const { from, to } = incident.chart!;
    const bar = (to - from) / 96;
    const chart = page.getByRole('slider', { name: 'Events over time' });
    const box = (await chart.boundingBox())!;
    const x = (at: number): number => box.x + 40 + ((at + 0.5) * (box.width - 40)) / 96;
    await page.mouse.move(x(36), box.y + 20);
    await page.mouse.down();
    await page.mouse.move(x(95), box.y + 20);
    const total = 'bar 36 – bar 96: 93 events, 79 failed';
    await page.locator('.chart .tip', { hasText: total }).waitFor();
    assert.equal(await chart.getAttribute('aria-valuetext'), total);
    await page.mouse.move(x(37), box.y + 20, { steps: 3 });
    await page.mouse.up();
    await waitForMessage('range', { from: from + 36 * bar, to: from + 38 * bar });
    await page.mouse.move(1, 1);
    await chart.focus();
    await page.keyboard.press('End');
    assert.equal(await chart.getAttribute('aria-valuetext'), '03:00: 84 events, 79 failed');
    await page.keyboard.press('Shift+ArrowLeft');
    await page.keyboard.press('Enter');
    await waitForMessage('range', { from: from + 94 * bar, to });
  });

  it('requests suggestions on a click in the search box, but not when the search is cleared', async () => {
    await open();
    await show({ search: 'key:524400' });
    await page.getByRole('button', { name: explorerStrings().clearSearch }).click();
    await waitForMessage('search', { text: '' });
    assert.equal(await page.evaluate("sent.some(({ type }) => type === 'suggest')"), false);
    await page.getByRole('combobox').click();
    await waitForMessage('suggest', { text: '', caret: 0 });
  });

  it('does not cut off a failed action or squeeze the headline at a width of 440 pixels', async () => {
    await open({ size: { width: 440, height: 600 } });
    const what = [{ text: 'Login failed' }, { text: ' · wrong password', isReason: true }] as const;
    const repeated = { times: '67×', content: 'since 03:05:07' };
    await show({}, [eventLine('03:14:13', 'payments_app', what, { repeated })]);
    const cut = await page.evaluate(`{
      const { scrollWidth, clientWidth } = document.querySelector('.event .what > span');
      scrollWidth - clientWidth;
    }`);
    assert.equal(cut, 0);
    assert.ok((await page.locator('.isIncident .sentence').boundingBox())!.width > 350);
  });

  it('keeps the reason of a failure in a narrow row, and names each of many lanes', async () => {
    await open({ size: { width: 770, height: 710 } });
    const what: RichText = [
      { text: 'Password change failed · a_user_with_a_rather_long_name', look: 'failed' },
      { text: ' · wrong password', look: 'failed', isReason: true },
    ];
    const chart = incident.chart!;
    const lanes = Array.from('abcdefghi', (name) => ({ ...chart.lanes[0]!, name }));
    await show({ chart: { ...chart, lanes } }, [eventLine('03:14:13', 'bob', what)]);
    const reason = (await page.getByText('· wrong password', { exact: true }).boundingBox())!;
    const cell = (await page.locator('.rows .what').boundingBox())!;
    assert.ok(reason.x + reason.width <= cell.x + cell.width + 1);
    const names = await page.locator('.slider g > text:first-of-type').allTextContents();
    assert.equal(names.join(''), 'abcdefghi');
  });

  it('suggests values during typing, and never overwrites the typed text', async () => {
    await open();
    await show();
    await page.keyboard.press('/');
    await page.keyboard.type('failed pay');
    await waitForMessage('search', { text: 'failed pay', caret: 10 });
    await view.send({
      type: 'suggestions',
      text: 'failed pay',
      from: 7,
      items: [
        { label: 'user:payments_app', detail: '79', insert: 'user:payments_app' },
        { label: 'by:payments_app', detail: '79', insert: 'by:payments_app' },
      ],
    });
    await view.send({
      type: 'overview',
      overview: { ...incident, version: 2, search: 'fail' },
      top: 0,
      selected: undefined,
    });
    const search = page.getByRole('combobox');
    assert.equal(await search.inputValue(), 'failed pay');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await waitForMessage('search', { text: 'failed user:payments_app' });
    assert.equal(await page.getByRole('listbox').isVisible(), false);
    await page.keyboard.press('Enter');
    await page.locator('.grid:focus').waitFor();
    await show({ version: 3, search: 'is:failed' });
    assert.equal(await search.inputValue(), 'is:failed');
  });

  it('keeps the old rows until new ones arrive, and keeps its scroll position in a growing log', async () => {
    await open();
    const lines = Array.from({ length: 400 }, (_, at) =>
      eventLine(`03:${String(at).padStart(3, '0')}`, 'app', `event ${at}`),
    );
    await show({}, lines);
    await view.send({
      type: 'overview',
      overview: {
        ...incident,
        version: 2,
        lines: 403,
        live: 'on',
        coverage: { ...incident.coverage, shown: 99 },
      },
      top: 103,
      selected: undefined,
    });
    await page.waitForTimeout(50);
    assert.ok(await row('event 3').first().isVisible());
    await view.send({
      type: 'lines',
      version: 2,
      first: 0,
      lines: [...lines.slice(0, 3), ...lines],
    });
    await row('event 100').waitFor();
    await page.getByRole('button', { name: '3 new' }).click();
    await row('event 0').first().waitFor();
    await waitForMessage('top', { row: undefined });
  });

  it('reports its scroll position before it confirms a revealed row that is not loaded yet', async () => {
    await open();
    await show({ lines: 5000 });
    await view.send({ type: 'reveal', version: 1, line: 4000, id: 'far down' });
    const all = await view.sent();
    const top = all[all.findIndex(({ type }) => type === 'revealed') - 1];
    assert.ok(top?.type === 'top' && top.row !== undefined, JSON.stringify(top));
    assert.ok(top.row.line > 3970 && top.row.line < 4000, `the top is line ${top.row.line}`);
  });

  it('restores the state that an earlier release stored', async () => {
    const file = path.join(projectRoot, 'test', 'fixtures', 'released', 'explorerState.json');
    const state = JSON.parse(await readFile(file, 'utf8')) as PageState;
    await open({ state });
    await waitForMessage('ready', { state });
    await show({ search: 'is:failed' });
    assert.equal(await page.getByRole('tab', { selected: true }).textContent(), 'Events');
    await page.getByRole('treegrid').focus();
    await page.keyboard.press('ArrowDown');
    const kept = await page.evaluate(() => (globalThis as unknown as { kept: PageState }).kept);
    assert.deepEqual([kept.search, kept.selected], ['is:failed', firstRow.id]);
  });

  it('lets the details be resized by mouse or keyboard and closed, and remembers that', async () => {
    await open();
    await show({}, incidentLines, { selected: 1 });
    await view.send({ type: 'details', details: incidentDetails });
    const edge = page.getByRole('separator', { name: 'Size of the details' });
    const size = () => page.locator('.details').boundingBox();
    await edge.hover();
    await page.mouse.down();
    await page.mouse.move(500, 410);
    await page.mouse.up();
    assert.equal((await size())?.height, 300);
    await edge.press('ArrowDown');
    await page.getByRole('button', { name: 'Close the Details' }).press('Enter');
    await waitForMessage('closeDetails', {});
    await page.locator('.grid:focus').waitFor();
    await view.send({ type: 'details', details: undefined });
    const state = await page.evaluate(() => (globalThis as unknown as { kept: PageState }).kept);
    assert.equal(state.isDetailsClosed, true);
    await page.close();
    await open({ state });
    await show({}, incidentLines, { selected: 1 });
    await page.getByRole('treegrid').press('Enter');
    await waitForMessage('select', { row: firstRow, isRange: false });
    await view.send({ type: 'details', details: incidentDetails });
    await page.locator('pre:focus').waitFor();
    assert.equal((await size())?.height, 278);
    await page.setViewportSize({ width: 1500, height: 710 });
    await page.getByRole('separator').press('Home');
    assert.equal((await size())?.width, 260);
  });

  it("offers only a row's own fields in its menu, and prefers the name under the pointer", async () => {
    await open();
    const who = [{ text: 'admin', term: 'user:admin' }];
    await show({}, [
      eventLine('03:00:00', 'admin', [{ text: 'Created ' }, { text: 'bob', term: 'user:bob' }], {
        who,
      }),
    ]);
    for (const name of ['bob', 'admin']) {
      await row('Created')
        .getByText(name === 'bob' ? name : '03:00')
        .click({ button: 'right' });
      await view.send({ type: 'rowMenu', item: { kind: 'not', field: 'user' } });
      await waitForMessage('filter', { term: `user:${name}`, state: 'not' });
    }
    const context = await page.getByRole('treegrid').getAttribute('data-vscode-context');
    assert.match(context ?? '', /"cloudhsmItems":"user hsm opcode around link"/);
  });

  it('shows the start of a key label that is too long for its row, and keeps it clickable', async () => {
    await open();
    const label = { text: 'payments-wrap-'.repeat(20), term: 'key:262153' };
    const what = [{ text: 'Exported with ', look: 'failed' } as const, label];
    await show({}, [eventLine('03:00:00', 'app', what, { isFailed: true })], { selected: 0 });
    await page.getByRole('treegrid').focus();
    const colourOf = (selector: string) =>
      page.evaluate(`getComputedStyle(document.querySelector('.selected ${selector}')).color`);
    assert.equal(await colourOf('.failed'), await colourOf('.who'), 'red on blue is hard to read');
    const { x, y } = (await row('Exported').getByRole('button').boundingBox())!;
    const withLabel = await page.screenshot({ clip: { x, y, width: 80, height: 16 } });
    await page.mouse.click(x + 60, y + 8);
    await waitForLink('key:262153');
    await page.mouse.move(0, 0);
    await page.evaluate(
      "document.querySelector('.selected .what .link').textContent = 'payments-wrap-payments'",
    );
    assert.ok(withLabel.equals(await page.screenshot({ clip: { x, y, width: 80, height: 16 } })));
  });

  it('switches views with the arrow keys, names their counts, and keeps the choice', async () => {
    await open();
    await show();
    const badge = { count: '3', label: '3 incidents to review', isAlert: true };
    await view.send({ type: 'badge', view: 'findings', badge });
    await page.getByRole('tab', { name: 'Events' }).press('ArrowRight');
    await waitForMessage('showView', { view: 'findings' });
    await page.getByRole('tabpanel', { name: 'Findings, 3 incidents to review' }).waitFor();
    const sum = { count: '5', label: '3 incidents to review, 2 client failures' };
    await view.send({ type: 'badge', view: 'findings', badge: sum });
    await page.getByRole('tab', { name: 'Findings, 5: 3 incidents to review' }).waitFor();
    assert.equal(await page.locator('.table .grid').isVisible(), false);
    const state = await page.evaluate(() => (globalThis as unknown as { kept: PageState }).kept);
    await page.close();
    await open({ state });
    await page.getByRole('tab', { name: 'Findings', selected: true }).press('Home');
    await show();
    await page.getByRole('button', { name: 'and 1 more' }).press('Enter');
    await waitForMessage('showView', { view: 'findings' });
    await view.send({ type: 'showView', view: 'events' });
    await page.locator('.grid:focus').waitFor();
  });

  it('keeps the table tall when there is no chart and no filters', async () => {
    await open();
    await show({ chart: undefined, facets: [], findings: [] });
    assert.ok((await page.locator('.table .grid').boundingBox())!.height > 300);
  });

  it('ignores Enter and Space on a button while a prompt is about to open', async () => {
    await open({ size: { width: 600, height: 700 } });
    await show();
    await page.evaluate('AbortSignal.timeout = () => undefined');
    await page.getByRole('button', { name: 'Filters' }).focus();
    await view.send({ type: 'echo' });
    await waitForMessage('echo', {});
    for (const key of ['Enter', 'Space']) {
      await page.keyboard.press(key);
      assert.equal(await page.locator('.facets').isVisible(), false, key);
    }
    await page.evaluate("dispatchEvent(new Event('blur'))");
    await page.keyboard.press('Enter');
    await page.locator('.facets').waitFor();
  });

  it('puts the filters behind a button in a narrow tab', async () => {
    await open({ size: { width: 600, height: 700 } });
    await show();
    const facet = page.getByRole('button', { name: 'signing_app 6' });
    assert.equal(await facet.isVisible(), false);
    await page.getByRole('button', { name: 'Filters' }).click();
    await facet.click();
    await waitForMessage('term', { term: 'by:signing_app', not: false });
    await page.keyboard.press('Escape');
    assert.equal(await facet.isVisible(), false);
  });

  it('spends no Escape on the filters once a narrow tab has been widened', async () => {
    await open({ size: { width: 600, height: 700 } });
    await show({ search: 'failed' });
    await page.getByRole('button', { name: 'Filters' }).click();
    await page.setViewportSize({ width: 970, height: 700 });
    await page.getByRole('button', { name: 'Filters' }).waitFor({ state: 'hidden' });
    await page.getByRole('treegrid').press('Escape');
    assert.ok((await view.sent()).some((one) => one.type === 'search' && one.text === ''));
  });

  it('shows hostile text as plain text in every part of the page', async () => {
    await open();
    for (const { text, mark } of hostileTexts) {
      const content = [{ text }, { text, look: 'strong' as const, term: text }];
      const line = eventLine('03:00:00', text, content, {
        label: text,
        day: text,
        incident: { level: 'high', title: text },
      });
      const facet = { label: text, count: text, term: text, state: 'none' as const };
      await show(
        {
          version: hostileTexts.findIndex((one) => one.mark === mark) + 2,
          search: text,
          faults: [{ from: 0, to: 3, sentence: text }],
          findings: [
            {
              incident: { badge: text, when: text },
              more: text,
              level: 'high',
              content,
              search: text,
              link: text,
            },
          ],
          coverage: { shown: 0, count: text, notes: [], progressText: text, isReading: false },
          facets: [{ title: text, values: [facet], more: 0 }],
          times: [{ label: text, term: text, isChosen: true }],
        },
        [line],
      );
      await view.send({
        type: 'details',
        details: { ...incidentDetails, title: text, paragraphs: [content], rawTitle: text },
      });
      await view.send({ type: 'failure', sentence: text });
      await view.send({ type: 'badge', view: 'findings', badge: { count: '1', label: text } });
      await row(mark).waitFor();
    }
    const injectedElements = await page
      .locator('img, script:not(:first-of-type), iframe, a, b')
      .count();
    assert.equal(injectedElements, 0);
  });

  it('says in the Findings view why no events could be read, with the remedy', async () => {
    await open({ state: { search: '', view: 'findings' } });
    const failures = { total: '', items: [], more: undefined };
    const findings = { notes: [], groups: [], verdict: undefined, failures, chosen: undefined };
    await view.send({
      type: 'view',
      view: 'findings',
      message: { strings: findingsStrings(), findings },
    });
    const actions = [{ kind: 'remedy', label: 'Sign In' }] as const;
    await show({ empty: { content: [{ text: 'The session has expired.' }], actions } }, []);
    await page.locator('.notice', { hasText: 'expired' }).getByRole('button').click();
    await waitForMessage('action', { action: actions[0] });
  });

  it('loses no click on a checkbox, a card or the notes when Findings is redrawn meanwhile', async () => {
    await open({ state: { search: '', view: 'findings' } });
    let redraws = 0;
    const redraw = async (): Promise<void> => {
      const when = `Redraw ${++redraws}`;
      const card = {
        ...{ id: 'one', levelName: 'High', headline: 'Refused', reason: undefined, when },
        ...({ level: 'high', group: 'attention', isOfVerdict: true } as const),
        ...{ steps: [], remarks: [], explanations: [], chart: undefined, events: undefined },
      };
      const findings = {
        ...{ notes: [], verdict: undefined, chosen: undefined },
        smallPrint: { line: '1 note', notes: ['The beginning has expired.'] },
        groups: [{ group: 'attention', title: 'Needs attention' }] as const,
        failures: { total: '', items: [card], more: undefined },
      };
      const message: ToFindings = { strings: findingsStrings(), findings };
      await view.send({ type: 'view', view: 'findings', message });
      await page.getByText(when).waitFor();
    };
    await redraw();
    for (const [pressed, result] of [
      ['.incident > input', '.incident > input:checked'],
      ['.incident .disclosure', '.incident [aria-expanded="false"]'],
      ['summary', '.smallPrint[open]'],
    ] as const) {
      await page.locator(pressed).hover();
      await page.mouse.down();
      await redraw();
      await page.mouse.up();
      await page.locator(result).waitFor();
    }
  });

  it('expands every incident of a wide Findings view, and shows hostile text there as text', async () => {
    await open({ size: { width: 1400, height: 710 }, state: { search: '', view: 'findings' } });
    const list = <Item>(make: (text: string, content: RichText) => Item) => ({
      total: '',
      items: hostileTexts.map(({ text }) => make(text, [{ text }, { text, term: text }])),
      more: undefined,
    });
    const incidents = list((text, content) => ({
      ...{ id: text, levelName: 'High', headline: text, reason: undefined, when: '' },
      ...({ level: 'high', group: 'attention', isOfVerdict: true, remarks: [text] } as const),
      events: { search: text, label: '' },
      steps: [{ time: '', day: '', fullTime: '', isInferred: false, content, why: content }],
      chart: { title: text, scale: '', text, bars: [1], marked: [], ends: ['', ''] as const },
      explanations: [{ label: '', content }],
    }));
    const changes = list((search, content) => ({
      ...{ day: '', fullTime: '', isInferred: true, search, content },
    }));
    const verdict = {
      ...{ allClear: undefined, incidents, reviewed: incidents, changes, excepted: changes },
      routine: list((what, who) => ({
        who,
        what: '',
        howOften: '',
        when: '',
        perDay: [1],
        perDayText: what,
      })),
      notTested: list((reason) => ({ titles: [reason], reason, isWarning: true })),
      lookedFor: list((text) => text),
      assumptions: '',
      assumed: [],
    };
    const notes = list((_, content) => ({ content, isWarning: true })).items;
    const groups = [
      { group: 'now', title: '', note: hostileTexts.map(({ text }) => text).join() },
      { group: 'attention', title: '' },
    ] as const;
    const findings = {
      notes,
      groups,
      verdict,
      failures: { ...incidents, items: [] },
      chosen: undefined,
    };
    const message: ToFindings = { strings: findingsStrings(), findings };
    await view.send({ type: 'view', view: 'findings', message });
    const expanded = page.locator('.incident [aria-expanded="true"]');
    assert.equal(await expanded.count(), hostileTexts.length);
    const [urgent, rest] = await Promise.all(
      ['.urgent', '.rest'].map((part) => page.locator(part).boundingBox()),
    );
    assert.ok(rest!.x >= urgent!.x + urgent!.width, 'the other sections are on the right');
    assert.equal(await page.locator('img, script:not(:first-of-type), iframe, a, b').count(), 0);
    await page.setViewportSize({ width: 700, height: 710 });
    await expanded.nth(1).waitFor({ state: 'detached' });
    const overflow = "document.querySelector('.findingsView').scrollWidth - innerWidth";
    assert.ok(Number(await page.evaluate(overflow)) <= 0, 'no text widens the view');
  });

  it('keeps a comma on the line of the name before it, at every width', async () => {
    await open();
    await show({}, incidentLines, { selected: 1 });
    const paragraph = [
      { text: 'Ask ' },
      { text: 'admin', term: 'user:admin' },
      { text: ', then wait.' },
    ];
    await view.send({ type: 'details', details: { ...incidentDetails, paragraphs: [paragraph] } });
    const lines = await page.evaluate<string[]>(`{
      const paragraph = document.querySelector('.meaning p');
      const name = paragraph.querySelector('button');
      const comma = new Range();
      comma.setStart(name.nextSibling, 0);
      comma.setEnd(name.nextSibling, 1);
      Array.from({ length: 100 }, (_, at) => {
        paragraph.style.width = 50 + at + 'px';
        return comma.getBoundingClientRect().left >= name.getBoundingClientRect().right - 1 ? 'same' : 'next';
      });
    }`);
    assert.deepEqual(new Set(lines), new Set(['same']));
    assert.equal(await page.locator('.meaning p').textContent(), 'Ask admin, then wait.');
  });

  it('shows hostile text as text in Users and Keys, and drops columns for a narrow tab', async () => {
    await open({ size: { width: 700, height: 710 }, state: { search: '', view: 'keys' } });
    const texts = hostileTexts.map(({ text }) => text);
    const notes = texts.map((text) => ({
      content: [{ text }, { text, action: { kind: 'showListingMenu', file: text } as const }],
      isWarning: true,
    }));
    const top = texts.map((text): InventoryLine => {
      const cell = { content: [{ text }], below: [{ text }], title: text };
      return {
        kind: 'row',
        search: text,
        incident: { level: 'high', label: text },
        cells: [cell, cell],
      };
    });
    const columns = [
      { id: 'kept', title: 'Kept', width: 400, grow: 1 },
      { id: 'dropped', title: 'Dropped', width: 400, drop: 1 },
    ];
    const inventory: InventoryViewModel = {
      ...{ version: 1, lines: top.length, count: '', asOf: undefined, sorting: undefined, columns },
      ...{
        notes,
        listings: notes,
        command: texts.join(),
        add: { kind: 'addListing' as const, label: '' },
      },
      empty: undefined,
      groups: texts.map((id) => ({ id, title: id, summary: id, items: [[{ text: id }]] })),
    };
    const strings = inventoryStrings();
    const message: ToInventory = {
      type: 'inventory',
      strings,
      inventory,
      top,
      isSame: false,
      selected: 0,
    };
    await view.send({ type: 'view', view: 'keys', message });
    await page.locator('.entry[aria-selected="true"]').waitFor();
    assert.equal(await page.locator('img, script:not(:first-of-type), iframe, a, b').count(), 0);
    assert.equal(await page.getByRole('button', { name: 'Dropped' }).count(), 0);
    assert.equal(await page.getByRole('columnheader', { name: 'Dropped' }).count(), 1);
    const overflow = "document.querySelector('.inventory.keys').scrollWidth - innerWidth";
    assert.ok(Number(await page.evaluate(overflow)) <= 0, 'no text widens the view');
    await page.setViewportSize({ width: 1500, height: 710 });
    await page.getByRole('button', { name: 'Dropped' }).waitFor();
  });
});
