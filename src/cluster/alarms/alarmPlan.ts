import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';

/**
 * Alarms and metric filters for the user to deploy. The extension never creates them. Names and
 * limits: Amazon CloudWatch API Reference, PutMetricAlarm, PutLogAlarm and PutMetricFilter.
 */

/** Counts the log events of a log group that match a pattern. */
export interface MetricFilter {
  /** Alphanumeric and unique within the plan: `UsersCreated`. */
  readonly id: string;
  /** In filter pattern syntax: `CN_CREATE_USER`. */
  readonly pattern: string;
  readonly metric: NamespacedMetric;
}

export interface NamespacedMetric {
  readonly namespace: string;
  readonly name: string;
}

/** An alarm only gets data if its dimensions exactly match the published ones. */
export interface WatchedMetric extends NamespacedMetric {
  readonly dimensions: Readonly<Record<string, string>>;
}

/** A single metric, or an expression over several. */
export type WatchedValue =
  | { readonly metric: WatchedMetric }
  | {
      /** At most ten. The expression names them m1, m2 and so on. */
      readonly metrics: readonly WatchedMetric[];
      /** In CloudWatch's metric math: `m1 + m2`. */
      readonly expression: string;
    };

interface AlarmCondition {
  /** Alphanumeric and unique within the plan: `UsersCreated`. */
  readonly id: string;
  readonly comparison: 'GreaterThanOrEqualToThreshold' | 'LessThanOrEqualToThreshold';
  readonly threshold: number;
  /** How many consecutive data points must breach the threshold. */
  readonly points: number;
  /** One sentence on why the alarm matters. */
  readonly why: string;
}

export interface MetricAlarm extends AlarmCondition {
  readonly watched: WatchedValue;
  readonly statistic: 'Maximum' | 'Minimum' | 'Sum';
}

/** An alarm on a query, created with PutLogAlarm. */
export interface LogAlarm extends AlarmCondition {
  /** A Logs Insights query on the plan's log group. The alarm counts its rows. */
  readonly watched: { readonly query: string };
}

export type Alarm = MetricAlarm | LogAlarm;

export function metricAlarmsOf({ alarms }: AlarmPlan): readonly MetricAlarm[] {
  return alarms.flatMap((alarm) => (isLogAlarm(alarm) ? [] : [alarm]));
}

export function isLogAlarm(alarm: Alarm): alarm is LogAlarm {
  return 'query' in alarm.watched;
}

/** Where to create the alarms, if known. Anywhere else they would deploy but never get data. */
export interface AlarmTarget {
  readonly region: string | undefined;
  readonly account: string | undefined;
  /** The AWS profile for that account. */
  readonly profile: string | undefined;
}

export interface AlarmPlan {
  readonly title: string;
  /** Caveats for the top of the document. */
  readonly notes: readonly string[];
  readonly logGroup: string;
  /** Prefix for alarm names, which must be unique per account and region. */
  readonly prefix: string;
  readonly target: AlarmTarget;
  readonly filters: readonly MetricFilter[];
  readonly alarms: readonly Alarm[];
}

export const alarmPeriodSeconds = 300;

/** CloudWatch's limit on metrics in an alarm's expression. */
export const maxAlarmMetrics = 10;

export function resourceName({ prefix }: AlarmPlan, { id }: Alarm | MetricFilter): string {
  return `${prefix}-${id}`;
}

/** A document's header: title, account and region, and notes. */
export function formatAlarmHeader({ title, target, notes }: AlarmPlan): readonly string[] {
  const { region, account } = target;
  const where =
    region === undefined || account === undefined
      ? (region ?? account)
      : l10n.t('account {0}, {1}', account, region);
  return [
    title,
    where === undefined
      ? l10n.t('For the account and region of the cluster: elsewhere these alarms never have data.')
      : l10n.t('For {0}: elsewhere these alarms never have data, and never go off.', where),
    ...notes,
  ];
}

/** The AWS CLI options for the region and profile. */
export function targetOptions({ region, profile }: AlarmTarget): readonly string[] {
  return [
    ...(region === undefined ? [] : ['--region', region]),
    ...(profile === undefined ? [] : ['--profile', profile]),
  ];
}

/** In bytes. Sources: PutMetricAlarm (characters), CloudFormation quotas (bytes). */
const maxDescriptionBytes = 1024;

/** Truncates a description to the limit, at a character boundary. */
export function fitDescription(sentence: string): string {
  // CloudFormation resolves `{{resolve:…}}` wherever it stands, and has no escape for it.
  const text = sentence.replace(/\{(?=\{\s*resolve)/gi, '{ ');
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(maxDescriptionBytes));
  return text.slice(0, read);
}

/**
 * Source: Amazon CloudWatch User Guide, "Alarming on logs". As in the AWS CDK's log alarm (aws/aws-cdk, pull request
 * 38724), only `StartQuery` is limited to the log group.
 */
export function describeQueryRole(): string {
  return l10n.t(
    'a role that trusts {0}, and allows {1} on the log group and {2} on all resources',
    'logs.amazonaws.com',
    'logs:StartQuery',
    'logs:StopQuery, logs:GetQueryResults and logs:DescribeLogGroups',
  );
}

/** ScheduledQueryConfiguration for the AWS CLI and CloudFormation, without the role. */
export function buildScheduledQuery({ logGroup }: AlarmPlan, { watched }: LogAlarm) {
  return {
    QueryString: watched.query,
    LogGroupIdentifiers: [logGroup],
    AggregationExpression: 'count(*)',
    ScheduleConfiguration: {
      ScheduleExpression: `rate(${alarmPeriodSeconds / 60} minutes)`,
      // Events arrive late, so query each period only after the next has ended.
      StartTimeOffset: 2 * alarmPeriodSeconds,
      EndTimeOffset: alarmPeriodSeconds,
    },
  };
}

/** Lists dimensions in the form of the API, the AWS CLI and CloudFormation. */
export function dimensionList({
  dimensions,
}: WatchedMetric): readonly { readonly Name: string; readonly Value: string }[] {
  return Object.entries(dimensions).map(([Name, Value]) => ({ Name, Value }));
}

/** The queries of an expression as the API, the AWS CLI and CloudFormation take them. */
export function buildAlarmQueries({
  metrics,
  expression,
  statistic,
}: Extract<WatchedValue, { readonly expression: string }> & Pick<MetricAlarm, 'statistic'>) {
  return [
    ...metrics.map((metric, index) => ({
      Id: `m${index + 1}`,
      MetricStat: {
        Metric: {
          Namespace: metric.namespace,
          MetricName: metric.name,
          Dimensions: dimensionList(metric),
        },
        Period: alarmPeriodSeconds,
        Stat: statistic,
      },
      ReturnData: false,
    })),
    { Id: 'watched', Expression: expression, ReturnData: true },
  ];
}

/** A comment in YAML, HCL or shell. */
export function formatComment(line: string): string {
  return `# ${printable(line, 1024)}\n`;
}
