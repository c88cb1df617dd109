import * as l10n from '@vscode/l10n';
import { shellQuote } from '../../log/text/printable';
import {
  formatComment,
  fitDescription,
  describeQueryRole,
  dimensionList,
  formatAlarmHeader,
  isLogAlarm,
  buildAlarmQueries,
  alarmPeriodSeconds,
  targetOptions,
  resourceName,
  buildScheduledQuery,
  type Alarm,
  type AlarmPlan,
  type LogAlarm,
  type MetricAlarm,
} from './alarmPlan';

/** A plan as a shell script of AWS CLI commands. */
export function writeAwsCliScript(plan: AlarmPlan): string {
  const where = targetOptions(plan.target);
  const comments = [
    ...formatAlarmHeader(plan),
    l10n.t('To hear of an alarm: ALARM_TOPIC=ARN-OF-AN-SNS-TOPIC bash THIS-FILE'),
  ].map(formatComment);
  const filters = plan.filters.map((filter) =>
    formatCommand('aws logs put-metric-filter', [
      ['--log-group-name', plan.logGroup],
      ['--filter-name', resourceName(plan, filter)],
      patternOption(filter.pattern),
      [
        '--metric-transformations',
        JSON.stringify([
          {
            metricNamespace: filter.metric.namespace,
            metricName: filter.metric.name,
            metricValue: '1',
            defaultValue: 0,
          },
        ]),
      ],
      where,
    ]),
  );
  const alarms = plan.alarms.map((alarm) => formatAlarm(plan, alarm));
  const role = plan.alarms.some(isLogAlarm) ? formatRoleCheck() : '';
  const head = `#!/usr/bin/env bash\n${comments.join('')}set -euo pipefail
${role}actions=()
if [ -n "\${ALARM_TOPIC:-}" ]; then actions=(--alarm-actions "$ALARM_TOPIC"); fi`;
  return [head, ...filters, ...alarms].map((part) => `${part}\n`).join('\n');
}

const actionArgs = ' \\\n  ${actions[@]+"${actions[@]}"}';

function formatRoleCheck(): string {
  return `: "\${QUERY_ROLE:?Set QUERY_ROLE to the ARN of ${describeQueryRole()}}"\n`;
}

function formatAlarm(plan: AlarmPlan, alarm: Alarm): string {
  const points = String(alarm.points);
  const options = isLogAlarm(alarm)
    ? [
        ['--query-results-to-evaluate', points],
        ['--query-results-to-alarm', points],
      ]
    : [...watchedOptions(alarm), ['--evaluation-periods', points]];
  const text = formatCommand(`aws cloudwatch put-${isLogAlarm(alarm) ? 'log' : 'metric'}-alarm`, [
    ['--alarm-name', resourceName(plan, alarm)],
    ['--alarm-description', fitDescription(alarm.why)],
    ...options,
    ['--threshold', String(alarm.threshold), '--comparison-operator', alarm.comparison],
    ['--treat-missing-data', 'notBreaching'],
    targetOptions(plan.target),
  ]);
  const query = isLogAlarm(alarm) ? formatQueryOption(plan, alarm) : '';
  return `${formatComment(alarm.why)}${text}${query}${actionArgs}`;
}

function formatQueryOption(plan: AlarmPlan, alarm: LogAlarm): string {
  // The role comes last, so it can be spliced in by position whatever the search contains.
  const query = JSON.stringify({ ...buildScheduledQuery(plan, alarm), ScheduledQueryRoleARN: '' });
  const configuration = `${shellQuote(query.slice(0, -2))}"$QUERY_ROLE"${shellQuote(query.slice(-2))}`;
  return ` \\\n  --scheduled-query-configuration ${configuration}`;
}

function watchedOptions({ watched, statistic }: MetricAlarm): readonly (readonly string[])[] {
  if ('expression' in watched) {
    return [['--metrics', JSON.stringify(buildAlarmQueries({ ...watched, statistic }))]];
  }
  const { namespace, name } = watched.metric;
  const dimensions = dimensionList(watched.metric);
  return [
    ['--namespace', namespace],
    ['--metric-name', name],
    ...(dimensions.length === 0 ? [] : [['--dimensions', JSON.stringify(dimensions)]]),
    ['--statistic', statistic, '--period', String(alarmPeriodSeconds)],
  ];
}

/** A pattern with a leading dash is parsed as an option unless joined with `=`. */
function patternOption(pattern: string): readonly string[] {
  const name = '--filter-pattern';
  return pattern.startsWith('-') ? [`${name}=${pattern}`] : [name, pattern];
}

/** Formats a command with one option per line. */
function formatCommand(name: string, options: readonly (readonly string[])[]): string {
  const lines = options
    .filter((args) => args.length > 0)
    .map((args) => args.map(shellQuote).join(' '));
  return [name, ...lines].join(' \\\n  ');
}
