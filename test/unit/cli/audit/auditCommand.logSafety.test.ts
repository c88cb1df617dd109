import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { clockText } from '../../../../generators/sample/eventText';
import { alertFaults, type Sarif } from '../../../fixtures/sarif';
import { daySeconds, play, times, asUser } from '../../cluster/findings/scenarios/scenario';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import type { Content } from '../fakeIo';

const logGroup = '/aws/cloudhsm/cluster-safetytest2';
const rules = /retention|protection|created-late|log-deleted/;

describe('the audit of a log group’s protection', () => {
  let endpoint: Endpoint;
  const cluster = play((one) => asUser(one, 'payments_app'));
  const [first] = cluster.hsms;
  const { seed, run } = useGroupEndpoint(logGroup, (started) => (endpoint = started));
  beforeEach(() => seed(...cluster.hsms));

  const call = (eventName: string, parameters: object, more?: object): void => {
    const { trail } = endpoint.surroundings;
    trail.push({
      eventID: `id-${trail.length}`,
      eventName,
      eventSource: 'logs.amazonaws.com',
      eventTime: new Date(Date.now() - (trail.length + 1) * 60_000).toISOString(),
      userIdentity: { userName: 'mallory' },
      sourceIPAddress: '192.0.2.1',
      requestParameters: { logGroupName: logGroup, ...parameters },
      ...more,
    });
  };
  const audit = (args: readonly string[], files: Record<string, Content> = {}) =>
    run(['audit', ...args], files);
  async function auditSafety(...args: readonly string[]) {
    const { code, stdout } = await audit(['--format', 'json', '--fail-on', 'medium', ...args]);
    assert.deepEqual(schemaFaults('audit', stdout), []);
    const report = JSON.parse(stdout) as Record<
      'findings' | 'notTested',
      readonly Record<'rule' | 'level' | 'sentence' | 'reason', string>[]
    >;
    const [findings, notTested] = [report.findings, report.notTested].map((rows) =>
      rows.filter(({ rule }) => rules.test(rule)),
    );
    return {
      code,
      findings: findings!.map(({ level, sentence }) => `${level}: ${sentence}`).sort(),
      notTested: notTested!.map(({ rule, reason }) => `${rule}: ${reason}`),
    };
  }

  it('reports nothing for a protected log group, whatever happens to other log groups @slow', async () => {
    const group = endpoint.store.group(logGroup);
    Object.assign(group, { retentionInDays: 365, deletionProtectionEnabled: true });
    call('DeleteLogGroup', { logGroupName: `${logGroup}-old` });
    const { code, findings } = await auditSafety();
    assert.deepEqual([code, findings], [0, []]);
  });

  it('reports a denied deletion that names the log group only in its error message @slow', async () => {
    const errorMessage = `Not authorized on resource: arn:aws:logs:eu-west-3:1:log-group:${logGroup}:log-stream: because`;
    call(
      'DeleteLogGroup',
      {},
      { requestParameters: null, errorCode: 'AccessDenied', errorMessage },
    );
    assert.match(
      (await auditSafety()).findings.join('\n'),
      /^medium: mallory tried to delete the log group/m,
    );
  });

  it('reports only the calls that set this log group’s deletion protection to false @slow', async () => {
    const arn = `arn:aws:logs:eu-west-3:111122223333:log-group:${logGroup}`;
    const protect = (logGroupIdentifier: string, isOn: boolean, more?: object): void =>
      call(
        'PutLogGroupDeletionProtection',
        { logGroupName: undefined, logGroupIdentifier, deletionProtectionEnabled: isOn },
        more,
      );
    for (const identifier of [logGroup, arn, `${arn}:*`, `${arn}-old`]) protect(identifier, false);
    protect(logGroup, true);
    protect(logGroup, false, { errorCode: 'OperationAbortedException' });
    const errorMessage = `Not authorized on resource: ${arn}`;
    protect(logGroup, false, { requestParameters: null, errorCode: 'AccessDenied', errorMessage });
    const { findings } = await auditSafety();
    assert.deepEqual(
      findings.flatMap((line) => /^(.*mallory .*) \(Put/.exec(line)?.[1] ?? []),
      [
        'medium: mallory tried to turn off the log group’s deletion protection',
        ...new Array<string>(3).fill(
          'medium: mallory turned off the log group’s deletion protection',
        ),
      ],
    );
  });

  for (const [errorCode, errorMessage, isAdvised] of [
    ['ValidationException', 'Cannot delete log group with deletion protection enabled.', false],
    ['ValidationException', undefined, false],
    ['AccessDenied', 'Not authorized.', true],
  ] as const)
    it(`${isAdvised ? 'advises' : 'does not advise'} deletion protection after ${errorMessage ?? errorCode} @slow`, async () => {
      call('DeleteLogGroup', {}, { errorCode, errorMessage });
      const { stdout } = await audit([]);
      assert.match(stdout, /mallory tried to delete the log group/);
      assert.equal(stdout.includes('and turn on deletion protection'), isAdvised);
    });

  it('tests for deletions only within CloudTrail’s 90 days @slow', async () => {
    const { notTested } = await auditSafety();
    assert.deepEqual(
      notTested.map((line) => line.replace(/: .*only the last 90 days\. Calls before 20.*/, '')),
      ['log-deleted', 'retention-changed', 'protection-turned-off'],
    );
    const usecs = BigInt(Date.now()) * 1000n;
    const last = first!.events.at(-1)!;
    const text = last.text.replace(/Time: .*/, `Time: ${clockText(usecs)}, usecs:${usecs}`);
    seed({ name: 'hsm-zzzzzzzzzzz', events: [{ ...last, usecs, text }] });
    assert.deepEqual((await auditSafety('--since', '80d')).notTested, []);
  });

  it('reports changes to the account’s retention policies that may apply to the log group @slow', async () => {
    Object.assign(endpoint.store.group(logGroup), {
      retentionInDays: 30,
      retentionPolicyName: 'all',
      deletionProtectionEnabled: true,
    });
    const policy = (
      policyName: string,
      days?: number | string,
      more?: object,
      enforcementMode = 'RETROACTIVE',
    ): void =>
      call(days === undefined ? 'DeleteAccountPolicy' : 'PutAccountPolicy', {
        logGroupName: undefined,
        policyName,
        policyType: 'RETENTION_POLICY',
        policyDocument: days && JSON.stringify({ retentionInDays: days, enforcementMode }),
        ...more,
      });
    // Newest first.
    policy('all', 30);
    policy('all', 60, { dryRun: true });
    policy('masks', 30, { policyType: 'DATA_PROTECTION_POLICY' });
    policy('later', 30, {}, 'NEW_ONLY');
    policy('lambda');
    policy('lambda', 30, { selectionCriteria: 'LogGroupNamePrefix IN ["/aws/lambda"]' });
    policy('hsm');
    policy('hsm', 'NEVER_EXPIRE', { selectionCriteria: 'LogGroupNamePrefix = "/aws/cloudhsm"' });
    call('DeleteRetentionPolicy', {});
    const { code, findings } = await auditSafety();
    assert.deepEqual(
      findings.map((line) => line.replace(/ \(.*/, '')),
      [
        'low: The log group keeps events for only 30 days, because the account policy all overrides its own setting.',
        'low: mallory set the account’s retention policy hsm to never expire',
        'low: mallory set the log group’s own retention, now overridden by an account policy, to never expire',
        'medium: mallory deleted the account’s retention policy hsm',
        'medium: mallory set the account’s retention policy all to 30 days',
      ],
    );
    assert.equal(code, 1);
  });

  it('exits with 1 for a retention of less than a month, even without access to CloudTrail @slow', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
    Object.assign(endpoint.store.group(logGroup), { retentionInDays: 1 });
    const { code, findings } = await auditSafety();
    assert.equal(code, 1);
    assert.ok(
      findings.includes('medium: The log group keeps events for only 1 day.'),
      findings.join(),
    );
  });

  it('reports weak settings, a recreated stream, and deletions and retention changes in CloudTrail @slow', async () => {
    const group = endpoint.store.group(logGroup);
    group.retentionInDays = 30;
    endpoint.store.deleteStream(logGroup, first!.name);
    endpoint.store.createStream(
      group,
      first!.name,
      Number(first!.events[0]!.usecs / 1000n) + 3 * daySeconds * 1000,
    );
    seed(first!);
    call('DeleteLogStream', { logStreamName: 'hsm-\u001b[2J' });
    call('DeleteLogGroup', {}, { errorCode: 'AccessDenied' });
    call('PutRetentionPolicy', { retentionInDays: 1 });
    call('DeleteRetentionPolicy', {});
    const { code, findings } = await auditSafety();
    assert.deepEqual(findings, [
      'high: mallory deleted the log stream "hsm-\\u001b[2J" (DeleteLogStream from 192.0.2.1).',
      'low: The log group has no deletion protection.',
      'low: The log group keeps events for only 30 days.',
      'low: mallory set the log group’s retention to never expire (DeleteRetentionPolicy from 192.0.2.1).',
      'medium: The log stream hsm-aaaaaaaaaaa was created 3 days after its first event, which is from 2026-03-02 07:59:59.',
      'medium: mallory set the log group’s retention to 1 day (PutRetentionPolicy from 192.0.2.1).',
      'medium: mallory tried to delete the log group (DeleteLogGroup from 192.0.2.1: AccessDenied).',
    ]);
    assert.equal(code, 1);
  });

  it('reports a deletion only once against a baseline, although the log grows @slow', async () => {
    call('DeleteLogStream', { logStreamName: 'hsm-gone' });
    const gate = ['--format', 'sarif', '--fail-on', 'low'];
    const last = (await audit(gate)).stdout;
    assert.match(last, /deleted the log stream hsm-gone/);
    assert.deepEqual(alertFaults(JSON.parse(last) as Sarif), []);
    const earlierCount = first!.events.length;
    cluster.pass(3600);
    cluster.backUp(first!);
    seed({ name: first!.name, events: first!.events.slice(earlierCount) });
    assert.equal((await audit([...gate, '--baseline', 'last'], { last })).code, 0);
  });

  it('lists rules as not tested if a permission is missing, and exits with 2 for CloudTrail', async () => {
    for (const operation of ['DescribeLogGroups', 'LookupEvents'])
      endpoint.faults.add({ kind: 'accessDenied' }, { operation });
    const { code, findings, notTested } = await auditSafety();
    assert.deepEqual([code, findings], [2, []]);
    assert.deepEqual(
      notTested.map((line) => line.replace(/ .*(logs:\w+|cloudtrail:\w+).*/, ' $1')),
      [
        'short-retention: logs:DescribeLogGroups',
        'no-deletion-protection: logs:DescribeLogGroups',
        'log-deleted: cloudtrail:LookupEvents',
        'retention-changed: cloudtrail:LookupEvents',
        'protection-turned-off: cloudtrail:LookupEvents',
      ],
    );
  });

  it('passes if the settings are denied, and says so on standard error @slow', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogGroups' });
    const { code, stderr } = await audit(['--fail-on', 'high']);
    assert.equal(code, 0);
    assert.match(stderr, /retention and deletion protection were not tested.*DescribeLogGroups/);
  });

  it('says how far back it read a busy CloudTrail history, and keeps what it found @slow', async () => {
    call('DeleteLogStream', { logStreamName: 'hsm-gone' });
    times(500, () => call('DeleteLogStream', { logGroupName: '/aws/lambda/busy' }));
    const { findings, notTested } = await auditSafety();
    assert.match(findings[0]!, /^high: mallory deleted the log stream hsm-gone/);
    assert.match(
      notTested[0] ?? '',
      /^log-deleted: .*too many DeleteLogStream calls.* before 20[^\n]*$/,
    );
  });
});
