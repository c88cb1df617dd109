import assert from 'node:assert/strict';
import { observeCalls } from '../../../../../../src/cluster/findings/detect/calls/callFindings';
import type { Finding } from '../../../../../../src/cluster/findings/detect/finding';
import type { Verdict } from '../../../../../../src/cluster/findings/verdict';
import { once } from '../../../../../../src/cluster/series';
import type { RecordLog } from '../../../../../../src/cluster/record/recordLog';
import type { NamedListing } from '../../../../../../src/log/listings/listing';
import { hsmNames } from '../../../../../fixtures/cluster/clusterStory';
import { scriptedLogs } from '../../../../../fixtures/cluster/scriptedLog';
import { namedListings } from '../../../../../fixtures/listings';
import { finding, row } from '../../madeUpFindings';
import { daySeconds, auditWithListings, play, times } from '../../scenarios/scenario';
import { contextOfLogs, atSecond, type Scope } from '../contexts';

const clusterId = 'cluster-detectors22';
const cluster = once(() => play((one) => one.pass(18 * daySeconds)));

/** @param day counted from the first event of the log, which covers 20 days */
function call(day: number, eventName: string, request: object = {}, more: object = {}): object {
  const startMs = Number(cluster().events[0]![0]!.usecs / 1000n);
  return {
    eventVersion: '1.11',
    eventSource: 'cloudhsm.amazonaws.com',
    eventTime: new Date(startMs + day * daySeconds * 1000).toISOString(),
    eventID: `${eventName} ${day} ${JSON.stringify(request)}`,
    eventName,
    userIdentity: { userName: 'operator' },
    requestParameters: request,
    ...more,
  };
}

function audit(calls: readonly object[], [from, to] = [0, 21], isPart = false): Verdict {
  const Records = [call(from, 'DescribeClusters'), ...calls, call(to, 'DescribeClusters')];
  return auditWithListings(
    cluster(),
    { 'trail.json': JSON.stringify({ Records }) },
    {},
    { isPart },
  );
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
  it('that sets the first known retention is rated low if that is at least the default of 90 days', () => {
    assert.deepEqual(
      [89, 90].map((days) => levels('backup-expires-sooner', [retention(5, days)])),
      ['medium', 'low'],
    );
  });

  it('that changes a known retention is reported only if it shortens it', () => {
    const after = (days: number): string =>
      levels('backup-expires-sooner', [retention(5, 100), retention(9, days)]);
    assert.deepEqual([99, 100].map(after), ['medium low', 'low']);
  });

  it('that is refused is rated low if it was harmless, or the service was at fault', () => {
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

  it('that is refused is an incident if it tried to clone the cluster from a backup', () => {
    const refusalLevels = (parameters: object): string =>
      levels('call-refused', [call(5, 'CreateCluster', parameters, { errorCode: 'AccessDenied' })]);
    assert.deepEqual(
      [refusalLevels({ sourceBackupId: 'backup-aaaaaaaaaaa' }), refusalLevels({})],
      ['medium', 'low'],
    );
  });

  it('that copies a backup is rated low if an earlier copy went to the same region', () => {
    assert.deepEqual(
      ['eu-west-1', 'us-east-2'].map((region) =>
        levels('backup-copied', [copy(5), copy(6, region)]),
      ),
      ['high low', 'high high'],
    );
  });

  it('that begins a routine is not reported if it comes within two intervals of the log’s start', () => {
    const levelsFromDay = (day: number): string =>
      levels(
        'backup-copied',
        times(3, (index) => copy(day + 4 * index)),
      );
    assert.deepEqual([7.9, 8.1].map(levelsFromDay), ['', 'high']);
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

  it('that deletes an HSM leaves last-hsm-deleted untested if only a part of the log is loaded', () => {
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
  it('leave a rule untested if they begin more than a day after the log', () => {
    assert.deepEqual(
      [0.9, 1.1].map((day) => isTested('backup-shared', audit([], [day, 21]))),
      [true, false],
    );
  });

  it('must cover the destination region of a backup copy, unless the copy was refused', () => {
    assert.deepEqual(
      [copy(5), { ...copy(5), errorCode: 'AccessDenied' }].map((one) =>
        isTested('backup-shared', audit([one])),
      ),
      [false, true],
    );
  });

  it('leave a rule untested if they end more than a day before the log', () => {
    assert.deepEqual(
      [19.1, 18.9].map((day) => isTested('backup-shared', audit([], [0, day]))),
      [true, false],
    );
  });
});

/** Two HSMs that log from day 0 to day 20. */
const lines = [0, 20 * daySeconds].flatMap((at) => [
  `${at} a 1.1 LOGIN bob`,
  `${at} b 1.1 LOGIN bob`,
]);
const atDay = (day: number): number => atSecond(day * daySeconds);

/** A file of calls that covers some days. */
function savedTrail(calls: readonly object[], [from, to] = [0, 21], awsRegion = 'us-east-1') {
  const ends = [from, to].map((day) => call(day, 'DescribeClusters', {}, { awsRegion }));
  return namedListings({ trail: JSON.stringify({ Records: [...ends, ...calls] }) })[0]!;
}

function observe(
  listings: readonly NamedListing[],
  { logs = scriptedLogs(...lines), found = [], ...scope }: ObserveOptions = {},
) {
  const context = contextOfLogs(logs, { ...scope, listings });
  const [observed = assert.fail()] = observeCalls(context.facts);
  const groups = observed.groups?.(found, context) ?? [];
  return {
    groups,
    wordings: groups.map((group) => group.describe(group.members)),
    routine: observed.routine?.(context) ?? [],
    reason: (id: string) => observed.notTested?.find(({ rule }) => rule === id)?.reason ?? '',
  };
}

interface ObserveOptions extends Scope {
  readonly logs?: readonly RecordLog[];
  readonly found?: readonly Finding[];
}

const deleteHsm = (day: number, hsmId: string, request: object = { clusterId }): object =>
  call(day, 'DeleteHsm', { ...request, hsmId });
const deleteBackup = (day: number): object =>
  call(day, 'DeleteBackup', { backupId: 'backup-aaaaaaaaaaa' });
const share = (day: number, name = 'CreateResourceShare'): object =>
  call(
    day,
    name,
    {
      resourceArns: ['arn:aws:cloudhsm:us-east-1:111122223333:backup/backup-aaaaaaaaaaa'],
      principals: ['444455556666'],
    },
    { eventSource: 'ram.amazonaws.com' },
  );

describe('the time that CloudTrail covers', () => {
  const untestedReason = (listings: readonly NamedListing[], scope?: Scope): string =>
    observe(listings, scope).reason('backup-deleted');
  const files = (...spans: readonly [number, number][]) =>
    spans.map((span) => savedTrail([], span));
  const eventHistory = (from: number): NamedListing => {
    const { calls, ...rest } = savedTrail([], [from, 21]);
    const covered = [{ from: calls!.from, to: Infinity }];
    const lookUp = { covered, unread: undefined, isCut: false, historyFromUsecs: calls!.from };
    return { ...rest, calls: { ...calls!, lookUp } };
  };

  it('only needs to include the audited period', () => {
    assert.equal(untestedReason(files([10, 21]), { from: atDay(10) }), '');
    assert.match(
      untestedReason(files([10, 21]), { from: atDay(5) }),
      /from 2026-03-07 to 2026-03-12/,
    );
  });

  it('may come from files that overlap, or that are later than the log', () => {
    assert.equal(untestedReason(files([0, 21], [30, 31])), '');
    assert.equal(untestedReason(files([0, 19.5], [2, 3])), '');
  });

  it('is reported as incomplete only for days up to the end of the log', () => {
    assert.match(untestedReason(files([0, 5], [30, 31])), /from 2026-03-07 to 2026-03-22,/);
  });

  it('is not extended by a file without calls, however short the log', () => {
    const empty = namedListings({ empty: '{"Records":[]}' });
    const scope = { to: atDay(0.5) };
    assert.match(untestedReason(empty, scope), /no call of CloudHSM after 2026-03-02/);
    assert.equal(untestedReason([...empty, ...files([0, 0.1])], scope), '');
  });

  it('does not include a short log if the saved calls end more than a day before it', () => {
    const scope = { to: atDay(0.5) };
    assert.match(
      untestedReason(files([-900, -900], [-3, -1.5]), scope),
      /no call of CloudHSM after/,
    );
    assert.equal(untestedReason(files([-900, -900], [-3, -0.5]), scope), '');
  });

  it('is incomplete if the event history starts even half a day later than the log', () => {
    assert.equal(untestedReason([eventHistory(-1)]), '');
    assert.match(untestedReason([eventHistory(0.5)]), /only the last 90 days/);
  });

  it('must cover the region that got a backup’s copy, from that day to the last day of the log', () => {
    const isRead = (...spans: readonly [number, number][]): boolean =>
      observe([
        savedTrail([copy(5)]),
        ...spans.map((span) => savedTrail([], span, 'eu-west-1')),
      ]).reason('cluster-cloned') === '';
    assert.deepEqual(
      [isRead([5.9, 19.1]), isRead([6.1, 21]), isRead([0, 18.9]), isRead([0, 10], [10, 21])],
      [true, false, false, true],
    );
  });

  it('need not include the destination of a copy made after the period, and that copy is not reported', () => {
    const { groups, reason } = observe([savedTrail([copy(15)])], { to: atDay(10) });
    assert.deepEqual([groups, reason('cluster-cloned')], [[], '']);
  });
});

describe('the deletion of an HSM in CloudTrail', () => {
  const both = [deleteHsm(5, hsmNames.first), deleteHsm(6, hsmNames.second)];
  const rules = (calls: readonly object[], options?: ObserveOptions): readonly string[] =>
    observe([savedTrail(calls)], options).groups.map(({ rule }) => rule);
  const [changed, last] = ['hsm-changed', 'last-hsm-deleted'];

  it('has a headline that says whether it was the last HSM', () => {
    assert.deepEqual(
      observe([savedTrail(both)]).wordings.map(({ headline }) => headline),
      [`operator deleted ${hsmNames.first}`, `operator deleted the last HSM, ${hsmNames.second}`],
    );
  });

  it('counts as deleting the last HSM if the other HSM’s log has already ended', () => {
    const rulesIfEndedOn = (day: number) =>
      rules([deleteHsm(6, hsmNames.second)], {
        logs: scriptedLogs(...lines.toSpliced(2, 1, `${day * daySeconds} a 0.0 END_MARKER_OPCODE`)),
      });
    assert.deepEqual([5, 7].map(rulesIfEndedOn), [[last], [changed]]);
  });

  it('does not count as deleting the last HSM if another, whose first events have expired, may exist', () => {
    const later = `${9 * daySeconds} c 1.1 LOGIN bob`;
    const withThird = (...thirdLines: readonly string[]) =>
      rules(both, { logs: scriptedLogs(...lines, ...thirdLines) }).at(-1);
    assert.deepEqual([withThird(later), withThird('0 c 1.1 -', later)], [last, changed]);
  });

  it('does not count as deleting the last HSM if it predates the log or names no cluster', () => {
    assert.deepEqual(rules([deleteHsm(-1, hsmNames.first)]), [changed]);
    assert.deepEqual(rules([both[0]!, deleteHsm(6, hsmNames.second, {})]), [changed, changed]);
  });

  it('is still reported in a part of the log, but without a test for the last HSM', () => {
    const { groups, reason } = observe([savedTrail(both)], { isPart: true });
    assert.deepEqual(
      groups.map(({ rule }) => rule),
      [changed, changed],
    );
    assert.match(reason(last), /only a part/);
    assert.equal(reason(changed), '');
  });

  it('is not checked for being the last HSM unless every log is named after its HSM', () => {
    const logs = scriptedLogs(...lines).map((log, at) => (at ? { ...log, name: 'b.log' } : log));
    assert.match(observe([savedTrail([copy(1), ...both])], { logs }).reason(last), /named after/);
  });

  it('needs the other HSMs’ logs for the last-HSM check only if keys were copied', () => {
    const reasonForOneHsm = (opcode: string): string =>
      observe([savedTrail(both)], {
        logs: scriptedLogs(lines[0]!, `${20 * daySeconds} a 1.1 ${opcode} 7`),
      }).reason(last);
    assert.deepEqual(['GENERATE_KEY', 'INSERT_MASKED_OBJECT_USER'].map(reasonForOneHsm), [
      '',
      'The logs of the other HSMs are missing.',
    ]);
  });

  it('is rated low for the last HSM if few-hsms reports the empty cluster within an hour', () => {
    const emptyClusterFinding = (hours: number, more: Partial<Finding> = {}): Finding =>
      finding('few-hsms', [{ ...row(0), timeUsecs: atDay(6 + hours / 24) }], {
        measure: { unit: 'HSMs', measured: 0 },
        ...more,
      });
    const levelsWith = (...found: readonly Finding[]) =>
      observe([savedTrail([...both, deleteBackup(6)])], { found }).groups.map(({ level }) => level);
    assert.deepEqual(levelsWith(emptyClusterFinding(5), emptyClusterFinding(0.9)), [
      undefined,
      'low',
      undefined,
    ]);
    const others = [
      emptyClusterFinding(1.1),
      emptyClusterFinding(0, { level: 'low' }),
      emptyClusterFinding(0, { measure: { unit: 'HSMs', measured: 1 } }),
      emptyClusterFinding(0, { rule: finding('hsm-silent', []).rule }),
      emptyClusterFinding(0, { exception: {} as Finding['exception'] }),
    ];
    assert.deepEqual(levelsWith(...others), [undefined, undefined, undefined]);
  });
});

describe('regular calls in CloudTrail', () => {
  const days = [1, 5, 9];

  it('that share a backup are reported each time, and are rated low after the first', () => {
    const { groups } = observe([
      savedTrail([share(1), share(5, 'AssociateResourceShare'), share(9)]),
    ]);
    assert.deepEqual(
      groups.map(({ level, why }) => level && `${level}: ${why}`),
      [undefined, ...times(2, () => 'low: This identity does that regularly.')],
    );
  });

  it('are reported without a date only if they are backup shares that may predate the saved events', () => {
    const isDated = (from: number, calls: readonly object[]): boolean =>
      observe([savedTrail(calls, [from, 21])]).groups[0]?.members[0]?.timeUsecs !== undefined;
    const shares = days.map((day) => share(day));
    const additions = days.map((day) => call(day, 'CreateHsm', { clusterId }));
    assert.deepEqual(
      [isDated(1, shares), isDated(0, shares), isDated(1, [share(1)]), isDated(1, additions)],
      [false, true, true, true],
    );
  });

  it('are not reported if they begin soon after the log or the earliest file, whichever starts later', () => {
    const reportedCount = (from: number, first: number): number =>
      observe([
        savedTrail(
          days.map((day) => deleteBackup(first + day)),
          [from, 21],
        ),
        savedTrail([], [10, 21]),
      ]).groups.length;
    assert.deepEqual([reportedCount(-30, 0), reportedCount(9, 9), reportedCount(0, 9)], [0, 0, 1]);
  });

  it('are listed as routine up to the end of the log, and only if they continue into the period', () => {
    const calls = [...days, 25].flatMap((day) => [copy(day), deleteBackup(day)]);
    assert.deepEqual(
      observe([savedTrail(calls)]).routine.map(({ what, count }) => `${what} ${count}`),
      ['copies backups to eu-west-1 3', 'deletes backups 3'],
    );
    assert.deepEqual(observe([savedTrail(calls)], { from: atDay(10) }).routine, []);
  });

  it('do not hide a call whose time cannot be read', () => {
    const undated = { ...deleteBackup(3), eventTime: 'unknown' };
    const { groups, routine } = observe([savedTrail([...days.map(deleteBackup), undated])]);
    assert.deepEqual(
      [groups.map(({ members }) => members.map(({ timeUsecs }) => timeUsecs)), routine[0]?.count],
      [[[undefined]], 3],
    );
  });
});

describe('the text for a call', () => {
  it('says what a refused call asked for', () => {
    const refusalHeadline = (name: string, request: object) =>
      observe([savedTrail([call(5, name, request, { errorCode: 'AccessDenied' })])]).wordings[0]
        ?.headline;
    const policy = { backupRetentionPolicy: { type: 'DAYS', value: '7' } };
    assert.deepEqual(
      [
        refusalHeadline('CreateCluster', { sourceBackupId: 'backup-aaaaaaaaaaa' }),
        refusalHeadline('CreateCluster', {}),
        refusalHeadline('ModifyCluster', policy),
        refusalHeadline('ModifyCluster', { clusterId }),
        refusalHeadline('DeleteCluster', {}),
      ],
      [
        'operator tried to create a cluster from backup-aaaaaaaaaaa',
        'operator tried to create a cluster',
        'operator tried to set the retention of backups to 7 days',
        `operator tried to modify ${clusterId}`,
        'operator tried to delete a cluster',
      ],
    );
  });

  it('gives the earlier retention, if it is known', () => {
    assert.deepEqual(
      observe([savedTrail([retention(5, 60), retention(9, 30)])]).groups.map(({ why }) => why),
      [
        'CloudTrail does not show the earlier period. The default is 90 days.',
        'It was 60 days before.',
      ],
    );
  });

  it('says that the cluster is uncertain only if none of the grouped calls names it', () => {
    const withoutCluster = deleteHsm(5, hsmNames.third, {});
    const isClusterUncertain = (calls: readonly object[]) =>
      observe([savedTrail(calls)]).wordings.map(({ sentence }) =>
        sentence.includes('cannot be tied'),
      );
    assert.deepEqual(
      [[withoutCluster], [withoutCluster, deleteHsm(5.01, hsmNames.first)]].map(isClusterUncertain),
      [[true], [false]],
    );
  });
});
