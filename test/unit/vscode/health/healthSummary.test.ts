import assert from 'node:assert/strict';
import type {
  ClusterAlarm,
  ClusterFacts,
  MetricSeries,
} from '../../../../src/sources/model/healthSource';
import type { HealthParts } from '../../../../src/sources/clusterHealth/healthReading';
import { summariseHealth } from '../../../../src/vscode/health/healthSummary';
import { minuteMs, sessionAlarm, sessionsOf } from '../../../fixtures/healthPages';

const statusOf = (hsm: string, value = 0, at = 59): MetricSeries => ({
  ...sessionsOf(hsm, [[at, value]]),
  metric: 'HsmUnhealthy',
});
const metricsOf = (...series: MetricSeries[]) => ({
  range: { from: 0, to: 60 * minuteMs },
  periodMs: minuteMs,
  series,
  unread: [],
  notes: [],
});
const alarmIn = (state: ClusterAlarm['state']): ClusterAlarm => ({ ...sessionAlarm, state });
const hsms = ['hsm-a', 'hsm-b'].map((id) => ({ id, state: 'ACTIVE' }));
const listedFacts = { value: { state: 'ACTIVE', hsms } as unknown as ClusterFacts, causes: [] };
const deniedFacts = { value: undefined, causes: [new Error('denied')] };
const healthyHsms = [statusOf('hsm-a'), statusOf('hsm-b')];

function lineOf(
  metrics: HealthParts['metrics'],
  alarms: HealthParts['alarms'],
  facts: HealthParts['facts'],
): string {
  const { level, sentence, caveat } = summariseHealth({ metrics, alarms, facts });
  return `${level}: ${sentence} ${caveat}`.trim();
}

describe('the summary of a cluster’s health', () => {
  it('shows a tick if everything was read and is healthy, ignoring a replaced HSM', () => {
    assert.equal(
      lineOf(metricsOf(...healthyHsms, statusOf('hsm-old', 1)), [alarmIn('OK')], listedFacts),
      'tick: 2 HSMs are healthy. No alarm is on.',
    );
  });

  it('names an unhealthy HSM, and names a firing alarm once, with invisible characters escaped', () => {
    const metrics = metricsOf(statusOf('hsm-a', 1), statusOf('hsm-b'));
    assert.equal(
      lineOf(metrics, [alarmIn('ALARM'), alarmIn('ALARM')], listedFacts),
      'high: hsm-a is unhealthy. Alarm many\\u202e is on.',
    );
  });

  it('warns of a metric near its limit, and of a silent HSM', () => {
    const metrics = metricsOf(statusOf('hsm-a'), sessionsOf('hsm-a', [[59, 2000]]));
    assert.equal(
      lineOf(metrics, [], listedFacts),
      'medium: At the warning level: Connections. No recent data from hsm-b. 1 HSM is healthy.',
    );
  });

  it('reports no recent data for an HSM whose last point is old, instead of using that point', () => {
    assert.equal(
      lineOf(metricsOf(statusOf('hsm-a'), statusOf('hsm-b', 1, 5)), [], deniedFacts),
      'low: 1 HSM is healthy. No alarms are set up. No recent data from hsm-b. Not read: the list of HSMs.',
    );
  });

  it('lists what could not be read, and makes no claim about it', () => {
    assert.equal(
      lineOf(undefined, undefined, deniedFacts),
      'low: The health of the HSMs is unknown. Not read: the metrics, the alarms and the list of HSMs.',
    );
    const partial = { ...metricsOf(...healthyHsms), unread: [sessionsOf('hsm-a', [])] };
    assert.match(lineOf(partial, [], listedFacts), /^low: .* Not read: some metrics\.$/);
    assert.match(
      lineOf(metricsOf(...healthyHsms), [alarmIn('INSUFFICIENT_DATA')], listedFacts),
      /^low: .* has too little data\.$/,
    );
  });
});
