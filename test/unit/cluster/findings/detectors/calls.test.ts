import assert from 'node:assert/strict';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { once } from '../../../../../src/cluster/findings/series';
import { hsmNames } from '../../../../fixtures/cluster/clusterStory';
import { aDay, judgeListed, play, times } from '../scenarios';

const clusterId = 'cluster-detectors22';
const cluster = once(() => play((one) => one.pass(18 * aDay)));

/** @param day counted from the first event of the log, which covers 20 days */
function call(day: number, eventName: string, request: object = {}, more: object = {}): object {
  const start = Number(cluster().events[0]![0]!.usecs / 1000n);
  return {
    eventVersion: '1.11',
    eventSource: 'cloudhsm.amazonaws.com',
    eventTime: new Date(start + day * aDay * 1000).toISOString(),
    eventID: JSON.stringify([day, eventName, request]),
    eventName,
    userIdentity: { userName: 'operator' },
    requestParameters: request,
    ...more,
  };
}

function audit(calls: readonly object[], [from, to] = [0, 21], isPart = false): Verdict {
  const Records = [call(from, 'DescribeClusters'), ...calls, call(to, 'DescribeClusters')];
  return judgeListed(cluster(), { 'trail.json': JSON.stringify({ Records }) }, {}, { isPart });
}

function levels(id: string, calls: readonly object[]): string {
  return audit(calls)
    .findings.flatMap(({ rule, level }) => (rule.id === id ? level : []))
    .join(' ');
}

function isTested(id: string, { notTested }: Verdict): boolean {
  return !notTested.some(({ rule }) => rule.id === id);
}

const retention = (day: number, days: number): object =>
  call(day, 'ModifyCluster', {
    clusterId,
    backupRetentionPolicy: { type: 'DAYS', value: String(days) },
  });
const copy = (day: number, destinationRegion = 'eu-west-1'): object =>
  call(day, 'CopyBackupToRegion', { backupId: 'backup-aaaaaaaaaaa', destinationRegion });

describe('a call in CloudTrail', () => {
  it('that sets the first known retention is low from the default of 90 days', () => {
    assert.deepEqual(
      [89, 90].map((days) => levels('backup-expires-sooner', [retention(5, days)])),
      ['medium', 'low'],
    );
  });

  it('that changes a known retention is found only if it shortens it', () => {
    const after = (days: number): string =>
      levels('backup-expires-sooner', [retention(5, 100), retention(9, days)]);
    assert.deepEqual([99, 100].map(after), ['medium low', 'low']);
  });

  it('that is refused is low if it was harmless, or the service was at fault', () => {
    const table = [
      ['DeleteHsm', 'AccessDenied', 'medium'],
      ['CreateHsm', 'AccessDenied', 'low'],
      ['DeleteHsm', 'ThrottlingException', 'low'],
      ['DeleteHsm', 'CloudHsmInternalFailureException', 'low'],
      ['DeleteHsm', 'CloudHsmServiceException', 'low'],
    ] as const;
    for (const [name, errorCode, level] of table)
      assert.equal(
        levels('call-refused', [call(5, name, { clusterId }, { errorCode })]),
        level,
        `${name} ${errorCode}`,
      );
  });

  it('that copies a backup is low if an earlier copy went to the same region', () => {
    assert.deepEqual(
      ['eu-west-1', 'us-east-2'].map((region) =>
        levels('backup-copied', [copy(5), copy(6, region)]),
      ),
      ['high low', 'high high'],
    );
  });

  it('that begins a routine is not reported if the log began at most two pauses before', () => {
    const from = (day: number): string =>
      levels(
        'backup-copied',
        times(3, (index) => copy(day + 4 * index)),
      );
    assert.deepEqual([7.9, 8.1].map(from), ['', 'high']);
  });

  it('of a routine is reported if there are over three times as many as usual', () => {
    const withLast = (count: number): string =>
      levels('backup-copied', [
        copy(1),
        copy(5),
        copy(9),
        ...times(count, (index) => copy(13 + index / 1000)),
      ]);
    assert.deepEqual([3, 4].map(withLast), ['', 'high']);
  });

  it('that deletes an HSM leaves the last one untested in a part of the log', () => {
    const deletion = call(
      5,
      'DeleteHsm',
      { clusterId },
      { responseElements: { hsmId: hsmNames.first } },
    );
    const verdicts = [
      audit([deletion]),
      audit([deletion], undefined, true),
      audit([], undefined, true),
    ];
    assert.deepEqual(
      verdicts.map((one) => isTested('last-hsm-deleted', one)),
      [true, false, true],
    );
  });
});

describe('saved CloudTrail events', () => {
  it('may begin up to a day after the log', () => {
    assert.deepEqual(
      [0.9, 1.1].map((day) => isTested('backup-shared', audit([], [day, 21]))),
      [true, false],
    );
  });

  it('need not include a region to which a copy was refused', () => {
    assert.deepEqual(
      [copy(5), { ...copy(5), errorCode: 'AccessDenied' }].map((one) =>
        isTested('backup-shared', audit([one])),
      ),
      [false, true],
    );
  });

  it('may end up to a day before the log', () => {
    assert.deepEqual(
      [19.1, 18.9].map((day) => isTested('backup-shared', audit([], [0, day]))),
      [true, false],
    );
  });
});
