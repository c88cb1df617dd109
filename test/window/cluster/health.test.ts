import * as assert from 'node:assert/strict';
import { readFile, rm } from 'node:fs/promises';
import * as path from 'node:path';
import type { FrameLocator, Locator } from 'playwright-core';
import { spanLengthMs } from '../../../src/vscode/health/healthPage';
import { sampleNowMs } from '../../../src/sources/sample/sampleHealth';
import { laneHeight, TimelineScale } from '../../../src/webview/health/timelineScale';
import { assertAccessible } from '../accessibility';
import type { PaintedCanvas } from '../paintedCanvas';
import { takePicture } from '../pictures';
import { rowAction, rowMenu } from '../treeActions';
import { useWindow } from '../useWindow';
import { changeSettings } from '../userSettings';
import { themeSetting } from '../../host/themeSetting';

const cluster = 'cluster-sampledemo2';

describe('the health of a cluster in the window', () => {
  const window = useWindow(() => ({ size: { width: 1500, height: 950 } }));

  /** The page inside the webview's two frames. */
  function view(): FrameLocator {
    return window().page.frameLocator('iframe.webview.ready').frameLocator('iframe#active-frame');
  }

  /** The screen reader text for the focused position. */
  async function ariaValueText(widget: Locator): Promise<string> {
    return (await widget.getAttribute('aria-valuetext')) ?? '';
  }

  async function showHealth(): Promise<void> {
    await window().showSideBar('CloudHSM');
    await rowAction(window(), 'Health', 'Show Health');
    // The canvas has no size or time scale until it is painted.
    await view().locator('.timeline canvas[style*="width"]').waitFor();
  }

  /** Waits for the HSM that failed in that month. */
  async function showMonth(): Promise<void> {
    await showHealth();
    await view().getByRole('button', { name: 'Time: Last 24 hours' }).click();
    await view().getByRole('menuitemradio', { name: 'Last 30 days' }).click();
    await view().locator('.legend li', { hasText: 'hsm-b6jx3rfdhyu' }).waitFor();
    await view().locator('.status', { hasText: 'Read on' }).waitFor();
  }

  it('appears under the cluster, with only what needs attention', async () => {
    await window().showSideBar('CloudHSM');
    await window().expandTreeRow('Health');
    await window().treeRow('In alarm');
    const rows = await window().treeRows();
    const first = rows.findIndex(({ label }) => label === 'Health') + 1;
    assert.equal(rows[first]?.description, 'payments-hsm-no-clients');
    assert.equal(rows[first + 1]?.label, 'hsm-a4tzqk7wnme');
    await takePicture(window(), 'health-tree');

    // The next test shares the sample's rows.
    const alarm = await window().treeRow('In alarm');
    await alarm.click();
    await view()
      .locator('.footnotes p', { hasText: 'payments-hsm-unhealthy: OK' })
      .scrollIntoViewIfNeeded();
    await takePicture(window(), 'health-footnotes');
    await (await window().treeRow('Health')).locator('.monaco-tl-twistie').click();
    await alarm.waitFor({ state: 'detached' });
  });

  it('opens as charts under a timeline @journey', async () => {
    await showHealth();
    assert.equal(await view().locator('.chart').count(), 10);
    assert.equal(await view().locator('.chart canvas').count(), 10);
    assert.match(
      await view().locator('h1').innerText(),
      /cluster-sampledemo2 · hsm1\.medium · ACTIVE/,
    );
    assert.equal(
      await view().locator('.banners p.high').innerText(),
      'Alarm payments-hsm-no-clients is on. 2 HSMs are healthy.',
    );
    const legend = await view().locator('.legend li').allInnerTexts();
    assert.deepEqual(legend, ['hsm-a4tzqk7wnme', 'hsm-c2pmvg5lsoa']);
    assert.match(
      await view().locator('[data-metric="HsmTemperature"] .marks').innerText(),
      /warning at 90 · limit 110/,
    );
    await takePicture(window(), 'health-day');
  });

  it('shows the values under the mouse and at the keyboard cursor', async () => {
    await showHealth();
    const plot = view().locator('[data-metric="HsmTemperature"] .plot');
    const tip = view().locator('[data-metric="HsmTemperature"] .tip');
    await plot.hover({ position: { x: 200, y: 60 } });
    await tip.waitFor();
    assert.match(await tip.innerText(), /UTC\nhsm-\w+: \d+(\.\d)? °C/);
    await takePicture(window(), 'health-hover');
    await plot.focus();
    await window().page.keyboard.press('End');
    await window().page.keyboard.press('ArrowLeft');
    assert.match(await ariaValueText(plot), /UTC, hsm-\w+: \d+(\.\d)? °C/);
  });

  it('shows a month, the HSM that failed in it and the alarm, accessibly in a dark theme', async () => {
    await showMonth();
    await view().locator('.timeline canvas').waitFor();
    await takePicture(window(), 'health-month');
    await assertAccessible(view());
  });

  it('goes from event to event with the keyboard, and opens one in its document', async () => {
    await showMonth();
    const timeline = view().locator('.timeline canvas');
    await timeline.focus();
    await window().page.keyboard.press('Home');
    const first = await ariaValueText(timeline);
    assert.match(first, /^March \d\d, 2026, .* UTC, CN_\w+/);
    const [, hsm = ''] = /(hsm-\w+)/.exec(first) ?? [];
    await window().page.keyboard.press('Enter');
    await window().waitForEditor(hsm);
    const [, time = ''] = / (\d\d:\d\d:\d\d)/.exec(first) ?? [];
    await window().line(time);
    await window().page.locator('.tab', { hasText: 'Health of' }).click();
    await view().locator('.timeline canvas[style*="width"]').waitFor();
  });

  it('selects a time range with the mouse, and opens its events in the explorer', async () => {
    await showMonth();
    const timeline = view().locator('.timeline canvas');
    const box = await timeline.boundingBox();
    assert.ok(box);
    const { mouse } = window().page;
    await mouse.move(box.x + box.width * 0.25, box.y + 30);
    await mouse.down();
    await mouse.move(box.x + box.width * 0.32, box.y + 30, { steps: 4 });
    await mouse.up();
    await takePicture(window(), 'health-range');
    await view().locator('button', { hasText: 'Open events' }).click();
    await window()
      .page.locator('.tab.active', { hasText: /^cluster-sampledemo2$/ })
      .waitFor();
    await window()
      .page.locator('iframe.webview.ready')
      .nth(1)
      .contentFrame()
      .frameLocator('iframe#active-frame')
      .locator('.coverage', { hasText: /^[1-9]\d* of \d+ events/ })
      .waitFor();
    assert.ok((await window().tabs()).some((name) => name.includes('CloudTrail (from 2026-03-2')));
    await takePicture(window(), 'health-range-events');
  });

  it('opens a clicked timeline event in its stream', async () => {
    await showMonth();
    const timeline = view().locator('.timeline canvas');
    const box = await timeline.boundingBox();
    assert.ok(box);
    await timeline.focus();
    await window().page.keyboard.press('End');
    const last = await ariaValueText(timeline);
    const [, day = '', time = '', lane = ''] = /^(.+?) ([\d:.]+) UTC, .* · (\w+)$/.exec(last) ?? [];
    const shown = { from: sampleNowMs - spanLengthMs.month, to: sampleNowMs };
    const x = new TimelineScale(box.width, shown).xOf(Date.parse(`${day} ${time} UTC`));
    const y = (['Failures', 'Users', 'Keys', 'Backups'].indexOf(lane) + 0.5) * laneHeight;
    await timeline.hover({ position: { x, y } });
    const tip = await view().locator('.timeline .tip').innerText();
    assert.match(tip, new RegExp(`^${day} [\\d:.]+ UTC\nCN_\\w+.*\nhsm-\\w+ · ${lane}$`));
    await timeline.click({ position: { x, y } });
    const [, hsm = ''] = /(hsm-\w+)/.exec(tip) ?? [];
    const [, clicked = ''] = / (\d\d:\d\d:\d\d)/.exec(tip) ?? [];
    await window().waitForEditor(hsm);
    await window().line(clicked);
  });

  it('saves the points of the charts as CSV, and the charts as a picture', async () => {
    await showHealth();
    const save = async (button: string, name: string): Promise<Buffer> => {
      const file = path.join(window().folder ?? '', name);
      await rm(file, { force: true });
      await view().locator('button', { hasText: button }).click();
      await window().saveAs(`${cluster}-health${path.extname(name)}`, file);
      await window().notification(`Saved the health export to ${name}.`);
      await window().runCommand('Notifications: Clear All Notifications');
      return readFile(file);
    };
    const csv = await save('Save as CSV', 'points.csv');
    assert.match(
      csv.toString(),
      /^\uFEFFmetric,hsm,time,value,unit\r\nHsmUnhealthy,hsm-a4tzqk7wnme,2026-[\d-]+T[\d:.]+Z,0,yes or no\r\n/,
    );
    const png = await save('Save as PNG', 'charts.png');
    assert.equal(png.subarray(1, 4).toString(), 'PNG');
    // A timeline and ten charts, stacked or side by side.
    assert.ok(png.readUInt32BE(16) > 400 && png.readUInt32BE(20) > 400);
  });

  it('cannot reach the network, and runs no script but its own', async () => {
    await showHealth();
    const policy = view().locator('meta[http-equiv="Content-Security-Policy"]');
    assert.match(
      (await policy.getAttribute('content')) ?? '',
      /^default-src 'none'; script-src 'nonce-[0-9a-f]{32}'$/,
    );
    const reached = await view()
      .locator('body')
      .evaluate(async () => {
        try {
          await fetch('http://127.0.0.1:1/');
          return 'reached';
        } catch (error) {
          return String(error);
        }
      });
    assert.match(reached, /Failed to fetch/);
  });

  it('repaints the timeline when the theme changes', async () => {
    await showMonth();
    /** The theme's event colour, and whether the canvas uses it. */
    const readPaint = (): Promise<{ readonly isThere: boolean; readonly colour: string }> =>
      view()
        .locator('.timeline canvas')
        .evaluate((element) => {
          const canvas = element as unknown as PaintedCanvas;
          const { defaultView, documentElement } = canvas.ownerDocument;
          const style = defaultView.getComputedStyle(documentElement);
          const colour = style.getPropertyValue('--vscode-charts-blue').trim();
          const wanted = [1, 3, 5].map((at) => parseInt(colour.slice(at, at + 2), 16));
          const { width, height } = canvas;
          const { data } = canvas.getContext('2d').getImageData(0, 0, width, height);
          let isThere = false;
          for (let at = 0; at < data.length && !isThere; at += 4) {
            isThere = wanted.every((value, index) => data[at + index] === value);
          }
          return { isThere, colour };
        });
    const dark = await readPaint();
    assert.ok(dark.isThere);
    await changeSettings(window(), {
      'workbench.colorTheme': themeSetting('Light High Contrast'),
    });
    let light = await readPaint();
    for (let left = 50; left > 0 && (!light.isThere || light.colour === dark.colour); left--) {
      await window().page.waitForTimeout(100);
      light = await readPaint();
    }
    assert.notEqual(light.colour, dark.colour);
    assert.ok(light.isThere, `nothing is painted in ${light.colour}`);
    await takePicture(window(), 'health-light-high-contrast');
  });

  it('opens the cluster’s CloudTrail events, with rejected calls marked', async () => {
    await window().showSideBar('CloudHSM');
    await rowMenu(window(), cluster, 'Open CloudTrail Events', 'Browse');
    await window().waitForEditor('CloudTrail.hsmtrail');
    await window().line('REJECTED');
    const hover = await window().hover('REJECTED');
    assert.match(hover, /Rejected · CloudHsmAccessDeniedException/);
    await takePicture(window(), 'trail');
  });

  it('writes the recommended alarms of a cluster into a document', async () => {
    await window().showSideBar('CloudHSM');
    await rowMenu(window(), 'Health', 'Write Recommended Alarms');
    await window().pick('CloudFormation');
    await window().line('# Recommended alarms for cluster-sampledemo2');
    await window().line('AWSTemplateFormatVersion: "2010-09-09"');
    await takePicture(window(), 'alarms');
  });

  it('reports step by step why there are no logs', async () => {
    await window().showSideBar('CloudHSM');
    await rowMenu(window(), cluster, 'Why Are There No Logs?', 'Check');
    const page = view();
    await page.locator('h1', { hasText: 'Logs of cluster-sampledemo2' }).waitFor();
    const steps = await page.locator('h2').allInnerTexts();
    assert.equal(steps.length, 7);
    assert.ok(
      steps.every((step) => step.endsWith(': ✓ passed')),
      steps.join(),
    );
    assert.match(steps[0] ?? '', /^1\. The cluster exists and is activated: ✓ passed/);
    await takePicture(window(), 'log-check');
  });
});
