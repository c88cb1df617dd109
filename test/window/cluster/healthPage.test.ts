import * as assert from 'node:assert/strict';
import * as path from 'node:path';
import type { Browser } from 'playwright-core';
import { healthStrings } from '../../../src/webview/health/healthStrings';
import type {
  FromPage,
  HealthPage,
  HealthTimeline,
  ToPage,
} from '../../../src/webview/health/messages';
import { laneHeight, TimelineScale } from '../../../src/webview/health/timelineScale';
import { pageOf, sessionAlarm, sessionsOf } from '../../fixtures/healthPages';
import { launchBrowser } from '../../host/browser';
import { openBarePage, type BarePage } from '../../host/barePage';
import type { PageTheme } from '../../host/pageThemes';
import { projectRoot } from '../../host/projectPaths';
import { assertAccessible } from '../accessibility';
import type { PaintedCanvas } from '../paintedCanvas';

const quiet = pageOf([
  sessionsOf('hsm-a', [
    [0, 3],
    [19, 5],
  ]),
]);
const busy = pageOf([
  sessionsOf('hsm-a', [
    [0, 1900],
    [19, 2000],
  ]),
]);
const timeline: HealthTimeline = {
  lanes: ['Failures', 'Users'],
  times: Float64Array.of(60_000, 120_000),
  lane: Uint8Array.of(0, 1),
  failed: Uint8Array.of(1, 0),
  kind: Uint32Array.of(0, 1),
  source: Uint16Array.of(0, 0),
  isDuplicate: Uint8Array.of(0, 0),
  kinds: ['CN_LOGIN', 'CN_CREATE_USER'],
  sources: ['hsm-a', 'CloudTrail'],
};
const noEvents: HealthTimeline = {
  ...timeline,
  times: new Float64Array(),
  lane: new Uint8Array(),
  failed: new Uint8Array(),
  kind: new Uint32Array(),
  source: new Uint16Array(),
  isDuplicate: new Uint8Array(),
};

/** The browser globals used below. */
interface Scope {
  readonly document: {
    readonly body: {
      readonly scrollWidth: number;
      readonly clientWidth: number;
      setAttribute(name: string, to: string): void;
    };
    readonly documentElement: { readonly style: { setProperty(name: string, to: string): void } };
    querySelector(selector: string): PaintedCanvas;
    createElement(name: 'canvas'): PaintedCanvas & { width: number; height: number };
    createElement(name: 'img'): {
      src: string;
      readonly width: number;
      readonly height: number;
      decode(): Promise<void>;
    };
  };
}

describe("the health view's page in a browser of its own", function () {
  let browser: Browser;
  let view: BarePage<ToPage, FromPage>;
  before(async () => {
    browser = await launchBrowser();
  });
  after(() => browser.close());
  beforeEach(() => open('dark'));
  afterEach(() => view.page.close());

  async function open(theme: PageTheme, zone?: string): Promise<void> {
    const script = path.join(projectRoot, 'dist', 'health.js');
    view = await openBarePage(browser, script, { size: { width: 900, height: 800 }, theme });
    await view.send({ type: 'strings', strings: healthStrings(), zone });
  }

  const press = (name: string): Promise<void> => view.page.getByRole('button', { name }).click();

  const showTab = (name: string): Promise<void> => view.page.getByRole('tab', { name }).click();

  async function chooseTime(name: string): Promise<void> {
    await press('Time:');
    await view.page.getByRole('menuitemradio', { name }).click();
  }

  /** Presses Open events, and returns the length in ms of the range that the page asks for. */
  async function openMarkedRange(): Promise<number> {
    const before = (await view.sent()).length;
    await press('Open events');
    // The page reports a zoom after a delay, so that report can come before or after the request.
    const message = (await view.sent()).slice(before).findLast(({ type }) => type !== 'layout');
    assert.ok(message?.type === 'openRange');
    return message.to - message.from;
  }

  /** The URL of the next image the page sends. */
  async function savePicture(): Promise<string> {
    const before = (await view.sent()).length;
    await press('Save as PNG');
    await view.page.waitForFunction(
      (count) => (globalThis as unknown as { sent: unknown[] }).sent.length > count,
      before,
    );
    const message = (await view.sent()).at(-1);
    assert.ok(message?.type === 'png');
    return message.url;
  }

  it('breaks no accessibility rule in a light theme, as charts or as tables', async () => {
    await view.page.close();
    await open('light');
    await view.send({ type: 'page', page: busy });
    await view.send({ type: 'timeline', timeline, notes: [] });
    await assertAccessible(view.page);
    await showTab('Table');
    await assertAccessible(view.page);
  });

  it('saves the same picture while the table is shown instead of the charts', async () => {
    const recolour = (colour: string): Promise<void> =>
      view.page.evaluate((to) => {
        const { body, documentElement } = (globalThis as unknown as Scope).document;
        documentElement.style.setProperty('--vscode-charts-blue', to);
        body.setAttribute('data-vscode-theme-id', to); // how VS Code signals a theme change
      }, colour);
    await view.send({ type: 'page', page: quiet });
    await showTab('Table');
    await view.send({ type: 'page', page: busy });
    await recolour('#ff00ff');
    const beside = await savePicture();
    assert.equal(await view.page.locator('.chart canvas').first().isVisible(), false);
    await showTab('Charts');
    assert.equal(beside, await savePicture());
    await recolour('#00ff00');
    assert.notEqual(beside, await savePicture(), 'the charts are in it');
  });

  /** Counts pixels of a colour in a chart's top fifth and in the rest. */
  const pixels = (colour: readonly number[]): Promise<readonly [number, number]> =>
    view.page.evaluate((wanted) => {
      const canvas = (globalThis as unknown as Scope).document.querySelector(
        '[data-metric="HsmSessionCount"] canvas',
      );
      const count = (top: number, height: number): number => {
        const { data } = canvas.getContext('2d').getImageData(0, top, canvas.width, height);
        let found = 0;
        for (let at = 0; at < data.length; at += 4) {
          if (wanted.every((value, index) => data[at + index] === value)) found += 1;
        }
        return found;
      };
      return [count(0, 30), count(30, 100)];
    }, colour);

  it('shows a point that stands alone between two gaps', async () => {
    await view.send({ type: 'page', page: quiet });
    const [above, below] = await pixels([0x59, 0xa4, 0xf9]);
    assert.ok(above + below >= 8, `two points, not ${above + below} pixels`);
  });

  it('marks a time range by keyboard, and offers Show all while zoomed in', async () => {
    const { page } = view;
    await view.send({ type: 'page', page: quiet });
    await view.send({ type: 'timeline', timeline, notes: [] });
    await page.getByRole('button', { name: 'Show all' }).waitFor({ state: 'hidden' });
    await page.locator('.timeline canvas').focus();
    await page.keyboard.press('+');
    await page.getByRole('button', { name: 'Show all' }).waitFor();
    await page.keyboard.press('m');
    assert.ok((await openMarkedRange()) < quiet.to - quiet.from);
    await press('Show all');
    await page.getByRole('button', { name: 'Show all' }).waitFor({ state: 'hidden' });
  });

  it('draws threshold lines only on a chart whose values come near them', async () => {
    const [warning, failure] = [
      [0xe9, 0xae, 0x3c],
      [0xf1, 0x4c, 0x4c],
    ];
    await view.send({ type: 'page', page: quiet });
    for (const colour of [warning, failure]) assert.deepEqual(await pixels(colour), [0, 0]);
    await view.send({ type: 'page', page: busy });
    const [limit] = await pixels(failure);
    assert.ok(limit > 100, `a line across, not ${limit} pixels`);
  });

  it('draws and lists alarm thresholds without hiding a warning line at the same value', async () => {
    const alarm = { ...sessionAlarm, name: 'many', threshold: 1800 };
    const alarms = [
      alarm,
      { ...alarm, name: 'far', threshold: 90_000 },
      { ...alarm, name: 'sum', compares: 'other', statistic: 'Sum' },
    ] as const;
    const points = sessionsOf('hsm-a', [
      [0, 1900],
      [19, 2000],
    ]);
    await view.send({ type: 'page', page: pageOf([points], { alarms }) });
    const section = view.page.locator('.chart[data-metric="HsmSessionCount"]');
    assert.equal(await section.locator('.marks').innerText(), 'warning at 1,800 · limit 2,048');
    assert.deepEqual(await section.locator('.alarms li').allInnerTexts(), [
      'alarm many > 1,800',
      'alarm far > 90,000',
      'alarm sum has no line: it compares the Sum of a period',
    ]);
    const [top, below] = await pixels([0xcc, 0xcc, 0xcc]);
    assert.ok(top + below > 400, `a line across, not ${top + below} pixels`);
    const [advised, advisedBelow] = await pixels([0xe9, 0xae, 0x3c]);
    assert.ok(advised + advisedBelow > 300, 'the line at the same value is still there');
    const without = await savePicture();
    await view.send({ type: 'page', page: pageOf([points]) });
    const [plain, named] = [await savePicture(), without];
    assert.notEqual(plain, named);
    await showTab('Table');
    const metric = view.page.locator('.tables [data-metric="HsmSessionCount"]');
    await metric.getByRole('table', { name: await metric.locator('h2').innerText() }).waitFor();
    assert.equal(await metric.locator('caption').count(), 0);
    await view.send({ type: 'page', page: pageOf([points], { alarms }) });
    const table = view.page.locator('.tables [data-metric="HsmSessionCount"] table', {
      hasText: 'line in the chart',
    });
    assert.match(
      await table.innerText(),
      /Alarm\tHSM\tis on at\tline in the chart\s+many\twhole cluster\t> 1,800\tyes\s+far\twhole cluster\t> 90,000\tyes\s+sum\twhole cluster\t> 1,800\tit compares the Sum of a period$/,
    );
  });

  it('opens a CloudTrail event on a click in its lane', async () => {
    const trail: HealthTimeline = {
      ...timeline,
      lanes: [...timeline.lanes, 'CloudTrail'],
      lane: Uint8Array.of(0, 2),
      kinds: ['CN_LOGIN', 'DeleteHsm'],
      source: Uint16Array.of(0, 1),
    };
    await view.send({ type: 'page', page: quiet });
    await view.send({ type: 'timeline', timeline: trail, notes: [] });
    const canvas = view.page.locator('.timeline canvas');
    const box = await canvas.boundingBox();
    assert.ok(box);
    const x = new TimelineScale(box.width, quiet).xOf(120_000);
    const y = 2.5 * laneHeight;
    await canvas.hover({ position: { x, y } });
    assert.equal(
      await view.page.locator('.timeline .tip').innerText(),
      'January 1, 1970, 00:02:00 UTC\nDeleteHsm\nCloudTrail · CloudTrail',
    );
    await canvas.click({ position: { x, y } });
    assert.deepEqual((await view.sent()).at(-1), { type: 'open', row: 1 });
  });

  it('keeps its zoom after a reload while that range still exists', async () => {
    const { page } = view;
    const showAll = page.getByRole('button', { name: 'Show all' });
    const shownSpanMs = async (): Promise<number> => {
      await page.locator('.timeline canvas').press('m');
      const spanMs = await openMarkedRange();
      await page.locator('.timeline canvas').press('Escape');
      return spanMs;
    };
    const read = async (moved: Partial<HealthPage>): Promise<void> => {
      await view.send({ type: 'page', page: { ...quiet, ...moved } });
      await view.send({ type: 'timeline', timeline, notes: [] });
    };
    await read({});
    await page.locator('.timeline canvas').press('+');
    const part = await shownSpanMs();
    await read({ from: quiet.from + 1000, to: quiet.to + 1000 });
    assert.equal(await shownSpanMs(), part);
    await showAll.waitFor();
    await read({ from: quiet.to - 1000, to: 2 * quiet.to });
    await showAll.waitFor({ state: 'hidden' });
    await page.locator('.timeline canvas').press('+');
    await read({ from: quiet.to - 1000, to: 2 * quiet.to, span: 'day' });
    await showAll.waitFor({ state: 'hidden' });
  });

  it('shows thresholds, alarms, points and clickable events as tables', async () => {
    const alarmTimes = [{ alarm: sessionAlarm.name, from: 60_000, to: 120_000 }];
    const points = sessionsOf('hsm-a', [
      [0, 3],
      [19, 5],
    ]);
    await view.send({
      type: 'page',
      page: pageOf([points], { alarms: [sessionAlarm], alarmTimes }),
    });
    await view.send({ type: 'timeline', timeline, notes: [] });
    await showTab('Table');
    const section = view.page.locator('.tables [data-metric="HsmSessionCount"]');
    const text = await section.innerText();
    assert.match(text, /^Connections\n+How many connections to the HSM are open, at most 2,048\./);
    assert.match(text, /warning at 1,800 · limit 2,048/);
    assert.match(text, /HSM\tnewest\tlowest\thighest\tpoints\s+hsm-a\t5\t3\t5\t2\n/);
    assert.match(
      text,
      /Times of alarms\nAlarm\tfrom\tto\s+many\\u202e\tJanuary 1, 1970, 00:01:00 UTC\tJanuary 1, 1970, 00:02:00 UTC/,
    );
    assert.equal(await section.locator('details table').count(), 0, 'made when it is asked for');
    await section.getByText('All points, 2 times').click();
    assert.match(
      await section.locator('details table').innerText(),
      /Time\thsm-a\s+January 1, 1970, 00:19:00 UTC\t5\s+January 1, 1970, 00:00:00 UTC\t3$/,
    );
    const unread = view.page.locator('.tables [data-metric="HsmUnhealthy"]');
    assert.match(await unread.innerText(), /no data points$/);
    await press('CN_LOGIN (failed)');
    assert.deepEqual((await view.sent()).at(-1), { type: 'open', row: 0 });
  });

  it('counts an event on two lanes once, and shows older events on request', async () => {
    const count = 251;
    const many: HealthTimeline = {
      ...timeline,
      times: Float64Array.from({ length: 2 * count }, (_, row) => 1000 * (row >> 1)),
      lane: Uint8Array.from({ length: 2 * count }, (_, row) => row % 2),
      failed: new Uint8Array(2 * count).fill(1),
      kind: new Uint32Array(2 * count),
      source: new Uint16Array(2 * count),
      isDuplicate: Uint8Array.from({ length: 2 * count }, (_, row) => 1 - (row % 2)),
    };
    await view.send({ type: 'page', page: quiet });
    await view.send({ type: 'timeline', timeline: many, notes: [] });
    await showTab('Table');
    const events = view.page.locator('.events');
    const caption = events.locator('caption');
    assert.equal(await caption.innerText(), '251 events, the newest 200 of them here');
    await press('51 more');
    assert.equal(await caption.innerText(), '251 events');
    assert.equal(await events.locator('tbody tr').count(), count);
    assert.equal(await events.getByRole('button', { name: 'more' }).isVisible(), false);
    const focused = events.locator('tbody button:focus');
    assert.equal(await focused.count(), 1, 'the keyboard goes on at the first new one');
    await showTab('Charts');
    const canvas = view.page.locator('.timeline canvas');
    await canvas.press('End');
    const last = await canvas.getAttribute('aria-valuenow');
    await canvas.press('ArrowLeft');
    assert.equal(Number(last) - Number(await canvas.getAttribute('aria-valuenow')), 2);
  });

  it('gives a screen reader the value at the keyboard cursor', async () => {
    const { page } = view;
    await view.send({ type: 'page', page: quiet });
    await view.send({ type: 'timeline', timeline, notes: [] });
    const plot = page.getByRole('slider', { name: /^Connections\. warning at 1,800/ });
    assert.match((await plot.getAttribute('aria-valuetext')) ?? '', /00:19:00 UTC, hsm-a: 5$/);
    await plot.press('Home');
    assert.match((await plot.getAttribute('aria-valuetext')) ?? '', /00:00:00 UTC, hsm-a: 3$/);
    const lanes = page.getByRole('slider', { name: 'Events, January 1, 1970, 00:00:00' });
    assert.equal(await lanes.getAttribute('aria-valuetext'), 'Failures: 1, Users: 1');
    await lanes.press('End');
    assert.match(
      (await lanes.getAttribute('aria-valuetext')) ?? '',
      /CN_CREATE_USER, hsm-a · Users$/,
    );
    await view.send({ type: 'timeline', timeline: noEvents, notes: [] });
    assert.equal(
      await lanes.getAttribute('aria-valuetext'),
      'No failures or changes in this time.',
    );
    await view.send({ type: 'timeline', timeline: noEvents, notes: ['They may not be read.'] });
    assert.equal(
      await lanes.getAttribute('aria-valuetext'),
      '',
      'nobody knows whether there are any',
    );
  });

  it('synchronises the pointer between the timeline and the charts, stacked or side by side', async () => {
    const { page } = view;
    await view.send({ type: 'page', page: busy });
    await view.send({ type: 'timeline', timeline, notes: [] });
    const place = async (selector: string): Promise<number> => {
      const box = await page.locator(selector).first().boundingBox();
      return (box?.x ?? NaN) + (box?.width ?? NaN) / 2;
    };
    const inChart = '[data-metric="HsmSessionCount"] .u-cursor-x';
    await page.locator('.timeline canvas').hover({ position: { x: 400, y: 10 } });
    await page.locator('.timeline .pointer').waitFor();
    const pointed = await place('.timeline .pointer');
    assert.ok(Math.abs(pointed - (await place(inChart))) < 1.5);
    await page
      .locator('[data-metric="HsmSessionCount"] .u-over')
      .hover({ position: { x: 500, y: 40 } });
    const pointedBack = await place('.timeline .pointer');
    assert.ok(Math.abs(pointedBack - (await place(inChart))) < 1.5);
    assert.ok(pointedBack > pointed + 50);
    await press('Side by side');
    await page
      .locator('[data-metric="HsmSessionCount"] .u-over')
      .hover({ position: { x: 20, y: 40 } });
    assert.ok((await place('.timeline .pointer')) < pointed, 'the same time, elsewhere');
    await page.locator('h1').hover();
    await page.locator('.timeline .pointer').waitFor({ state: 'hidden' });
  });

  it('shows its loading status and time of reading, and keeps the focus on the pressed button', async () => {
    const { page } = view;
    const status = page.locator('.status');
    await view.send({ type: 'loading', span: 'hour' });
    await view.send({ type: 'page', page: quiet });
    assert.equal(await status.innerText(), 'Reading the events…');
    assert.equal(await page.locator('.waiting').innerText(), 'Reading the events…');
    await view.send({ type: 'timeline', timeline, notes: [] });
    assert.equal(await status.innerText(), 'Read on January 1 at 00:20');
    await press('Refresh');
    assert.deepEqual((await view.sent()).at(-1), { type: 'span', span: 'hour' });
    await chooseTime('Last 7 days');
    await view.send({ type: 'loading', span: 'week' });
    assert.equal(await status.innerText(), 'Reading the health of the cluster…');
    await view.send({ type: 'page', page: { ...busy, span: 'week' } });
    const pressed = page.locator('button:focus');
    assert.equal(await pressed.innerText(), 'Last 7 days');
    await chooseTime('Last 24 hours');
    await view.send({ type: 'loading', span: 'day' });
    await view.send({ type: 'failed', sentence: 'No network.' });
    assert.equal(await status.innerText(), 'Read on January 1 at 00:20');
    assert.equal(await pressed.innerText(), 'Last 7 days', 'that is what is shown');
    assert.equal(await page.locator('.banners').innerText(), '');
  });

  it('includes empty charts, dashed lines and notes in the saved picture', async () => {
    const hsms = Array.from({ length: 8 }, (_, index) => sessionsOf(`hsm-${index}`, [[index, 3]]));
    await view.send({ type: 'page', page: pageOf(hsms) });
    const { width, height, colours } = await readPicture(await savePicture());
    assert.ok(height > 10 * 120, `ten charts, nine of them without a point, not ${height} pixels`);
    assert.ok(width > 800);
    // The eighth line has the colour of the first and is dashed.
    assert.equal(colours.filter((runs) => runs === 1).length, 1);
    assert.ok(
      colours.some((runs) => runs >= 3),
      colours.join(),
    );
    await view.send({
      type: 'page',
      page: pageOf(hsms, { notes: ['Temperature may not be read. '.repeat(9)] }),
    });
    const noted = await readPicture(await savePicture());
    assert.equal(noted.height - height, 2 * 22, 'two lines of words');
  });

  /** Returns an image's size, and the number of runs of the first colour in each legend row. */
  const readPicture = (
    url: string,
  ): Promise<{ readonly width: number; readonly height: number; readonly colours: number[] }> =>
    view.page.evaluate(async (address) => {
      const { document } = globalThis as unknown as Scope;
      const image = document.createElement('img');
      image.src = address;
      await image.decode();
      const canvas = document.createElement('canvas');
      const { width, height } = image;
      canvas.width = width;
      canvas.height = height;
      const context = canvas.getContext('2d');
      context.drawImage(image, 0, 0);
      const isBlue = (data: Uint8ClampedArray, at: number): boolean =>
        [0x59, 0xa4, 0xf9].every((value, index) => Math.abs((data[at + index] ?? 0) - value) < 3);
      const colours: number[] = [];
      // A legend swatch is 24 pixels wide; its label has another colour.
      for (let y = height - 60; y < height; y++) {
        const { data } = context.getImageData(0, y, width, 1);
        let last = -99;
        let from = -99;
        let runs = 0;
        for (let x = 0; x < width; x++) {
          if (!isBlue(data, 4 * x)) continue;
          if (x - from > 30) {
            if (runs > 0) colours.push(runs);
            from = x;
            runs = 1;
          } else if (x > last + 1) runs += 1;
          last = x;
        }
        if (runs > 0) colours.push(runs);
        if (colours.length > 1) break;
      }
      return { width, height, colours };
    }, url);

  it('replaces the loading message with the error, and offers Refresh', async () => {
    await view.send({ type: 'loading', span: 'day' });
    const status = view.page.locator('.status');
    assert.equal(await status.textContent(), 'Reading the health of the cluster…');
    await view.send({ type: 'failed', sentence: 'There is no connection "prod".' });
    assert.equal(await status.textContent(), '');
    assert.equal(await view.page.locator('.faults').innerText(), 'There is no connection "prod".');
    const buttons = view.page.getByRole('button');
    assert.deepEqual(await buttons.allInnerTexts(), ['UTC', 'Local', 'Last 24 hours', 'Refresh']);
    await press('Refresh');
    assert.deepEqual((await view.sent()).at(-1), { type: 'span', span: 'day' });
  });

  it('says above the charts and the tables what a point stands for', async () => {
    const resolution = 'Each point is the highest value in 2 hours.';
    await view.send({ type: 'page', page: { ...quiet, resolution } });
    const shown = view.page.getByText(resolution).filter({ visible: true });
    assert.equal(await shown.count(), 1);
    await showTab('Table');
    assert.equal(await shown.count(), 1);
  });

  it('labels all time axes alike, in the chosen time zone, and counts with whole numbers', async () => {
    await view.page.close();
    await open('dark', 'Asia/Kolkata');
    await view.page.evaluate(`void (CanvasRenderingContext2D.prototype.fillText = function (text) {
      (this.canvas.labels ??= new Set()).add(text);
    })`);
    const labels = (selector: string): Promise<string[]> =>
      view.page.evaluate(`[...document.querySelector('${selector} canvas').labels]`);
    await view.send({ type: 'page', page: pageOf([sessionsOf('hsm-a', [[3, 1]])]) });
    await view.send({ type: 'timeline', timeline, notes: [] });
    const times = (await labels('.timeline')).slice(timeline.lanes.length);
    assert.equal(times[0], '05:30');
    assert.deepEqual(await labels('.chart'), [...times, '0', '1']);
    await press('UTC');
    assert.deepEqual((await view.sent()).at(-1), { type: 'zone', zone: undefined });
    assert.equal((await labels('.chart'))[0], 'January 1');
  });

  it('fits a narrow window', async () => {
    await view.page.setViewportSize({ width: 320, height: 800 });
    await view.send({ type: 'page', page: busy });
    await view.send({ type: 'timeline', timeline, notes: [] });
    const wide = await view.page.evaluate(() => {
      const { body } = (globalThis as unknown as Scope).document;
      return body.scrollWidth - body.clientWidth;
    });
    assert.ok(wide <= 0, `it is ${wide} pixels wider than its frame`);
  });
});
