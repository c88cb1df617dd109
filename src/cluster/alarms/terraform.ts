import * as l10n from '@vscode/l10n';
import { shellQuote } from '../../log/text/printable';
import { writeTemplateBody } from './cloudFormation';
import {
  resourceName,
  describeQueryRole,
  fitDescription,
  formatAlarmHeader,
  alarmPeriodSeconds,
  isLogAlarm,
  metricAlarmsOf,
  type LogAlarm,
  type MetricAlarm,
  type AlarmPlan,
  type WatchedMetric,
  formatComment,
} from './alarmPlan';

/** Source: CloudFormation quotas. */
const maxStackNameLength = 128;

/** A plan as Terraform resources of the AWS provider. */
export function writeTerraform(plan: AlarmPlan): string {
  const { region, profile } = plan.target;
  const settings = [
    ...(region === undefined ? [] : [`AWS_REGION=${shellQuote(region)}`]),
    ...(profile === undefined ? [] : [`AWS_PROFILE=${shellQuote(profile)}`]),
  ];
  // Settings in the provider block take precedence.
  const apply = settings.length === 0 ? [] : [[...settings, 'terraform apply'].join(' ')];
  const folderNote = l10n.t(
    'Give each cluster its own folder or module: the resources of two clusters have the same addresses.',
  );
  const variablesNote = l10n.t(
    'A variable may be declared only once in a folder. If another file there declares it, delete it from this one.',
  );
  const comments = [...formatAlarmHeader(plan), folderNote, variablesNote, ...apply]
    .map(formatComment)
    .join('');
  const filters = plan.filters.map(
    (filter) => `resource "aws_cloudwatch_log_metric_filter" "${toSnakeCase(filter.id)}" {
  name           = ${quote(resourceName(plan, filter))}
  log_group_name = ${quote(plan.logGroup)}
  pattern        = ${quote(filter.pattern)}

  metric_transformation {
    namespace     = ${quote(filter.metric.namespace)}
    name          = ${quote(filter.metric.name)}
    value         = "1"
    default_value = "0"
  }
}
`,
  );
  const alarms = metricAlarmsOf(plan).map(
    (
      alarm,
    ) => `${formatComment(alarm.why)}resource "aws_cloudwatch_metric_alarm" "${toSnakeCase(alarm.id)}" {
  alarm_name          = ${quote(resourceName(plan, alarm))}
  alarm_description   = ${quote(fitDescription(alarm.why))}
  evaluation_periods  = ${alarm.points}
  threshold           = ${alarm.threshold}
  comparison_operator = ${quote(alarm.comparison)}
  treat_missing_data  = "notBreaching"
  alarm_actions       = var.alarm_actions
${watchedLines(alarm)}}
`,
  );
  const variable = `variable "alarm_actions" {
  type        = list(string)
  default     = []
  description = ${quote(l10n.t('ARNs of the SNS topics that hear of an alarm.'))}
}
`;
  return [comments, variable, ...filters, ...alarms, ...formatLogAlarms(plan)].join('\n');
}

/** The AWS provider has no resource for log alarms, so wrap each in a CloudFormation stack. */
function formatLogAlarms(plan: AlarmPlan): readonly string[] {
  const alarms = plan.alarms.filter(isLogAlarm);
  if (alarms.length === 0) return [];
  const variable = `variable "query_role" {
  type        = string
  description = ${quote(l10n.t('The ARN of {0}.', describeQueryRole()))}
}
`;
  return [variable, ...alarms.map((alarm) => formatStack(plan, alarm))];
}

function formatStack(plan: AlarmPlan, alarm: LogAlarm): string {
  const body = writeTemplateBody({ ...plan, filters: [], alarms: [alarm] });
  const lines = escapeTemplates(body.trimEnd()).replace(/^/gm, '    ');
  // The name of a centralised log group may be longer than a stack's, and have other characters.
  const prefix = plan.prefix.replace(/[^A-Za-z\d]/g, '-');
  const name = `${prefix.slice(0, maxStackNameLength - alarm.id.length - 1)}-${alarm.id}`;
  return `resource "aws_cloudformation_stack" "${toSnakeCase(alarm.id)}" {
  name = ${quote(name)}

  parameters = {
    AlarmTopic = try(var.alarm_actions[0], "")
    QueryRole  = var.query_role
  }

  template_body = <<-TEMPLATE
${lines}
  TEMPLATE
}
`;
}

/** Starts with a blank line, so that `terraform fmt` has nothing to realign. */
function watchedLines({ watched, statistic }: MetricAlarm): string {
  if (!('expression' in watched)) {
    const { metric } = watched;
    return `
  namespace   = ${quote(metric.namespace)}
  metric_name = ${quote(metric.name)}
  statistic   = ${quote(statistic)}
  period      = ${alarmPeriodSeconds}
${dimensionLines(metric, '  ')}`;
  }
  const queries = watched.metrics.map(
    (metric, index) => `
  metric_query {
    id          = "m${index + 1}"
    return_data = false

    metric {
      namespace   = ${quote(metric.namespace)}
      metric_name = ${quote(metric.name)}
      stat        = ${quote(statistic)}
      period      = ${alarmPeriodSeconds}
${dimensionLines(metric, '      ')}    }
  }
`,
  );
  return `${queries.join('')}
  metric_query {
    id          = "watched"
    expression  = ${quote(watched.expression)}
    return_data = true
  }
`;
}

/** Goes last: `terraform fmt` aligns the attributes before and after a map separately. */
function dimensionLines({ dimensions }: WatchedMetric, indent: string): string {
  const entries = Object.entries(dimensions);
  if (entries.length === 0) return '';
  const keys = entries.map(([name]) => (/^[A-Za-z]\w*$/.test(name) ? name : quote(name)));
  const width = Math.max(...keys.map(({ length }) => length));
  const lines = entries.map(
    ([, value], index) => `${indent}  ${(keys[index] ?? '').padEnd(width)} = ${quote(value)}\n`,
  );
  return `\n${indent}dimensions = {\n${lines.join('')}${indent}}\n`;
}

/** JSON escapes that HCL lacks. */
const escapeReplacements: ReadonlyMap<string, string> = new Map([
  ['\\b', '\\u0008'],
  ['\\f', '\\u000c'],
]);

/** An HCL string literal, with template sequences escaped. */
function quote(value: string): string {
  return escapeTemplates(
    JSON.stringify(value).replace(/\\./g, (escape) => escapeReplacements.get(escape) ?? escape),
  );
}

function escapeTemplates(written: string): string {
  return written.replace(/([$%])\{/g, '$1$1{');
}

/** `UserCreated` as `user_created`. */
function toSnakeCase(id: string): string {
  return id.replace(/(?<=[a-z0-9])[A-Z]/g, '_$&').toLowerCase();
}
