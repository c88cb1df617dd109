import * as l10n from '@vscode/l10n';
import { shellQuote } from '../../log/text/printable';
import {
  resourceName,
  fitDescription,
  describeQueryRole,
  dimensionList,
  formatAlarmHeader,
  buildAlarmQueries,
  alarmPeriodSeconds,
  targetOptions,
  isLogAlarm,
  buildScheduledQuery,
  type Alarm,
  type AlarmPlan,
  type LogAlarm,
  type MetricAlarm,
  formatComment,
} from './alarmPlan';

type YamlValue =
  | string
  | number
  | boolean
  | readonly YamlValue[]
  | { readonly [key: string]: YamlValue };

/** The limit for a template passed inline. Source: CloudFormation quotas. */
const maxTemplateBytes = 51_200;

/** A plan as a CloudFormation template in YAML. */
export function writeCloudFormation(plan: AlarmPlan): string {
  const comments = formatAlarmHeader(plan).map(formatComment).join('');
  const body = writeTemplateBody(plan);
  const isLarge =
    new TextEncoder().encode(comments + body).length + deployNoteBytes > maxTemplateBytes;
  const deploy = [
    'aws cloudformation deploy',
    ...targetOptions(plan.target).map(shellQuote),
    '--stack-name NAME --template-file THIS-FILE',
    ...(isLarge ? ['--s3-bucket BUCKET'] : []),
    '--parameter-overrides AlarmTopic=ARN',
    ...(plan.alarms.some(isLogAlarm) ? ['QueryRole=ARN'] : []),
  ].join(' ');
  const bucket = isLarge
    ? [
        l10n.t(
          'The template is larger than CloudFormation takes directly: name a bucket of yours in this region, where the command puts it.',
        ),
      ]
    : [];
  return `${comments}#\n${[...bucket, deploy].map(formatComment).join('')}${body}`;
}

/** The template without comments. */
export function writeTemplateBody(plan: AlarmPlan): string {
  return toYaml(buildTemplate(plan));
}

/** Bytes reserved for the deployment instructions. */
const deployNoteBytes = 1200;

function buildTemplate(plan: AlarmPlan): Readonly<Record<string, YamlValue>> {
  const filters = plan.filters.map((filter): [string, YamlValue] => [
    `${filter.id}Filter`,
    {
      Type: 'AWS::Logs::MetricFilter',
      Properties: {
        FilterName: resourceName(plan, filter),
        LogGroupName: plan.logGroup,
        FilterPattern: filter.pattern,
        MetricTransformations: [
          {
            MetricNamespace: filter.metric.namespace,
            MetricName: filter.metric.name,
            MetricValue: '1',
            DefaultValue: 0,
          },
        ],
      },
    },
  ]);
  const alarms = plan.alarms.map((alarm): [string, YamlValue] => [
    `${alarm.id}Alarm`,
    isLogAlarm(alarm)
      ? { Type: 'AWS::CloudWatch::LogAlarm', Properties: logAlarmProperties(plan, alarm) }
      : { Type: 'AWS::CloudWatch::Alarm', Properties: alarmProperties(plan, alarm) },
  ]);
  return {
    AWSTemplateFormatVersion: '2010-09-09',
    Description: fitDescription(plan.title),
    Parameters: {
      AlarmTopic: {
        Type: 'String',
        Default: '',
        Description: l10n.t('The ARN of the SNS topic that hears of an alarm. Empty: none.'),
      },
      ...(plan.alarms.some(isLogAlarm) && {
        QueryRole: {
          Type: 'String',
          Description: l10n.t('The ARN of {0}.', describeQueryRole()),
        },
      }),
    },
    Conditions: { HasTopic: { 'Fn::Not': [{ 'Fn::Equals': [{ Ref: 'AlarmTopic' }, ''] }] } },
    Resources: Object.fromEntries([...filters, ...alarms]),
  };
}

function alarmProperties(plan: AlarmPlan, alarm: MetricAlarm): Readonly<Record<string, YamlValue>> {
  return {
    ...commonProperties(plan, alarm),
    ...watchedProperties(alarm),
    EvaluationPeriods: alarm.points,
  };
}

function logAlarmProperties(plan: AlarmPlan, alarm: LogAlarm): Readonly<Record<string, YamlValue>> {
  return {
    ...commonProperties(plan, alarm),
    ScheduledQueryConfiguration: {
      ...buildScheduledQuery(plan, alarm),
      ScheduledQueryRoleARN: { Ref: 'QueryRole' },
    },
    QueryResultsToEvaluate: alarm.points,
    QueryResultsToAlarm: alarm.points,
  };
}

function commonProperties(plan: AlarmPlan, alarm: Alarm): Readonly<Record<string, YamlValue>> {
  return {
    AlarmName: resourceName(plan, alarm),
    AlarmDescription: fitDescription(alarm.why),
    Threshold: alarm.threshold,
    ComparisonOperator: alarm.comparison,
    TreatMissingData: 'notBreaching',
    AlarmActions: {
      'Fn::If': ['HasTopic', [{ Ref: 'AlarmTopic' }], { Ref: 'AWS::NoValue' }],
    },
  };
}

function watchedProperties({
  watched,
  statistic,
}: MetricAlarm): Readonly<Record<string, YamlValue>> {
  if ('expression' in watched) return { Metrics: buildAlarmQueries({ ...watched, statistic }) };
  const { namespace, name } = watched.metric;
  const dimensions = dimensionList(watched.metric);
  return {
    Namespace: namespace,
    MetricName: name,
    ...(dimensions.length === 0 ? {} : { Dimensions: dimensions }),
    Statistic: statistic,
    Period: alarmPeriodSeconds,
  };
}

/**
 * A value as JSON, which YAML cannot misread once the characters that version 1.1 takes for line
 * breaks or refuses are escaped.
 */
function formatScalar(value: string | number | boolean): string {
  return JSON.stringify(value).replace(
    /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function toYaml(value: YamlValue, indent = ''): string {
  if (typeof value !== 'object') return `${formatScalar(value)}\n`;
  if (isList(value) && value.length === 0) return '[]\n';
  const entries: [string, YamlValue][] = isList(value)
    ? value.map((item) => ['-', item])
    : Object.entries(value).map(([key, item]) => [`${key}:`, item]);
  return entries
    .map(([head, item]) => {
      const text = toYaml(item, `${indent}  `);
      const isScalar = typeof item !== 'object' || (isList(item) && item.length === 0);
      // A mapping starts on the same line as its dash.
      if (head === '-' && !isScalar) return `${indent}- ${text.trimStart()}`;
      return isScalar ? `${indent}${head} ${text}` : `${indent}${head}\n${text}`;
    })
    .join('');
}

function isList(value: YamlValue): value is readonly YamlValue[] {
  return Array.isArray(value);
}
