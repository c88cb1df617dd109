import assert from 'node:assert/strict';
import { callRules } from '../../../../src/cluster/findings/detect/calls/callRules';
import type { Endpoint } from '../../../endpoint/server';
import { alertFaults, type Sarif } from '../../../fixtures/sarif';
import { useShortBackoff } from '../../../fixtures/shortBackoff';
import { daySeconds, times } from '../../cluster/findings/scenarios/scenario';
import {
  arnOf,
  trailCall,
  deleteBackupCall,
  otherCluster,
  ownCluster,
  ram,
  parseAudit,
  startMs,
  steadyCluster,
} from '../trailCalls';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';

describe('CloudHSM’s own calls, looked up for a log group @slow', () => {
  let endpoint: Endpoint;
  const logGroup = `/aws/cloudhsm/${ownCluster}`;
  const today = (Date.now() - startMs) / (daySeconds * 1000);

  const group = useGroupEndpoint(logGroup, (started) => (endpoint = started));
  beforeEach(() => group.seed(...steadyCluster.hsms));

  const runAudit = (...args: readonly string[]) => group.run(['audit', ...args]);

  it('are found among many DescribeClusters calls, and not tested beyond CloudTrail’s 90 days', async () => {
    const share = { resourceArns: [arnOf('backup-x')], principals: ['444455556666'] };
    endpoint.surroundings.trail.push(
      ...times(520, (at) => trailCall(today - 1 - at / 1e3, 'DescribeClusters', null)),
      ...[deleteBackupCall(today - 5, 'backup-x'), deleteBackupCall(today - 0.5, 'backup-y')],
      deleteBackupCall(today - 4, 'backup-z', otherCluster),
      trailCall(today - 6, 'CreateResourceShare', share, {}, ram),
    );
    const { findings, untested } = parseAudit((await runAudit('--format', 'json')).stdout);
    assert.deepEqual(findings, [
      'high: mallory shared backup-x with 444455556666 (CreateResourceShare from 192.0.2.1).',
      'medium: mallory deleted backup-x (DeleteBackup from 192.0.2.1).',
      'medium: mallory deleted backup-y (DeleteBackup from 192.0.2.1).',
    ]);
    assert.match(untested[0]!.reason, /last 90 days\. Calls before \S+ \d\d:\d\d UTC were not/);
  });

  it('keep the incident id of a daily backup share when its oldest call expires', async () => {
    const { trail } = endpoint.surroundings;
    const shareCall = (day: number) =>
      trailCall(today - 89.5 + day, 'PutResourcePolicy', { resourceArn: arnOf(`backup-${day}`) });
    trail.push(...times(12, shareCall));
    const idOf = async () => /Incident: +(backup-shared-\w+)/.exec((await runAudit()).stdout)?.[1];
    const id = await idOf();
    trail.shift();
    assert.deepEqual([typeof id, await idOf()], ['string', id]);
  });

  describe('while CloudTrail fails', () => {
    useShortBackoff();
    const scope = { operation: 'LookupEvents' };
    beforeEach(() => endpoint.surroundings.trail.push(deleteBackupCall(today - 5, 'backup-x')));

    it('are found if it recovers', async () => {
      endpoint.faults.add({ kind: 'throttling' }, { ...scope, after: 2, next: 13 });
      const { stdout, stderr } = await runAudit('--fail-on', 'medium');
      assert.match(stdout, /mallory deleted backup-x/);
      assert.equal(stderr, '');
    });

    it('stay in the baseline until they are reviewed, and are not new afterwards', async () => {
      const runNightly = async (last: string, rules = '{}') => {
        const args = ['audit', '--format', 'sarif', '--baseline', 'last', '--rules', 'rules'];
        const { stdout } = await group.run(args, { last, rules });
        const log = JSON.parse(stdout) as Sarif;
        assert.deepEqual(alertFaults(log), []);
        const results = log.runs[0]!.results.filter(({ ruleId }) => ruleId === 'backup-deleted');
        return { stdout, states: results.map(({ baselineState }) => baselineState) };
      };
      const first = (await runAudit('--format', 'sarif')).stdout;
      const removeFault = endpoint.faults.add({ kind: 'serviceUnavailable' }, scope);
      const during = await runNightly(first);
      const incident = /backup-deleted-\w+/.exec(first)?.[0];
      const reviews = JSON.stringify({
        reviews: [{ incident, reason: 'Planned', through: new Date() }],
      });
      const reviewed = await runNightly(first, reviews);
      removeFault();
      const after = await runNightly(during.stdout);
      assert.deepEqual(
        [during.states, reviewed.states, after.states],
        [['unchanged'], [], ['unchanged']],
      );
    });

    for (const kind of ['throttling', 'serviceUnavailable', 'accessDenied'] as const)
      it(`make --fail-on exit with 2 for ${kind}, or with 1 if there is a finding at that level`, async () => {
        endpoint.faults.add({ kind }, scope);
        const { code, stderr } = await runAudit('--fail-on', 'critical');
        assert.equal(code, 2);
        assert.match(stderr, /CloudTrail could not be read: the rules on .* were not tested/);
        assert.equal((await runAudit('--fail-on', 'informational')).code, 1);
        assert.equal((await runAudit()).code, 0);
      });
  });

  describe('on page 1 and standard error', () => {
    useShortBackoff();
    const deny = (after = 0) =>
      endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents', after });
    async function writeReport(args: readonly string[] = [], levels = {}) {
      const rules = JSON.stringify({ levels });
      const outcome = await group.run(['audit', '--format', 'md', '--rules', 'rules', ...args], {
        rules,
      });
      return { ...outcome, page: outcome.stdout.split('Reviewed by')[0] ?? '' };
    }

    it('are said to be unread without --fail-on, and there is no all-clear', async () => {
      deny();
      const { code, page, stderr } = await writeReport();
      assert.equal(code, 0);
      for (const text of [page, stderr])
        assert.match(
          text,
          /CloudTrail could not be read.* backups, HSMs and changes to the log group .*may be missing/,
        );
      assert.doesNotMatch(page, /No incident needs attention:|No open incidents/);
      const gated = await writeReport(['--fail-on', 'critical']);
      assert.equal(gated.stderr.match(/CloudTrail could not be read/g)?.length, 1);
    });

    it('are named alone if CloudTrail had answered about the log group', async () => {
      await writeReport();
      // The last look-up is that of AWS KMS.
      deny(endpoint.requests.filter(({ operation }) => operation === 'LookupEvents').length - 2);
      assert.match((await writeReport()).page, /the rules on backups and HSMs were not tested/);
    });

    it('are not named if their rules are turned off', async () => {
      deny();
      const { page } = await writeReport(
        [],
        Object.fromEntries(callRules.map((id) => [id, 'off'])),
      );
      assert.match(page, /the rules on changes to the log group were not tested/);
    });

    it('do not blame CloudTrail if CloudHSM has failed', async () => {
      endpoint.faults.add({ kind: 'serviceUnavailable' }, { operation: 'DescribeClusters' });
      const { page, stderr } = await writeReport();
      for (const text of [page, stderr]) {
        assert.match(text, /CloudHSM could not be asked whether CloudTrail covers this cluster/);
        assert.doesNotMatch(text, /CloudTrail could not be read/);
      }
    });

    it('are said to be unread for an old period too, whose events a later call can remove', async () => {
      deny();
      const { code, page, stderr } = await writeReport(['--until', '91d']);
      assert.equal(code, 0);
      for (const text of [page, stderr])
        assert.match(text, /CloudTrail could not be read.* changes to the log group/);
    });

    it('get no warning beyond 90 days, or with --no-cloudtrail', async () => {
      for (const args of [[], ['--no-cloudtrail']]) {
        const { page, stderr } = await writeReport(args);
        assert.doesNotMatch(stderr, /CloudTrail|may be missing/);
        assert.doesNotMatch(page, /CloudTrail could not|may be missing/);
        assert.match(page, /calls of this period were not read/);
      }
    });
  });

  it('are not tested without the permission, and pass --fail-on with --no-cloudtrail', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
    const { untested } = parseAudit((await runAudit('--format', 'json')).stdout);
    assert.equal(
      untested.filter(({ reason }) => reason.includes('cloudtrail:LookupEvents')).length,
      8,
    );
    assert.equal((await runAudit('--fail-on', 'critical', '--no-cloudtrail')).code, 0);
  });
});
