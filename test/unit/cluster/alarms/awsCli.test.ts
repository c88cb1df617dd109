import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeAwsCliScript } from '../../../../src/cluster/alarms/awsCli';
import { planRecommendedAlarms } from '../../../../src/cluster/alarms/recommendedAlarms';
import {
  cluster,
  hostileValues,
  hostilePlan,
  truncatedDescription,
  longPlan,
  plans,
} from './alarmPlans';
import { isInstalled } from './isInstalled';
import { skip, skipOnWindows } from '../../../host/skips';
import { hermeticAws } from '../../../host/hermeticAws';

/** The argument lists of every `aws` that a script calls. */
function callsOf(script: string, environment: NodeJS.ProcessEnv = {}): readonly string[][] {
  const stub = 'aws() { printf "%s\\0" "$@"; printf "\\1\\0"; }\n';
  const { stdout, stderr, status } = spawnSync('bash', ['-c', stub + script], {
    encoding: 'utf8',
    env: { PATH: process.env.PATH, ...environment },
  });
  assert.equal(status, 0, stderr);
  return stdout
    .split('\u0001\0')
    .slice(0, -1)
    .map((call) => call.split('\0').slice(0, -1));
}

function optionsOf(call: readonly string[]): Readonly<Record<string, string>> {
  const options: Record<string, string> = {};
  for (let at = 2; at < call.length; at += 2) options[call[at]!] = call[at + 1]!;
  return options;
}

describe('alarms as AWS CLI', () => {
  before(function () {
    skipOnWindows(this, 'shell');
  });

  it('are commands that create each filter and each alarm @slow', () => {
    const plan = planRecommendedAlarms(cluster);
    const calls = callsOf(writeAwsCliScript(plan));
    assert.deepEqual(
      calls.map(([service, action]) => `${service!} ${action!}`),
      [
        ...plan.filters.map(() => 'logs put-metric-filter'),
        ...plan.alarms.map(() => 'cloudwatch put-metric-alarm'),
      ],
    );
    const alarm = optionsOf(calls[plan.filters.length]!);
    assert.equal(alarm['--alarm-name'], 'cloudhsm-cluster-abcdefghij2-HsmUnhealthy');
    assert.equal(alarm['--region'], 'eu-central-1');
    assert.equal(alarm['--profile'], 'audit or');
    assert.match(writeAwsCliScript(plan), /^# For account 123456789012, eu-central-1: elsewhere/m);
    assert.equal(alarm['--alarm-actions'], undefined);
    const sum = calls
      .map(optionsOf)
      .find((call) => call['--alarm-name']?.endsWith('-HsmKeysOccupied'));
    assert.equal(sum?.['--namespace'], undefined);
    const queries = JSON.parse(sum?.['--metrics'] ?? '') as readonly object[];
    assert.deepEqual(queries.at(-1), { Id: 'watched', Expression: 'm1 + m2', ReturnData: true });
  });

  it('pass a pattern that begins with a dash as --filter-pattern=…', () => {
    const [plan] = plans;
    const [filter] = plan!.filters;
    const excluding = { ...plan!, filters: [{ ...filter!, pattern: "-DEBUG -'x'" }] };
    const [call] = callsOf(writeAwsCliScript(excluding));
    assert.ok(call?.includes("--filter-pattern=-DEBUG -'x'"), String(call));
  });

  it('are accepted by the AWS CLI, if it is installed @slow', function () {
    const plan = plans[2]!;
    const short = {
      ...plan,
      target: { ...plan.target, profile: undefined }, // one that is not configured here
      filters: plan.filters.slice(0, 1),
      alarms: [plan.alarms[0]!, plan.alarms.find(({ watched }) => 'expression' in watched)!],
    };
    // Validates the options without sending a request.
    const validatingStub = 'aws() { command aws "$@" --generate-cli-skeleton output; }\n';
    const result = spawnSync('bash', ['-c', validatingStub + writeAwsCliScript(short)], {
      encoding: 'utf8',
      env: {
        PATH: process.env.PATH,
        HOME: process.env.HOME,
        ...hermeticAws,
        AWS_PROFILE: undefined,
        AWS_ENDPOINT_URL: 'http://127.0.0.1:9',
      },
    });
    if (result.status !== 0 && !isInstalled('aws')) skip(this, 'the AWS CLI is not installed');
    assert.equal(result.stderr, '');
    assert.equal(result.status, 0);
  });

  it('notify the topic in ALARM_TOPIC @slow', () => {
    const script = writeAwsCliScript(planRecommendedAlarms(cluster));
    const topic = 'arn:aws:sns:eu-central-1:123456789012:on-call';
    const alarmActions = callsOf(script, { ALARM_TOPIC: topic }).flatMap((call) =>
      call[0] === 'cloudwatch' ? [optionsOf(call)['--alarm-actions']] : [],
    );
    assert.ok(alarmActions.length > 0 && alarmActions.every((action) => action === topic));
  });

  it('keep hostile text literal', () => {
    // Use one shell for all, since each is slow to start.
    const calls = callsOf(
      hostileValues.map((hostile) => writeAwsCliScript(hostilePlan(hostile))).join('\n'),
    );
    const perPlan = calls.length / hostileValues.length;
    for (const [index, hostile] of hostileValues.entries()) {
      const [filter = {}, alarm = {}] = calls.slice(index * perPlan).map(optionsOf);
      assert.equal(filter['--filter-pattern'], hostile);
      assert.deepEqual(JSON.parse(filter['--metric-transformations'] ?? ''), [
        { metricNamespace: hostile, metricName: hostile, metricValue: '1', defaultValue: 0 },
      ]);
      assert.equal(alarm['--alarm-description'], hostile);
      assert.equal(alarm['--region'], hostile);
      assert.equal(alarm['--profile'], hostile);
    }
  });

  it('truncate descriptions to CloudWatch’s limit @slow', () => {
    const [, alarm = {}] = callsOf(writeAwsCliScript(longPlan)).map(optionsOf);
    assert.equal(alarm['--alarm-description'], truncatedDescription);
  });
});
