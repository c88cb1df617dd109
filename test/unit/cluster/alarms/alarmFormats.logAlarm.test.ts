import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { load } from 'js-yaml';
import type { AlarmPlan } from '../../../../src/cluster/alarms/alarmPlan';
import { writeAwsCliScript } from '../../../../src/cluster/alarms/awsCli';
import { writeCloudFormation } from '../../../../src/cluster/alarms/cloudFormation';
import { writeTerraform } from '../../../../src/cluster/alarms/terraform';
import { cluster, hostileValues } from './alarmPlans';
import { skipOnWindows } from '../../../host/skips';

const role = 'arn:aws:iam::123456789012:role/queries';

function planOf(query: string, id = 'Search'): AlarmPlan {
  return {
    title: 'An alarm',
    notes: [],
    logGroup: cluster.logGroup,
    prefix: 'cloudhsm-a',
    target: { region: 'eu-central-1', account: undefined, profile: undefined },
    filters: [],
    alarms: [
      {
        id,
        watched: { query },
        comparison: 'GreaterThanOrEqualToThreshold',
        threshold: 1,
        points: 1,
        why: query,
      },
    ],
  };
}

interface Properties {
  readonly ScheduledQueryConfiguration: Readonly<Record<string, unknown>>;
}

interface Template {
  readonly Parameters: Readonly<Record<string, unknown>>;
  readonly Resources: Readonly<
    Record<string, { readonly Type: string; readonly Properties: Properties }>
  >;
}

const configuration = (query: string, roleArn: unknown) => ({
  QueryString: query,
  LogGroupIdentifiers: [cluster.logGroup],
  AggregationExpression: 'count(*)',
  ScheduleConfiguration: {
    ScheduleExpression: 'rate(5 minutes)',
    StartTimeOffset: 600,
    EndTimeOffset: 300,
  },
  ScheduledQueryRoleARN: roleArn,
});

describe('an alarm on a query', () => {
  it('is written as a CloudFormation resource, whatever its query contains', () => {
    for (const query of hostileValues) {
      const { Resources, Parameters } = load(writeCloudFormation(planOf(query))) as Template;
      assert.equal(Resources.SearchAlarm?.Type, 'AWS::CloudWatch::LogAlarm');
      assert.deepEqual(
        Resources.SearchAlarm.Properties.ScheduledQueryConfiguration,
        configuration(query, { Ref: 'QueryRole' }),
      );
      assert.deepEqual(Object.keys(Parameters), ['AlarmTopic', 'QueryRole']);
    }
  });

  it('is written as an AWS CLI call that requires QUERY_ROLE, whatever its query contains @slow', function () {
    skipOnWindows(this, 'shell');
    const stub = 'aws() { printf "%s\\0" "$@"; printf "\\1\\0"; }\n';
    const run = (script: string, env: NodeJS.ProcessEnv) =>
      spawnSync('bash', ['-c', stub + script], {
        encoding: 'utf8',
        env: { PATH: process.env.PATH, ...env },
      });
    const scripts = hostileValues.map((query) => writeAwsCliScript(planOf(query)));
    const calls = run(scripts.join('\n'), { QUERY_ROLE: role }).stdout.split('\u0001\0');
    for (const [index, query] of hostileValues.entries()) {
      const args = calls[index]?.split('\0') ?? [];
      assert.deepEqual(args.slice(0, 2), ['cloudwatch', 'put-log-alarm']);
      const configurationJson = args[args.indexOf('--scheduled-query-configuration') + 1] ?? '';
      assert.deepEqual(JSON.parse(configurationJson), configuration(query, role));
    }
    const { status, stderr } = run(scripts[0] ?? '', {});
    assert.notEqual(status, 0);
    assert.match(stderr, /Set QUERY_ROLE to the ARN/);
  });

  it('is written for Terraform as a CloudFormation stack, with template sequences escaped', () => {
    const text = writeTerraform(planOf('${var.x} %{ if }'));
    assert.match(text, /resource "aws_cloudformation_stack" "search"/);
    const [, body = ''] = /<<-TEMPLATE\n(.*?)\n {2}TEMPLATE\n/s.exec(text) ?? [];
    const { Resources } = load(body) as Template;
    const { QueryString } = Resources.SearchAlarm!.Properties.ScheduledQueryConfiguration;
    assert.equal(QueryString, '$${var.x} %%{ if }');
  });

  const stackOf = (plan: AlarmPlan) =>
    /"aws_cloudformation_stack" "(.*)" \{\n {2}name = "(.*)"/.exec(writeTerraform(plan))?.slice(1);

  it('has a Terraform address and a stack of its own', () => {
    assert.deepEqual(
      ['SearchIsFailed1a', 'SearchUserBob2b'].map((id) => stackOf(planOf('x', id))),
      [
        ['search_is_failed1a', 'cloudhsm-a-SearchIsFailed1a'],
        ['search_user_bob2b', 'cloudhsm-a-SearchUserBob2b'],
      ],
    );
    assert.match(
      writeTerraform(planOf('x')),
      /^# Give each cluster its own folder or module.*\n# A variable may be declared only once/m,
    );
  });

  it('keeps its id in a valid stack name, whatever the log group is called', () => {
    const prefix = `cloudhsm-${'all_logs.'.repeat(20)}`;
    assert.match(stackOf({ ...planOf('x'), prefix })?.[1] ?? '', /^[a-z][a-z-]{120}-Search$/);
  });

  it('names the principal and the permissions of its role in every format', () => {
    for (const write of [writeCloudFormation, writeTerraform, writeAwsCliScript])
      assert.match(
        write(planOf('x')),
        /trusts logs\.amazonaws\.com, and allows logs:StartQuery on the log group and logs:StopQuery, logs:GetQueryResults and logs:DescribeLogGroups on all resources/,
      );
  });
});
