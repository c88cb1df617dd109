/**
 * Times the health page in a browser: drawing a full cluster's metrics, and panning and zooming a
 * timeline of 100,000 events.
 * node out/test/bench/health.js [BUNDLE_FOLDER, default dist]
 */
import { statSync } from 'node:fs';
import * as path from 'node:path';
import { metricNames } from '../../src/log/reference/metrics';
import { buildHealthPage } from '../../src/vscode/health/healthPage';
import { healthStrings } from '../../src/webview/health/healthStrings';
import type { MetricSeries } from '../../src/sources/model/healthSource';
import { seededRandom } from '../../generators/sample/random';
import type { FromPage, HealthTimeline, ToPage } from '../../src/webview/health/messages';
import { launchBrowser } from '../host/browser';
import { openBarePage, type BarePage } from '../host/barePage';
import { projectRoot } from '../host/projectPaths';
import { amount, median, quantile } from './measure';
import { type BrowserScope, type FrameTimes, wheelFrames } from './pageTimes';
import { countWords, printReport, runBench, sizeWords, timeWords } from './report';

const hsmCount = 28;
const events = amount(100_000, 100);
const rounds = amount(7, 1);
const frames = amount(120, 5);
const hourMs = 60 * 60 * 1000;
const range = { from: Date.UTC(2026, 2, 1), to: Date.UTC(2026, 2, 31) };
const maxDrawMs = 300;
const frameMs = 1000 / 60;
const maxBytes = 150_000;

/** Every metric for every HSM at two-hour resolution, as a one-month request returns. */
function monthOfMetrics(): readonly MetricSeries[] {
  const random = seededRandom(7);
  const timesMs = Array.from({ length: 360 }, (_, index) => range.from + index * 2 * hourMs);
  return metricNames.flatMap((metric) =>
    Array.from({ length: hsmCount }, (_, index): MetricSeries => {
      let value = random.integer(100, 900);
      const values = timesMs.map(() => (value += random.integer(-9, 10)));
      return { metric, hsm: `hsm-${String(index).padStart(2, '0')}abcdefghi`, timesMs, values };
    }),
  );
}

function manyEvents(count: number): HealthTimeline {
  const random = seededRandom(11);
  const times = Float64Array.from({ length: count }, () =>
    random.integer(range.from, range.to - 1),
  ).sort();
  return {
    lanes: ['Failures', 'Users', 'Keys', 'Backups', 'Initialising', 'CloudTrail'],
    times,
    lane: Uint8Array.from({ length: count }, () => random.integer(0, 5)),
    failed: Uint8Array.from({ length: count }, () => (random.chance(0.05) ? 1 : 0)),
    kind: new Uint32Array(count),
    source: new Uint16Array(count),
    isDuplicate: new Uint8Array(count),
    kinds: ['CN_LOGIN'],
    sources: ['hsm-a'],
  };
}

/** The time from receiving the metrics to having drawn them, measured in the page. */
async function drawMs(view: BarePage<ToPage, FromPage>): Promise<number> {
  const page = buildHealthPage({
    title: 'cluster',
    summary: { level: 'tick', sentence: '1 HSM is healthy.', caveat: '' },
    span: 'month',
    range,
    metrics: { range, periodMs: 2 * hourMs, series: monthOfMetrics(), unread: [], notes: [] },
    alarms: [],
    alarmTimes: [],
    hsmType: 'hsm1.medium',
    notes: [],
  });
  await view.send({ type: 'page', page });
  return view.page.evaluate(() => {
    const { performance } = globalThis as unknown as BrowserScope;
    const measure = performance.getEntriesByName('health-drawn').at(-1)!;
    performance.clearMeasures();
    return measure.duration;
  });
}

/** Frame times in ms while the wheel zooms in, pans and zooms out. */
function frameTimes(view: BarePage<ToPage, FromPage>, count: number): Promise<FrameTimes> {
  const turns = Array.from({ length: count }, (_, frame) => {
    const step = frame % 40;
    return step < 15
      ? { deltaY: -60 }
      : step < 25
        ? { deltaY: 40, shiftKey: true }
        : { deltaY: 60 };
  });
  return wheelFrames(view.page.locator('.timeline canvas').first(), turns);
}

async function main(): Promise<void> {
  const script = path.join(process.argv[2] ?? path.join(projectRoot, 'dist'), 'health.js');
  const browser = await launchBrowser();
  try {
    const view = await openBarePage<ToPage, FromPage>(browser, script, {
      size: { width: 1400, height: 900 },
    });
    await view.send({ type: 'strings', strings: healthStrings() });
    const draws: number[] = [];
    for (let round = -1; round < rounds; round++) {
      const ms = await drawMs(view);
      if (round >= 0) draws.push(ms);
    }
    await view.send({ type: 'timeline', timeline: manyEvents(events), notes: [] });
    await frameTimes(view, 20);
    const many = await frameTimes(view, frames);
    await view.send({ type: 'timeline', timeline: manyEvents(0), notes: [] });
    await frameTimes(view, 20);
    const none = await frameTimes(view, frames);
    const bytes = statSync(script).size;
    const [drawn, typical, rare] = [
      median(draws),
      median(many.between),
      quantile(many.between, 0.95),
    ];
    printReport(
      'Health view',
      [
        `Chromium without a graphics card, ${hsmCount} HSMs with ten metrics over a month, ${countWords(events)} events.`,
        'A frame time is between two calls of requestAnimationFrame while the wheel is turned in each.',
      ],
      [
        {
          what: 'Draw the metrics after their arrival',
          measured: timeWords(drawn),
          goal: { words: `under ${maxDrawMs} ms`, met: drawn < maxDrawMs },
        },
        {
          what: 'A frame while moving and zooming, median',
          measured: timeWords(typical),
          beside: {
            what: 'an empty timeline',
            measured: timeWords(median(none.between)),
            ratio: typical / median(none.between),
          },
          goal: { words: '60 frames a second', met: typical < frameMs + 1 },
        },
        {
          what: 'A frame while moving and zooming, slowest of 20',
          measured: timeWords(rare),
          beside: {
            what: 'an empty timeline',
            measured: timeWords(quantile(none.between, 0.95)),
            ratio: rare / quantile(none.between, 0.95),
          },
        },
        {
          what: 'Size of `dist/health.js`',
          measured: sizeWords(bytes),
          goal: { words: `under ${sizeWords(maxBytes)}`, met: bytes < maxBytes },
        },
      ],
    );
  } finally {
    await browser.close();
  }
}

runBench(main);
