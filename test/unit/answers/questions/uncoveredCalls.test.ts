import assert from 'node:assert/strict';
import type { LogInput } from '../../../../src/answers/input/namedLog';
import { callRules } from '../../../../src/cluster/findings/detect/calls/callRules';
import type { Verdict } from '../../../../src/cluster/findings/verdict';
import { CallArchive } from '../../../../src/sources/archive/callArchive';
import { nodeCacheFiles } from '../../../../src/sources/cache/cacheFiles';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import {
  AuditedGroup,
  backupDeleted,
  dayToMs,
  groupArn,
  hsmCall,
  march,
  quarter,
  savedTrail,
  trailRecord,
  usecsToDay,
} from './auditedGroup';

/** The uncovered times in days, rounded to about a quarter of an hour. */
function uncoveredDays({ uncoveredCalls }: Verdict): readonly (readonly number[])[] {
  return (uncoveredCalls?.times ?? []).map(({ from, to }) =>
    [from, to].map((usecs) => Number(usecsToDay(usecs).toFixed(2))),
  );
}

function isTested({ notTested }: Verdict, id = 'backup-deleted'): boolean {
  return !notTested.some(({ rule }) => rule.id === id);
}

/** Ten calls a day on other resources, so that ten pages reach back 50 days. */
function listBusyCalls(action: string) {
  return Array.from({ length: 970 }, (_, at) => trailRecord(at / 10, action, { at }));
}

describe('the days for which CloudTrail was not read', () => {
  it('are those before its history, even if their events have expired', async () => {
    for (const group of [new AuditedGroup(), new AuditedGroup().expireBefore(67)]) {
      const verdict = await group.audit(quarter);
      assert.deepEqual([uncoveredDays(verdict), isTested(verdict)], [[[0, 7]], false]);
      assert.match(verdict.uncoveredCalls!.reason, /last 90 days\. Add a trail’s files.*nightly/);
    }
  });

  it('are not named within the history, without a period, for files, or if no rule needs them', async () => {
    const group = new AuditedGroup();
    const verdicts = [await group.audit(march), await group.audit({}), group.auditEvents(quarter)];
    const ids = [...callRules, 'log-deleted', 'retention-changed', 'protection-turned-off'];
    group.levels = Object.fromEntries(ids.map((id) => [id, 'off']));
    verdicts.push(await group.audit(quarter));
    assert.deepEqual(verdicts.map(uncoveredDays), [[], [], [], []]);
  });

  it('end at the oldest call of a look-up that was cut, whatever its kind', async () => {
    for (const action of ['ram:AssociateResourceShare', 'logs:DeleteLogStream']) {
      const group = new AuditedGroup(...listBusyCalls(action));
      const verdict = await group.audit(quarter);
      assert.deepEqual(uncoveredDays(verdict), [[0, 47]]);
      assert.match(verdict.uncoveredCalls!.reason, /too many/);
      const later = await group.audit(march);
      assert.deepEqual([isTested(later), isTested(later, 'log-deleted')], [true, true]);
    }
  });

  it('are covered by a trail’s files, but not by those of another account or region', async () => {
    const group = new AuditedGroup();
    const audit = async (file: string) => {
      group.files = { file };
      const safety = await group.lookUp(97);
      return group.auditEvents({ ...quarter, safety }, { arn: `${groupArn}:log-stream:hsm-a` });
    };
    assert.deepEqual(uncoveredDays(await audit(savedTrail(-1, 9))), []);
    assert.deepEqual(uncoveredDays(await audit(savedTrail(-9, 3))), [[3, 7]]);
    const mixed = [savedTrail(-1, 95, { awsRegion: 'us-east-1' }), savedTrail(-9, 3)].join('\n');
    assert.deepEqual(uncoveredDays(await audit(mixed)), [[3, 7]]);
    const ofAccount = (recipientAccountId: string) => savedTrail(-1, 9, { recipientAccountId });
    assert.deepEqual(uncoveredDays(await audit(ofAccount('111122223333'))), []);
    assert.deepEqual(uncoveredDays(await audit(ofAccount('444455556666'))), [[0, 7]]);
    const elsewhere = await audit(savedTrail(-1, 95, { awsRegion: 'us-east-1' }));
    assert.deepEqual([uncoveredDays(elsewhere), isTested(elsewhere)], [[[0, 7]], false]);
    assert.match(elsewhere.uncoveredCalls!.reason, /files that were given lack it too/);
  });

  it('are not covered by another region’s file in an audit of files, if a call shows the region', () => {
    const group = new AuditedGroup();
    const own = JSON.stringify({ Records: [hsmCall(-5, 'CreateHsm', 'a')] });
    const audit = (region: string) => {
      group.files = { own, file: savedTrail(-1, 95, { awsRegion: region }) };
      return isTested(group.auditEvents(quarter));
    };
    assert.deepEqual([audit('eu-west-1'), audit('us-east-1')], [true, false]);
  });

  it('have the refusal as their reason, and no advice that would not help', async () => {
    const group = new AuditedGroup();
    group.denied = /facts/;
    const verdict = await group.audit(march);
    assert.deepEqual(uncoveredDays(verdict), [[59, 90]]);
    assert.match(verdict.uncoveredCalls!.reason, /^Could not check .* Denied\.$/);
  });

  describe('with a cache', () => {
    let folder: TemporaryFolder;
    let group: AuditedGroup;
    let archive: CallArchive;

    beforeEach(async () => {
      folder = await temporaryFolder('calls');
      group = new AuditedGroup(backupDeleted(1));
      archive = new CallArchive(nodeCacheFiles, folder.path, groupArn);
      group.cache = archive;
    });
    afterEach(() => folder.remove());

    const hasCall = ({ findings }: Verdict) =>
      findings.some(({ rule }) => rule.id === 'backup-deleted');

    it('are none if an earlier look-up reaches the history', async () => {
      await group.lookUp(9);
      const verdict = await group.audit(quarter);
      assert.deepEqual(
        [uncoveredDays(verdict), isTested(verdict), hasCall(verdict)],
        [[], true, true],
      );
    });

    it('begin 15 minutes before the last look-up of a job that has paused', async () => {
      await group.lookUp(2);
      const verdict = await group.audit(quarter);
      assert.deepEqual([uncoveredDays(verdict), hasCall(verdict)], [[[1.99, 7]], true]);
      assert.match(verdict.uncoveredCalls!.reason, /The cache has no look-up of that time/);
      assert.doesNotMatch(verdict.uncoveredCalls!.reason, /nightly/);
    });

    it('stay after a look-up that failed halfway, or whose account is unchecked, but its calls count', async () => {
      for (const denied of [/ResourceShare/, /facts/]) {
        group.denied = denied;
        await group.lookUp(9);
        group.denied = undefined;
        const verdict = await group.audit(quarter);
        assert.deepEqual([uncoveredDays(verdict), hasCall(verdict)], [[[0, 7]], true]);
      }
    });

    it('get no call of another account from a look-up whose account is unchecked', async () => {
      group.calls[0] = backupDeleted(1, { userIdentity: { accountId: '444455556666' } });
      group.denied = /facts/;
      await group.lookUp(9);
      assert.deepEqual((await archive.read()).calls.clusterCalls.value, []);
    });

    it('are those after the last look-up if CloudTrail is not asked', async () => {
      await group.lookUp(40);
      const verdict = await group.audit(quarter, false);
      assert.deepEqual([uncoveredDays(verdict), hasCall(verdict)], [[[39.99, 90]], true]);
      assert.match(verdict.uncoveredCalls!.reason, /not asked\. Audit again with CloudTrail/);
    });

    it('get no advice to ask CloudTrail if it no longer has them', async () => {
      await group.lookUp(96);
      const { uncoveredCalls } = await group.audit(quarter, false);
      assert.match(uncoveredCalls!.reason, /not asked\. A trail’s files can cover that time/);
    });

    it('are those that a trail’s file lacks, in the folder of a cache without look-ups', async () => {
      await archive.addReading({ atMs: dayToMs(97) });
      const history = await archive.read();
      const cachedGroup = { logGroup: groupArn, filledUntilMs: dayToMs(97), history };
      const input = { cachedGroup, faults: [], caveats: [], unread: [] } as unknown as LogInput;
      group.files = { file: savedTrail(50, 95) };
      const { notTested } = group.auditEvents(quarter, { input });
      const { reason } = notTested.find(({ rule }) => rule.id === 'backup-deleted')!;
      assert.match(reason, /no call of CloudHSM from 2026-01-01 to 2026-02-/);
    });

    it('have no last day in a period that has not ended', async () => {
      await group.lookUp(95);
      const verdict = await group.audit({ from: quarter.to, to: quarter.to * 2 }, false);
      assert.deepEqual(uncoveredDays(verdict), [[94.99, Infinity]]);
    });

    it('need not reach the present for deletions, once the cache had the period’s events', async () => {
      for (const day of [9, 92]) await group.lookUp(day);
      assert.equal(isTested(await group.audit(quarter, false), 'log-deleted'), false);
      await archive.addReading({ atMs: dayToMs(91) });
      assert.equal(isTested(await group.audit(quarter, false), 'log-deleted'), true);
      group.denied = /trail/;
      const { trailFailure } = await group.audit(quarter);
      assert.match(trailFailure?.effect ?? '', /^the rules on changes to the log group were not/);
    });
  });
});
