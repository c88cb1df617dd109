import assert from 'node:assert/strict';
import type { CheckpointTest } from '../../../../src/cluster/checkpoints/checkpointTest';
import type { Verdict } from '../../../../src/cluster/findings/verdict';
import { dayMs, msToUsecs } from '../../../../src/log/time/units';
import { mapCallParts } from '../../../../src/sources/clusterHealth/cachedCalls';
import {
  AuditedGroup,
  dayToMs,
  groupArn,
  hsmCall,
  march,
  policyCall,
  retentionSet,
  savedTrail,
  streamDeleted,
  trailRecord,
  type TrailRecord,
  usecsToDay,
} from './auditedGroup';

/** The findings on the retention, oldest first, as `medium 70`. */
function listChanges({ findings }: Verdict): readonly string[] {
  return findings
    .filter(({ rule }) => rule.id === 'retention-changed')
    .toSorted((one, other) => one.timeUsecs - other.timeUsecs)
    .map(({ level, timeUsecs }) => `${level} ${usecsToDay(timeUsecs)}`);
}

function auditFiles(calls: readonly TrailRecord[], more = {}, firstDay = 65): Verdict {
  const group = new AuditedGroup().expireBefore(firstDay);
  group.files = { trail: JSON.stringify({ Records: calls }) };
  return group.auditEvents(march, more);
}

async function auditGroup(
  calls: readonly TrailRecord[],
  retentionDays: number,
  retentionPolicy?: string,
): Promise<Verdict> {
  const group = new AuditedGroup(...calls).expireBefore(65);
  return Object.assign(group, { retentionDays, retentionPolicy }).audit(march);
}

const named = (policyName: string, day: number, days?: number, more = {}): TrailRecord =>
  policyCall(day, days, { policyName, ...more });

const inAccount = (accountId: string, call: TrailRecord): TrailRecord => ({
  ...call,
  eventID: `${accountId} ${call.eventID}`,
  userIdentity: { userName: 'mallory', accountId },
});

function forNewGroups(day: number, retentionInDays: number): TrailRecord {
  const policyDocument = JSON.stringify({ retentionInDays, enforcementMode: 'NEW_ONLY' });
  const policy = { policyName: 'central', policyType: 'RETENTION_POLICY', policyDocument };
  return trailRecord(day, 'logs:PutAccountPolicy', policy);
}

const forLambda = { selectionCriteria: 'LogGroupNamePrefix IN ["/aws/lambda"]' };

describe('an account policy in a trail’s file', () => {
  it('counts like one that was looked up, within the period and after it', async () => {
    for (const day of [70, 92]) {
      const calls = [retentionSet(20, 400), policyCall(day, 30)];
      assert.deepEqual(listChanges(auditFiles(calls)), [`medium ${day}`]);
      assert.deepEqual(listChanges(await auditGroup(calls, 30, 'central')), [`medium ${day}`]);
    }
  });

  it('counts if it is older than the log', () => {
    const older = policyCall(-300, 400);
    assert.deepEqual(listChanges(auditFiles([older, policyCall(92, 30)])), ['medium 92']);
    assert.deepEqual(listChanges(auditFiles([older, named('baseline', 70, 30)])), ['low 70']);
    const overridden = [retentionSet(-400, 400), older, retentionSet(92, 7)];
    assert.deepEqual(listChanges(auditFiles(overridden)), []);
  });

  it('is left out if the log group, a call on it or a call on an HSM shows another account or region', () => {
    const others = [
      inAccount('444455556666', policyCall(70, 30)),
      { ...policyCall(71, 30), awsRegion: 'us-east-1' },
      policyCall(72, 30),
    ];
    const arn = `${groupArn}:log-stream:hsm-aaaaaaaaaaa`;
    assert.deepEqual(listChanges(auditFiles(others, { arn })), ['medium 72']);
    for (const call of [hsmCall(1, 'CreateHsm', 'a'), streamDeleted(1, 'a')])
      assert.deepEqual(listChanges(auditFiles([call, ...others])), ['medium 72']);
  });

  it('is Low, and says why, if nothing shows which of several accounts is the cluster’s', () => {
    const monitor = trailRecord(60, 'cloudhsm:DescribeClusters', {}, { recipientAccountId: '1' });
    const verdict = auditFiles([monitor, policyCall(70, 400), policyCall(92, 30)]);
    assert.deepEqual(listChanges(verdict), ['low 70', 'low 92']);
    assert.match(verdict.findings.at(-1)!.sentence, /several accounts or regions/);
  });

  it('lowers no other finding if its account is unknown', () => {
    const long = [policyCall(10, 3653), inAccount('444455556666', policyCall(93, 3653))];
    const cut = [retentionSet(20, 400), retentionSet(92, 14)];
    assert.deepEqual(listChanges(auditFiles([...long, ...cut])), ['medium 92']);
  });

  it('is Low if it is only for new log groups and older than the log, and left out if it is newer', () => {
    const calls = [forNewGroups(20, 400), forNewGroups(70, 30)];
    assert.deepEqual(listChanges(auditFiles(calls)), ['low 70']);
    assert.deepEqual(listChanges(auditFiles(calls, {}, 10)), []);
  });
});

describe('overlapping account policies', () => {
  const keep = named('keep', 20, 400);

  it('give a call the level of the longest, also if only the log group names that one', async () => {
    const baseline = [named('baseline', 70, 30), named('baseline', 75), named('baseline', 92, 30)];
    for (const known of [[keep], []]) {
      const verdict = await auditGroup([...known, ...baseline], 400, 'keep');
      assert.deepEqual(listChanges(verdict), ['low 70', 'low 75']);
    }
  });

  it('do not hide that the longest is cut, deleted or narrowed', async () => {
    for (const day of [70, 92])
      for (const cut of [
        named('keep', day, 30),
        named('keep', day),
        named('keep', day, 400, forLambda),
      ]) {
        const calls = [keep, named('baseline', 30, 30), cut];
        assert.deepEqual(listChanges(auditFiles(calls)), [`medium ${day}`]);
        assert.deepEqual(listChanges(await auditGroup(calls, 30, 'baseline')), [`medium ${day}`]);
      }
  });

  it('give a deletion the level of the next reading, unless a call shows a shorter period', async () => {
    const calls = [keep, named('keep', 70), retentionSet(85, 731)];
    assert.deepEqual(listChanges(await auditGroup(calls, 731)), ['low 70', 'low 85']);
    const cut = [retentionSet(30, 7), ...calls];
    assert.deepEqual(listChanges(await auditGroup(cut, 731)), ['medium 70', 'low 85']);
  });

  it('are no cut if they raise a short period, although saved events are older than that', () => {
    const calls = [retentionSet(20, 7), policyCall(92, 30), policyCall(96, 400)];
    assert.deepEqual(listChanges(auditFiles(calls, {}, 66)), []);
  });

  it('hide no cut whose period cannot be read, although saved events are older than the last period', async () => {
    const policy = { policyName: 'central', policyType: 'RETENTION_POLICY', policyDocument: '{' };
    const unread = trailRecord(92, 'logs:PutAccountPolicy', policy);
    const group = new AuditedGroup(retentionSet(20, 14), unread).expireBefore(66);
    Object.assign(group, { retentionDays: 7, retentionPolicy: 'central' });
    assert.deepEqual(listChanges(await group.audit(march)), ['medium 92']);
  });

  it('hide no cut behind a short period of the log group, set before the policy had taken effect', async () => {
    const cut = [policyCall(20, 400), retentionSet(20.5, 7), policyCall(92, 30)];
    const raised = [...cut, policyCall(96, 400)];
    assert.deepEqual(listChanges(await auditGroup(cut, 30, 'central')), ['medium 92']);
    assert.deepEqual(listChanges(await auditGroup(raised, 400, 'central')), ['medium 92']);
  });

  it('take no raise for a cut after a long period that was set so early', async () => {
    const calls = [policyCall(20, 20), retentionSet(20.5, 400), policyCall(92, 30)];
    assert.deepEqual(listChanges(await auditGroup(calls, 30, 'central')), []);
  });

  it('do not end a new policy’s cut at a long period of the log group that follows at once', async () => {
    const calls = [retentionSet(20, 400), policyCall(92, 35), retentionSet(92.5, 400)];
    assert.deepEqual(listChanges(await auditGroup(calls, 35, 'central')), ['medium 92']);
  });

  it('hide no cut of a policy whose earlier criteria are not understood', async () => {
    const criteria = { selectionCriteria: 'LogGroupNamePrefix NOT IN ["/aws/lambda"]' };
    const calls = [policyCall(15, 400, criteria), retentionSet(20, 7), policyCall(92, 30)];
    assert.deepEqual(listChanges(await auditGroup(calls, 30, 'central')), ['medium 92']);
  });

  it('hide no cut behind a policy that a cache once read, and that has gone unseen', async () => {
    const group = new AuditedGroup(named('short', 70, 30));
    const readings = [{ atMs: dayToMs(-100), retentionMs: 3653 * dayMs, policy: 'keep' }];
    const calls = mapCallParts(() => ({ value: [], covered: [] }));
    group.cache = { add: () => Promise.resolve({ calls, readings, problems: [] }) };
    Object.assign(group, { retentionDays: 30, retentionPolicy: 'short' });
    assert.deepEqual(listChanges(await group.audit(march)), ['medium 70']);
  });

  it('hide no cut of a period that a cache has read without its policy’s name', async () => {
    const group = new AuditedGroup(named('short', 20, 14), named('keep', 92, 30)).expireBefore(66);
    const readings = [{ atMs: dayToMs(30), retentionMs: 400 * dayMs }];
    const calls = mapCallParts(() => ({ value: [], covered: [] }));
    group.cache = { add: () => Promise.resolve({ calls, readings, problems: [] }) };
    Object.assign(group, { retentionDays: 30, retentionPolicy: 'keep' });
    assert.deepEqual(listChanges(await group.audit(march)), ['medium 92']);
  });

  it('are no cut if a reading shows that their earlier, longer version did not apply', async () => {
    const criteria = { selectionCriteria: 'LogGroupNamePrefix NOT IN ["/aws/cloudhsm"]' };
    const group = new AuditedGroup(policyCall(20, 400, criteria), policyCall(92, 30));
    const readings = [{ atMs: dayToMs(88), retentionMs: 14 * dayMs, policy: null }];
    const calls = mapCallParts(() => ({ value: [], covered: [] }));
    group.cache = { add: () => Promise.resolve({ calls, readings, problems: [] }) };
    Object.assign(group.expireBefore(78), { retentionDays: 30, retentionPolicy: 'central' });
    assert.deepEqual(listChanges(await group.audit(march)), []);
  });

  it('hide no cut behind a policy that may have been created in a time without calls', async () => {
    const audit = async (lastDay: number) => {
      const group = new AuditedGroup();
      const Records = [named('short', 70, 30)];
      group.files = { march: JSON.stringify({ Records }), monitor: savedTrail(59, lastDay) };
      Object.assign(group, { retentionDays: 3653, retentionPolicy: 'keep' });
      return listChanges(await group.audit({ ...march, safety: await group.lookUp(250) }));
    };
    assert.deepEqual([await audit(90), await audit(170)], [['medium 70'], ['low 70']]);
  });

  it('hide no cut behind a policy for new log groups that applies only later', async () => {
    const calls = [keep, forNewGroups(30, 3653), named('keep', 70, 30), policyCall(75, 3653)];
    assert.deepEqual(listChanges(await auditGroup(calls, 3653, 'central')), [
      'medium 70',
      'low 75',
    ]);
  });

  it('hide no cut behind a long policy that may be for other log groups', () => {
    for (const selectionCriteria of [
      forLambda.selectionCriteria,
      'LogGroupNamePrefix NOT IN ["/aws/cloudhsm"]',
      'LogGroupNamePrefix != "/aws/cloudhsm"',
      'LogGroupNamePrefix = "/aws/cloudhsm/cluster-z"',
    ])
      for (const longDay of [10, 92.01]) {
        const long = named('long', longDay, 3653, { selectionCriteria });
        for (const cut of [retentionSet(92, 14), policyCall(92, 30)]) {
          const found = listChanges(auditFiles([long, retentionSet(20, 400), cut], {}, 88));
          assert.deepEqual(found, ['medium 92'], selectionCriteria);
        }
      }
  });

  it('do not override the log group’s own retention in their first 24 hours', () => {
    const audit = (day: number) =>
      listChanges(auditFiles([retentionSet(20, 400), policyCall(day, 400), retentionSet(92, 7)]));
    assert.deepEqual([audit(90.5), audit(91.5)], [[], ['medium 92']]);
  });

  it('include one for new log groups that is older than the log group', async () => {
    const audit = async (createdDay: number) => {
      const group = new AuditedGroup(forNewGroups(20, 400), forNewGroups(70, 30));
      const settings = { retentionDays: 30, retentionPolicy: 'baseline' };
      Object.assign(group, settings, { createdAtMs: dayToMs(createdDay) });
      return listChanges(await group.audit(march));
    };
    assert.deepEqual([await audit(21), await audit(19)], [['medium 70'], []]);
  });
});

/** Gives a log group a cache with these readings, in which all calls since day 0 are known. */
function withReadings(
  group: AuditedGroup,
  ...read: readonly (readonly [day: number, retentionDays: number, policy: string | null])[]
): AuditedGroup {
  const readings = read.map(([day, days, policy]) => ({
    atMs: dayToMs(day),
    retentionMs: days * dayMs,
    policy,
  }));
  const covered = [{ from: dayToMs(0), to: dayToMs(97) }];
  const parts = mapCallParts(() => ({ value: [], covered }));
  group.cache = { add: () => Promise.resolve({ calls: parts, readings, problems: [] }) };
  return group;
}

describe('a policy that replaces another', () => {
  const old = named('old', 20, 3653);
  const baseline = named('baseline', 30, 30);
  const listSerious = (verdict: Verdict) =>
    listChanges(verdict).filter((one) => !one.startsWith('low'));
  /** The new policy is made just before the deletion, or just after it. */
  const listSwaps = (day: number, days = 3653) =>
    [-0.01, 0.01].map((later) => [named('old', day), named('new', day + later, days)]);

  it('protects nothing for 24 hours from a short policy, or from the log group’s own period', async () => {
    for (const day of [70, 92])
      for (const swap of listSwaps(day))
        for (const short of [baseline, retentionSet(10, 30)]) {
          const calls = [old, short, ...swap];
          assert.deepEqual(listSerious(auditFiles(calls)), [`medium ${day}`]);
          assert.deepEqual(listSerious(await auditGroup(calls, 3653, 'new')), [`medium ${day}`]);
        }
  });

  it('makes the deletion Medium although the old policy is older than all known calls', async () => {
    for (const swap of listSwaps(70))
      for (const short of [baseline, retentionSet(10, 30)])
        assert.deepEqual(listSerious(await auditGroup([short, ...swap], 3653, 'new')), [
          'medium 70',
        ]);
  });

  it('makes the deletion Medium if only a reading shows the short period, before or meanwhile', async () => {
    for (const swap of listSwaps(92))
      for (const day of [10, 92.5])
        for (const policy of ['baseline', null]) {
          const group = withReadings(new AuditedGroup(old, ...swap), [day, 30, policy]);
          Object.assign(group.expireBefore(63), { retentionDays: 3653, retentionPolicy: 'new' });
          assert.deepEqual(listSerious(await group.audit(march)), ['medium 92']);
        }
  });

  it('has the deletion say which period applied in between', () => {
    for (const swap of listSwaps(70))
      assert.match(
        auditFiles([old, baseline, ...swap]).findings.find(({ sentence }) =>
          sentence.includes('deleted'),
        )!.why,
        /only after 24 hours\. Until then, the retention was 30 days\./,
      );
  });

  it('keeps its previous period for 24 hours if it is an update', () => {
    const calls = [old, baseline, named('baseline', 69.5, 3653), named('old', 70)];
    assert.deepEqual(listSerious(auditFiles(calls)), ['medium 70']);
  });

  it('is new even if it has the name of one that was deleted in the same second', () => {
    const calls = [old, baseline, named('old', 70), named('old', 70, 3653)];
    assert.deepEqual(listSerious(auditFiles(calls)), ['medium 70']);
  });

  it('hides no cut that takes effect before it does', () => {
    const calls = [old, named('new', 70, 3653), named('old', 70.1, 30)];
    const swap = [named('newer', 70.8, 3653), named('new', 70.9)];
    assert.deepEqual(listSerious(auditFiles([...calls, ...swap])), ['medium 70.9']);
  });

  it('hides no deletion of a policy that was written again just before', () => {
    const calls = [baseline, named('new', 69.8, 3653), named('old', 69.9, 30), named('old', 70)];
    assert.deepEqual(listSerious(auditFiles(calls)), ['medium 70']);
  });

  it('hides no deletion if it is itself deleted before it takes effect', () => {
    const swap = [named('new', 70, 3653), named('old', 70.1)];
    const undone = [named('baseline', 70.8), named('new', 70.9)];
    const calls = [retentionSet(10, 400), old, baseline, ...swap, ...undone];
    assert.deepEqual(listSerious(auditFiles(calls)), ['medium 70.1']);
  });

  it('blames no call for the short period that applied all along', async () => {
    const before = [retentionSet(10, 30), named('old', 20, 30), named('new', 92, 3653)];
    for (const meanwhile of [
      [named('old', 92.1), retentionSet(92.5, 30)],
      [named('old', 92.1, 3653), named('old', 92.2)],
    ])
      assert.deepEqual(listChanges(await auditGroup([...before, ...meanwhile], 3653, 'new')), []);
  });

  it('does not override a short period that the log group gets meanwhile', () => {
    for (const swap of listSwaps(92))
      assert.deepEqual(listSerious(auditFiles([old, ...swap, retentionSet(92.5, 7)])), [
        'medium 92.5',
      ]);
  });

  it('lets the deletion reach the events that expired until it took effect, and no later ones', async () => {
    for (const swap of listSwaps(92)) {
      const group = new AuditedGroup(old, baseline, ...swap).expireBefore(70);
      Object.assign(group, { retentionDays: 3653, retentionPolicy: 'new' });
      const auditFrom = async (day: number) =>
        listSerious(await group.audit({ ...march, from: msToUsecs(dayToMs(day)) }));
      assert.deepEqual([await auditFrom(62.5), await auditFrom(63.5)], [['medium 92'], []]);
    }
  });

  it('leaves the deletion Low if it came a day earlier, or if another long policy applies', async () => {
    const early = [named('new', 69, 3653), named('old', 70)];
    const beside = listSwaps(70).map((swap) => [named('third', 40, 731), ...swap]);
    for (const calls of [early, ...beside])
      assert.deepEqual(listSerious(await auditGroup([old, baseline, ...calls], 3653, 'new')), []);
  });

  it('leaves a deletion Low that shortens nothing', () => {
    const calls = [
      named('old', 20, 180),
      baseline,
      named('new', 69.9, 3653),
      named('baseline', 70),
    ];
    assert.deepEqual(listSerious(auditFiles(calls)), []);
  });

  it('fails no period whose first days have expired, if nothing shows a short period in between', async () => {
    for (const swap of listSwaps(92, 30))
      assert.deepEqual(
        listChanges(await auditGroup([named('old', 20, 30), ...swap], 30, 'new')),
        [],
      );
  });
});

describe('a short policy that has not taken effect', () => {
  it('is reported in its own period, but has removed nothing of an earlier one', async () => {
    for (const earlier of [[], [retentionSet(20, 35)], [policyCall(96.4, 400)]]) {
      const group = new AuditedGroup(...earlier, policyCall(96.5, 30)).expireBefore(62);
      group.retentionDays = 35;
      const verdict = await group.audit(march);
      assert.deepEqual([listChanges(verdict), verdict.laterRetention], [[], undefined]);
      assert.equal(listChanges(await group.audit({})).at(-1), 'medium 96.5');
    }
  });

  it('has removed nothing if it was deleted in time', async () => {
    const audit = async (day: number) =>
      listChanges(
        await auditGroup([retentionSet(20, 35), policyCall(92, 30), policyCall(day)], 35),
      );
    assert.deepEqual([await audit(92.9), await audit(93.1)], [[], ['medium 92']]);
  });

  it('hides no cut that was made meanwhile', async () => {
    const cut = (day: number) => [policyCall(day, 30), retentionSet(day + 0.1, 35)];
    const undone = [...cut(92), retentionSet(92.8, 400), policyCall(92.9)];
    assert.deepEqual(listChanges(await auditGroup(undone, 400)), ['medium 92']);
    assert.deepEqual(listChanges(await auditGroup([retentionSet(20, 400), ...cut(96.2)], 35)), [
      'medium 96.2',
    ]);
    const deleted = [
      retentionSet(10, 35),
      policyCall(20, 400),
      policyCall(92, 30),
      policyCall(92.1),
    ];
    assert.deepEqual(listChanges(await auditGroup(deleted, 35)), ['medium 92']);
  });

  it('hides no cut from an unknown period, even if it is shorter than that cut', async () => {
    const cut = (day: number) => [policyCall(day, 7), retentionSet(day + 0.1, 35)];
    assert.deepEqual(listChanges(await auditGroup(cut(96.3), 35)), ['medium 96.3']);
    assert.deepEqual(listChanges(await auditGroup([...cut(92), policyCall(92.4)], 35)), [
      'medium 92',
    ]);
  });

  it('fails no expired days if it replaces the only policy, while events never expire', async () => {
    const group = new AuditedGroup(policyCall(96.5), policyCall(96.501, 30)).expireBefore(66);
    assert.deepEqual(listChanges(await group.audit(march)), []);
  });

  it('counts if the log comes from files, which may have been saved days after their last event', () => {
    assert.deepEqual(listChanges(auditFiles([retentionSet(20, 400), policyCall(96.4, 30)])), [
      'medium 96.4',
    ]);
  });
});

describe('the threshold retentionDays', () => {
  function keeping(days: number, wantedDays: number | undefined, ...calls: readonly TrailRecord[]) {
    const thresholds = { retentionDays: wantedDays };
    return Object.assign(new AuditedGroup(...calls), { retentionDays: days, thresholds });
  }

  const findShort = ({ findings }: Verdict) =>
    findings.find(({ rule }) => rule.id === 'short-retention');

  it('is the least period that a call may leave, and that the log group may have', async () => {
    for (const [days, wantedDays, ofCall, ofGroup] of [
      [180, 180, 'low', undefined],
      [179, 180, 'medium', 'low'],
      [14, 180, 'medium', 'medium'],
      [400, 731, 'medium', 'low'],
      [364, undefined, 'medium', 'low'],
      [365, undefined, 'low', undefined],
    ] as const) {
      const group = keeping(days, wantedDays, retentionSet(69, days), retentionSet(70, days));
      const verdict = await group.audit(march);
      assert.deepEqual(listChanges(verdict), [`${ofCall} 69`, `${ofCall} 70`]);
      assert.equal(findShort(verdict)?.level, ofGroup);
    }
  });

  it('is named in the advice of both rules', async () => {
    const { findings } = await keeping(180, undefined, retentionSet(70, 180)).audit(march);
    const advised = findings.filter(({ rule }) => rule.advice?.includes('“retentionDays”'));
    assert.deepEqual(advised.map(({ rule }) => rule.id).sort(), [
      'retention-changed',
      'short-retention',
    ]);
  });

  it('excuses no cut that has removed events of the period, within it or after it', async () => {
    for (const day of [70, 92]) {
      const group = keeping(30, 30, retentionSet(20, 400), retentionSet(day, 30)).expireBefore(67);
      assert.deepEqual(listChanges(await group.audit(march)), [`medium ${day}`]);
    }
  });

  it('lets the usual period be set again, although days have expired by it', async () => {
    const group = keeping(30, 30, ...[69, 70, 92].map((day) => retentionSet(day, 30)));
    assert.deepEqual(listChanges(await group.expireBefore(67).audit(march)), ['low 69', 'low 70']);
  });

  it('excuses a cut to that period if the audit lacks nothing by it', async () => {
    const group = keeping(180, 180, retentionSet(20, 400), retentionSet(70, 180));
    assert.deepEqual(listChanges(await group.audit(march)), ['low 70']);
    assert.deepEqual(listChanges(await group.audit({})), ['low 20', 'low 70']);
  });

  it('excuses no shortening since a checkpoint', async () => {
    const checkpoint: CheckpointTest = {
      ...{ name: 'april.json', sha256: '', madeAtMs: dayToMs(91), age: 6 * dayMs },
      ...{ retentionDays: 400, result: 'unchanged', ranges: [], shortened: 'It was shortened.' },
      events: {} as CheckpointTest['events'],
    };
    const { findings } = await keeping(180, 180).audit({ ...march, checkpoint });
    assert.equal(findings.find(({ rule }) => rule.id === 'retention-changed')?.level, 'medium');
  });
});
