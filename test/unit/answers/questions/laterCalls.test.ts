import assert from 'node:assert/strict';
import type { CheckpointTest } from '../../../../src/cluster/checkpoints/checkpointTest';
import type { Verdict } from '../../../../src/cluster/findings/verdict';
import { dayMs } from '../../../../src/log/time/units';
import { mapCallParts } from '../../../../src/sources/clusterHealth/cachedCalls';
import {
  AuditedGroup,
  dayToMs,
  hsmCall,
  logCall,
  march,
  policyCall,
  quarter,
  retentionSet,
  streamDeleted,
  usecsToDay,
} from './auditedGroup';

/** The findings on calls after the period, as `high log-deleted 96`, and then the call that page 1 only names. */
function listLaterCalls({ findings, laterRetention, to }: Verdict): readonly string[] {
  const found = findings
    .filter(({ timeUsecs }) => timeUsecs >= to)
    .map(({ level, rule, timeUsecs }) => `${level} ${rule.id} ${usecsToDay(timeUsecs)}`);
  return laterRetention ? [...found, `named ${usecsToDay(laterRetention.timeUsecs!)}`] : found;
}

async function auditMarch(group: AuditedGroup): Promise<readonly string[]> {
  return listLaterCalls(await group.audit(march));
}

/** Gives a log group a cache that has read it on these days, under these retentions. */
function withReadings(
  group: AuditedGroup,
  ...read: readonly (readonly [day: number, retentionDays?: number])[]
): AuditedGroup {
  const readings = read.map(([day, days]) => ({
    atMs: dayToMs(day),
    retentionMs: days && days * dayMs,
  }));
  const calls = mapCallParts(() => ({ value: [], covered: [] }));
  group.cache = { add: () => Promise.resolve({ calls, readings, problems: [] }) };
  return group;
}

function withRetention(days: number, group: AuditedGroup): AuditedGroup {
  group.retentionDays = days;
  return group.expireBefore(97 - days);
}

describe('a deletion after the audited period', () => {
  it('is an incident of that period if no log shows the HSM, with the id that it has later', async () => {
    const group = new AuditedGroup(streamDeleted(96, 'c'));
    const [ended, whole] = [await group.audit(march), await group.audit({})];
    assert.deepEqual(listLaterCalls(ended), ['high log-deleted 96']);
    assert.deepEqual(
      ended.incidents.map(({ id }) => id),
      whole.incidents.map(({ id }) => id),
    );
    assert.match(ended.incidents[0]!.findings[0]!.sentence, /after the period, and may have/);
  });

  it('is one if the HSM has written its stream again, or if its cached log ends too early', async () => {
    for (const days of [[94.5, 97] as const, [-5, 89] as const]) {
      const group = new AuditedGroup(streamDeleted(94, 'b'));
      group.logged.b = days;
      assert.deepEqual(await auditMarch(group), ['high log-deleted 94']);
    }
  });

  it('is none if the audit has the events all the same', async () => {
    for (const call of [streamDeleted(94, 'b'), logCall(94, 'DeleteLogGroup')])
      assert.deepEqual(await auditMarch(new AuditedGroup(call)), []);
  });

  it('is none if the cache read the log group between the end of the period and the call', async () => {
    for (const call of [streamDeleted(95, 'c'), logCall(95, 'DeleteLogGroup')]) {
      const audit = (day: number) =>
        auditMarch(withReadings(new AuditedGroup(call).expireBefore(70), [day]));
      const incident = ['high log-deleted 95'];
      assert.deepEqual(
        [await audit(89), await audit(91), await audit(96)],
        [incident, [], incident],
      );
    }
  });

  it('is none for an HSM that began later or had ended earlier, unless AWS refused that call', async () => {
    const audit = (day: number, name: string, more = {}) =>
      auditMarch(new AuditedGroup(hsmCall(day, name, 'c', more), streamDeleted(95, 'c')));
    assert.deepEqual([await audit(92, 'CreateHsm'), await audit(20, 'DeleteHsm')], [[], []]);
    for (const found of [
      await audit(89, 'CreateHsm'),
      await audit(60, 'DeleteHsm'),
      await audit(20, 'DeleteHsm', { errorCode: 'AccessDenied' }),
    ])
      assert.deepEqual(found, ['high log-deleted 95']);
  });

  it('is none if it was refused, or if no HSM writes that stream', async () => {
    const group = new AuditedGroup(
      streamDeleted(91, 'c', { errorCode: 'AccessDenied' }),
      logCall(92, 'DeleteLogStream', { logStreamName: 'delivery-test' }),
      logCall(93, 'PutLogGroupDeletionProtection', { deletionProtectionEnabled: false }),
    );
    assert.deepEqual(await auditMarch(group), []);
  });

  it('is none if the period had expired long before', async () => {
    for (const earlier of [[], [retentionSet(20, 3)]]) {
      const group = new AuditedGroup(...earlier, streamDeleted(96, 'c'));
      group.retentionDays = 3;
      assert.deepEqual(await auditMarch(group), []);
    }
  });

  it('is not excused by a short retention that was set just before it', async () => {
    const group = new AuditedGroup(
      ...[retentionSet(95.9, 1), streamDeleted(96, 'c'), retentionSet(96.1, Infinity)],
    );
    assert.deepEqual(await auditMarch(group), ['high log-deleted 96']);
  });

  it('is found in a trail’s file too', () => {
    const group = new AuditedGroup();
    const Records = [hsmCall(1, 'CreateHsm', 'a'), streamDeleted(96, 'c')];
    group.files = { trail: JSON.stringify({ Records }) };
    assert.deepEqual(listLaterCalls(group.auditEvents(march)), ['high log-deleted 96']);
  });
});

describe('a retention that was set after the audited period', () => {
  const incident = ['medium retention-changed 92'];

  it('is an incident if an earlier call, the cache or a checkpoint shows a longer one', async () => {
    const cut = (...earlier: AuditedGroup['calls']) =>
      withRetention(30, new AuditedGroup(...earlier, retentionSet(92, 30)));
    assert.deepEqual(await auditMarch(cut(retentionSet(20, 400))), incident);
    assert.deepEqual(await auditMarch(withReadings(cut(), [58, 400], [94, 30])), incident);
    const checkpoint: CheckpointTest = {
      ...{ name: 'april.json', sha256: '', madeAtMs: dayToMs(91), age: 6 * dayMs },
      ...{ retentionDays: 400, result: 'unchanged', ranges: [] },
      events: {} as CheckpointTest['events'],
    };
    assert.deepEqual(listLaterCalls(await cut().audit({ ...march, checkpoint })), incident);
  });

  it('is an incident if it was raised again, and the raise is none', async () => {
    const group = new AuditedGroup(retentionSet(92, 14), retentionSet(96, Infinity));
    assert.deepEqual(await auditMarch(group.expireBefore(82)), incident);
  });

  it('is only named if nothing shows the earlier one', async () => {
    assert.deepEqual(await auditMarch(withRetention(30, new AuditedGroup(retentionSet(92, 30)))), [
      'named 92',
    ]);
    const again = withRetention(90, new AuditedGroup(retentionSet(92, 90)));
    assert.deepEqual(listLaterCalls(await again.audit(quarter)), ['named 92']);
  });

  it('is no incident if it was set again or raised, even if it was longer long ago', async () => {
    const calls = [retentionSet(8, 400), retentionSet(10, 30), retentionSet(92, 30)];
    const group = new AuditedGroup(...calls, retentionSet(96, 60));
    group.retentionDays = 60;
    assert.deepEqual(await auditMarch(group.expireBefore(66)), ['named 92']);
  });

  it('is left out if it does not reach the missing days, or if none are missing', async () => {
    const longer = retentionSet(20, 400);
    const short = withRetention(60, new AuditedGroup(longer, retentionSet(92, 60)));
    assert.deepEqual(await auditMarch(short.expireBefore(68)), []);
    const lingering = new AuditedGroup(longer, retentionSet(96, 14));
    lingering.retentionDays = 14;
    assert.deepEqual(await auditMarch(lingering), []);
  });

  it('goes on being a cut after a raise that stays below the earlier period', async () => {
    const calls = [retentionSet(20, 400), retentionSet(92, 60), retentionSet(92.1, 90)];
    const group = new AuditedGroup(...calls).expireBefore(70);
    group.retentionDays = 90;
    const safety = { ...(await group.lookUp(100)), readAtMs: dayToMs(160) };
    assert.deepEqual(listLaterCalls(await group.audit({ ...march, safety })), [
      ...incident,
      'named 92.1',
    ]);
  });

  describe('by an account policy', () => {
    function audit(days: number, policy: string | undefined, ...calls: AuditedGroup['calls']) {
      const group = withRetention(days, new AuditedGroup(...calls));
      group.retentionPolicy = policy;
      return group.audit(quarter).then(listLaterCalls);
    }

    it('is an incident if it shortens the log group’s own period, or its own', async () => {
      for (const earlier of [retentionSet(20, 400), policyCall(20, 400)])
        assert.deepEqual(await audit(30, 'central', earlier, policyCall(92, 30)), incident);
    });

    it('is an incident if its deletion lets a shorter period apply', async () => {
      const calls = [policyCall(20, 400), retentionSet(30, 30), policyCall(92)];
      assert.deepEqual(await audit(30, undefined, ...calls), incident);
    });

    it('is an incident if it is deleted or narrowed for a while', async () => {
      const selectionCriteria = 'LogGroupNamePrefix IN ["/aws/lambda"]';
      for (const cut of [policyCall(92), policyCall(92, 400, { selectionCriteria })]) {
        const group = new AuditedGroup(policyCall(20, 400), cut, policyCall(96, 400));
        Object.assign(group, { retentionDays: 400, retentionPolicy: 'central' });
        assert.deepEqual(await auditMarch(group.expireBefore(82)), incident);
      }
    });

    it('neither hides a cut nor is one, if a policy that nothing ties to the log group is deleted', async () => {
      const unrelated = policyCall(96.5, undefined, { policyName: 'lambda' });
      const cut = new AuditedGroup(retentionSet(92, 14), retentionSet(96, Infinity), unrelated);
      assert.deepEqual(await auditMarch(cut.expireBefore(82)), incident);
      const honest = withReadings(withRetention(90, new AuditedGroup(unrelated)), [80, 90]);
      assert.deepEqual(listLaterCalls(await honest.audit(quarter)), ['named 96.5']);
    });

    it('takes no blame for a cut that follows the deletion of an unrelated one', async () => {
      const calls = [policyCall(91, undefined, { policyName: 'lambda' }), retentionSet(92, 30)];
      const group = withReadings(withRetention(30, new AuditedGroup(...calls)), [80, 400]);
      assert.deepEqual(await auditMarch(group), incident);
    });

    it('is none if it gives way to a longer period of the log group a minute later', async () => {
      const group = new AuditedGroup(policyCall(20, 30), policyCall(92), retentionSet(92.001, 400));
      group.retentionDays = 400;
      assert.deepEqual(await auditMarch(group.expireBefore(62)), []);
    });

    it('keeps the level of its deletion when the retention changes later', async () => {
      const group = withReadings(new AuditedGroup(policyCall(20)), [21, 400]);
      group.retentionDays = 180;
      const { findings } = await group.audit({});
      assert.equal(findings.find(({ rule }) => rule.id === 'retention-changed')?.level, 'low');
    });

    it('is none if it raises the period, even after an earlier policy was deleted', async () => {
      const calls = [retentionSet(10, 30), policyCall(20, 400), policyCall(21), policyCall(92, 90)];
      assert.deepEqual(await audit(90, 'central', ...calls), ['named 92']);
    });

    it('hides no cut if it does not apply to the log group', async () => {
      const calls = [policyCall(10, 400), retentionSet(20, 400), retentionSet(92, 30)];
      assert.deepEqual(await audit(30, undefined, ...calls), incident);
    });

    it('overrides a call on the log group’s own period, which then removes nothing', async () => {
      for (const earlier of [[], [policyCall(20, 90)]])
        assert.deepEqual(await audit(90, 'central', ...earlier, retentionSet(92, 30)), []);
    });
  });

  it('does not reach further in files than their last event allows', () => {
    const audit = (days: number) => {
      const group = new AuditedGroup().expireBefore(70);
      const Records = [retentionSet(20, 400), retentionSet(92, days)];
      group.files = { trail: JSON.stringify({ Records }) };
      return listLaterCalls(group.auditEvents(march));
    };
    assert.deepEqual([audit(365), audit(30)], [[], incident]);
  });
});
