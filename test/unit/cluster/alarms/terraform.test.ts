import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { type AlarmPlan, metricAlarmsOf } from '../../../../src/cluster/alarms/alarmPlan';
import { planRecommendedAlarms } from '../../../../src/cluster/alarms/recommendedAlarms';
import { writeTerraform } from '../../../../src/cluster/alarms/terraform';
import { skip } from '../../../host/skips';
import {
  cluster,
  hostileValues,
  hostilePlan,
  plans,
  truncatedDescription,
  longPlan,
} from './alarmPlans';
import { isInstalled } from './isInstalled';

type Block = Readonly<Record<string, unknown>>;

interface ParsedTerraform {
  readonly resource: Readonly<Record<string, Readonly<Record<string, readonly Block[]>>>>;
  readonly variable: Readonly<Record<string, unknown>>;
}

/** HashiCorp's HCL parser. Hidden from TypeScript because its types pull in the DOM's. */
const hclParser = ['@cdktn', 'hcl2json'].join('/');

/** Also unescapes template sequences, which the parser leaves escaped. */
async function parseTerraform(plan: AlarmPlan): Promise<ParsedTerraform> {
  const { parse } = (await import(hclParser)) as {
    readonly parse: (file: string, text: string) => Promise<unknown>;
  };
  const parsed = JSON.stringify(await parse('alarms.tf', writeTerraform(plan)));
  return JSON.parse(parsed.replace(/([$%])\1\{/g, '$1{')) as ParsedTerraform;
}

describe('alarms as Terraform', () => {
  it('are resources with every filter, alarm and number of the plan @slow', async () => {
    for (const plan of plans) {
      const { resource, variable } = await parseTerraform(plan);
      const { aws_cloudwatch_log_metric_filter: filters, aws_cloudwatch_metric_alarm: alarms } =
        resource;
      assert.deepEqual(Object.keys(variable), ['alarm_actions']);
      assert.deepEqual(
        Object.values(filters!)
          .map(([filter]) => filter?.pattern)
          .sort(),
        plan.filters.map(({ pattern }) => pattern).sort(),
      );
      for (const { id, watched, statistic, comparison, threshold, points, why } of metricAlarmsOf(
        plan,
      )) {
        const [alarm] = Object.values(alarms!)
          .filter(([one]) => one?.alarm_name === `${plan.prefix}-${id}`)
          .flat();
        assert.ok(alarm, id);
        assert.equal(alarm.alarm_description, why);
        assert.equal(alarm.comparison_operator, comparison);
        assert.equal(alarm.threshold, threshold);
        assert.equal(alarm.evaluation_periods, points);
        if ('metric' in watched) {
          const { namespace, name, dimensions } = watched.metric;
          assert.deepEqual(
            [alarm.namespace, alarm.metric_name, alarm.statistic, alarm.period],
            [namespace, name, statistic, 300],
          );
          assert.deepEqual(alarm.dimensions ?? {}, dimensions);
          continue;
        }
        const queries = watched.metrics.map(({ namespace, name, dimensions }, index) => ({
          id: `m${index + 1}`,
          metric: [{ namespace, metric_name: name, stat: statistic, period: 300, dimensions }],
          return_data: false,
        }));
        assert.deepEqual(alarm.metric_query, [
          ...queries,
          { id: 'watched', expression: watched.expression, return_data: true },
        ]);
      }
    }
  });

  it('have names that are unique in snake case', () => {
    const text = writeTerraform(planRecommendedAlarms(cluster));
    const names = [...text.matchAll(/^resource "([a-z_]+)" "([a-z0-9_]+)" \{$/gm)];
    assert.deepEqual(
      names.slice(0, 2).map(([line]) => line),
      [
        'resource "aws_cloudwatch_log_metric_filter" "crypto_officer_created" {',
        'resource "aws_cloudwatch_log_metric_filter" "user_created" {',
      ],
    );
    assert.equal(new Set(names.map(([line]) => line)).size, names.length);
  });

  it('are left unchanged by terraform fmt, if it is installed @slow', function () {
    if (!isInstalled('terraform')) skip(this, 'Terraform is not installed');
    for (const plan of plans) {
      const formatted = spawnSync('terraform', ['fmt', '-'], {
        input: writeTerraform(plan),
        encoding: 'utf8',
      });
      assert.equal(formatted.status, 0, formatted.stderr);
      assert.equal(formatted.stdout, writeTerraform(plan));
    }
  });

  it('keep hostile text literal @slow', async () => {
    for (const hostile of hostileValues) {
      const { resource } = await parseTerraform(hostilePlan(hostile));
      const [filter] = resource.aws_cloudwatch_log_metric_filter!.a!;
      assert.equal(filter?.pattern, hostile);
      const [alarm] = resource.aws_cloudwatch_metric_alarm!.b!;
      assert.equal(alarm?.alarm_description, hostile);
      assert.deepEqual(alarm.dimensions, { [hostile]: hostile });
      for (const line of writeTerraform(hostilePlan(hostile)).split('\n')) {
        assert.match(line, /^(?:[#} ]|resource |variable |$)/);
      }
    }
  });

  it('truncate descriptions to CloudWatch’s limit @slow', async () => {
    const { resource } = await parseTerraform(longPlan);
    const [alarm] = resource.aws_cloudwatch_metric_alarm!.b!;
    assert.equal(alarm?.alarm_description, truncatedDescription);
  });

  it('name their account, region and profile', () => {
    const head = writeTerraform(planRecommendedAlarms(cluster));
    assert.match(head, /^# For account 123456789012, eu-central-1: elsewhere/m);
    assert.match(head, /^# AWS_REGION=eu-central-1 AWS_PROFILE='audit or' terraform apply$/m);
  });
});
