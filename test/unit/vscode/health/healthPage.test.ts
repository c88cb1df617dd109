import assert from 'node:assert/strict';
import { formatHealthCsv } from '../../../../src/vscode/health/healthExport';
import { pageHtml } from '../../../../src/webview/pageHtml';
import type { HealthPage } from '../../../../src/webview/health/messages';
import { minuteMs, pageOf, sessionAlarm, sessionsOf } from '../../../fixtures/healthPages';

function chart(page: HealthPage, metric: string) {
  const found = page.charts.find((one) => one.metric === metric);
  assert.ok(found);
  return found;
}

describe('the page of a health view', () => {
  it('has a chart for every metric, with the HSMs sorted by name', () => {
    const page = pageOf([sessionsOf('hsm-b', [[0, 1]]), sessionsOf('hsm-a', [[0, 2]])]);
    assert.equal(page.charts.length, 10);
    assert.deepEqual(page.hsms, ['hsm-a', 'hsm-b']);
    assert.deepEqual(chart(page, 'HsmSessionCount').series, [
      { name: 'hsm-a', values: [2] },
      { name: 'hsm-b', values: [1] },
    ]);
  });

  it('says what a point stands for, unless that is one minute', () => {
    const range = { from: 0, to: 600 * minuteMs };
    const metrics = { range, periodMs: 120 * minuteMs, series: [], unread: [], notes: [] };
    assert.equal(
      pageOf([], { metrics }).resolution,
      'Each point is the highest value in 2 hours. For “Users that can be added”, it is the lowest. Traffic is an average.',
    );
    assert.doesNotMatch(pageOf([], { metrics, hsmType: 'hsm2m.medium' }).resolution, /Traffic/);
    assert.equal(pageOf([]).resolution, '');
  });

  it('draws no line over a gap, nor where an HSM was replaced', () => {
    const { timesSeconds, series } = chart(
      pageOf([
        sessionsOf('hsm-a', [
          [0, 1],
          [1, 2],
          [9, 3],
          [10, 4],
        ]),
        sessionsOf('hsm-b', [[10, 7]]),
      ]),
      'HsmSessionCount',
    );
    assert.deepEqual(timesSeconds, [0, 60, 120, 540, 600]);
    assert.deepEqual(series[0]?.values, [1, 2, null, 3, 4]);
    assert.deepEqual(series[1]?.values, [null, null, null, null, 7]);
  });

  it('omits the charts of metrics that the HSM type never publishes, and says so', () => {
    const { charts, footnotes } = pageOf([], { hsmType: 'hsm2m.medium' });
    assert.deepEqual(
      charts.map(({ title }) => title),
      ['HSM status', 'Session keys', 'Persistent keys', 'Connections', 'Users that can be added'],
    );
    assert.deepEqual(footnotes, [
      'Not shown, because hsm2m.medium does not publish them: Temperature, Encrypted channels, Most users, Traffic in and Traffic out.',
    ]);
    assert.deepEqual(pageOf([], { hsmType: 'hsm1.medium' }).footnotes, []);
  });

  it('keeps the chart of an unpublished metric if it has points, as after a migration from hsm1.medium', () => {
    const before = { ...sessionsOf('hsm-a', [[0, 40]]), metric: 'HsmTemperature' } as const;
    const page = pageOf([before], { hsmType: 'hsm2m.medium' });
    assert.deepEqual(chart(page, 'HsmTemperature').series[0]?.values, [40]);
    assert.doesNotMatch(page.footnotes.join(), /Temperature/);
  });

  it('lists an alarm with its state and condition, although its metric has no chart', () => {
    const alarm = {
      name: 'logins',
      metric: undefined,
      metricName: 'LoginFailed',
      hsm: undefined,
      state: 'OK',
      changedMs: Date.UTC(2026, 2, 26, 7, 26),
      comparison: 'GreaterThanOrEqualToThreshold',
      threshold: 5,
      compares: 'value',
      statistic: 'Sum',
    } as const;
    assert.deepEqual(pageOf([], { alarms: [alarm] }).footnotes, [
      'Alarm logins: OK since 2026-03-26 07:26 UTC. Condition: LoginFailed ≥ 5',
    ]);
  });

  it('says why a chart is empty: no points, perhaps unpublished, not readable', () => {
    const newer = pageOf([], { hsmType: 'hsm2m.medium' });
    assert.equal(chart(newer, 'HsmSessionCount').message, 'no data points');
    const unknown = pageOf([], { hsmType: undefined });
    assert.match(
      chart(unknown, 'HsmTemperature').message ?? '',
      /hsm2m\.medium does not publish it/,
    );
    assert.equal(
      chart(pageOf([], { metrics: undefined }), 'HsmUnhealthy').message,
      'could not be read',
    );
  });

  it('does not say “no data points” if the points could not be read', () => {
    const range = { from: 0, to: 20 * minuteMs };
    const unread = [{ metric: 'HsmSessionCount' as const, hsm: 'hsm-a' }];
    const metrics = { range, periodMs: minuteMs, series: [], unread, notes: [] };
    const page = pageOf([], { metrics });
    assert.equal(chart(page, 'HsmSessionCount').message, 'could not be read');
    assert.equal(chart(page, 'HsmUnhealthy').message, 'no data points');
  });

  it('marks thresholds and shades the times of alarms', () => {
    const points = sessionsOf('hsm-a', [
      [0, 6],
      [1, 7],
      [2, 1],
      [3, 9],
    ]);
    const { marks, shades } = chart(
      pageOf([points], { alarms: [sessionAlarm] }),
      'HsmSessionCount',
    );
    assert.deepEqual(marks, [
      { kind: 'attention', value: 1800, label: 'warning at 1,800' },
      { kind: 'limit', value: 2048, label: 'limit 2,048' },
      { kind: 'alarm', value: 5, label: 'alarm many\\u202e > 5' },
    ]);
    assert.deepEqual(shades, [
      { fromSeconds: 0, toSeconds: 120, alarm: 'many\\u202e' },
      { fromSeconds: 180, toSeconds: 240, alarm: 'many\\u202e' },
    ]);
    const on = {
      ...sessionAlarm,
      state: 'ALARM' as const,
      changedMs: 10 * minuteMs,
      threshold: 100,
    };
    assert.deepEqual(
      chart(pageOf([points], { alarms: [on] }), 'HsmSessionCount').shades.map(
        ({ fromSeconds, toSeconds }) => [fromSeconds, toSeconds],
      ),
      [[600, 1200]],
    );
  });

  it('marks alarms with the same condition once, and names the HSM of a single alarm', () => {
    const on = (hsm: string, threshold: number) => ({ ...sessionAlarm, name: hsm, hsm, threshold });
    const alarms = [on('hsm-a', 5), on('hsm-b', 5), on('hsm-c', 7)];
    const {
      marks,
      alarms: listedAlarms,
      unmarked,
    } = chart(pageOf([], { alarms }), 'HsmSessionCount');
    assert.deepEqual(marks.slice(2), [
      { kind: 'alarm', value: 5, label: '2 alarms > 5' },
      { kind: 'alarm', value: 7, label: 'alarm hsm-c (hsm-c) > 7' },
    ]);
    assert.deepEqual(
      listedAlarms.map(({ name, hsm, condition }) => [name, hsm, condition]),
      [
        ['hsm-a', 'hsm-a', '> 5'],
        ['hsm-b', 'hsm-b', '> 5'],
        ['hsm-c', 'hsm-c', '> 7'],
      ],
    );
    assert.deepEqual(unmarked, []);
  });

  it('marks the threshold on the rate of a counter, and none on the counter itself', () => {
    const metric = 'InterfaceEth2OctetsInput';
    const counter = { ...sessionAlarm, name: 'counter', metric, threshold: 5e9 } as const;
    const rate = { ...counter, name: 'rate', compares: 'rate', expression: 'RATE(m1)' } as const;
    const { marks, alarms, unmarked } = chart(
      pageOf([], { alarms: [counter, { ...rate, threshold: 1.5e6 }] }),
      metric,
    );
    assert.deepEqual(marks, [{ kind: 'alarm', value: 1.5e6, label: 'alarm rate > 1.5 MB/s' }]);
    assert.deepEqual(unmarked, [
      'alarm counter has no line: it compares the counter, and the chart shows its rate',
    ]);
    assert.equal(alarms[0]?.condition, '> 5,000,000,000');
  });

  it('says which alarms have no threshold line in the chart, and why', () => {
    const other = { ...sessionAlarm, compares: 'other' } as const;
    const alarms = [
      { ...other, name: 'band', threshold: undefined, expression: 'ANOMALY_DETECTION_BAND(m1, 2)' },
      { ...other, name: 'differ', expression: 'MAX(METRICS()) - MIN(METRICS())\u202e' },
      { ...other, name: 'sum', statistic: 'Sum' },
      { ...other, name: 'sum of b', statistic: 'Sum' },
    ];
    const { marks, unmarked } = chart(pageOf([], { alarms }), 'HsmSessionCount');
    assert.equal(marks.length, 2);
    assert.deepEqual(unmarked, [
      'alarm band has no line: it has no fixed threshold',
      'alarm differ has no line: it compares MAX(METRICS()) - MIN(METRICS())\\u202e',
      '2 alarms have no line: it compares the Sum of a period',
    ]);
  });

  it('shades the times from an alarm’s history instead of computing them', () => {
    const points = sessionsOf('hsm-a', [[0, 6]]);
    const alarmTimes = [
      { alarm: sessionAlarm.name, from: 5 * minuteMs, to: 7 * minuteMs },
      { alarm: 'another', from: 0, to: minuteMs },
    ];
    assert.deepEqual(
      chart(pageOf([points], { alarms: [sessionAlarm], alarmTimes }), 'HsmSessionCount').shades,
      [{ fromSeconds: 300, toSeconds: 420, alarm: 'many\\u202e' }],
    );
  });

  it('is exported as CSV without its gaps and with formulas escaped', () => {
    const page = pageOf([
      sessionsOf('=cmd', [
        [0, 1],
        [9, 2],
      ]),
    ]);
    assert.equal(
      formatHealthCsv(page),
      "metric,hsm,time,value,unit\r\nHsmSessionCount,'=cmd,1970-01-01T00:00:00.000Z,1,count\r\nHsmSessionCount,'=cmd,1970-01-01T00:09:00.000Z,2,count\r\n",
    );
  });

  it('has a content security policy that allows one script and nothing else', () => {
    const html = pageHtml('vscode-resource:/dist/health.js', 'abc', 'de"><script>');
    assert.match(html, /content="default-src 'none'; script-src 'nonce-abc'"/);
    assert.equal(html.match(/<script/g)?.length, 1);
    assert.doesNotMatch(html, /style=|http:/);
  });
});
