import * as l10n from '@vscode/l10n';
import { shellQuote } from '../../log/text/printable';
import {
  commentLine,
  description,
  dimensionList,
  headLines,
  isLogAlarm,
  metricQueries,
  periodSeconds,
  placeOptions,
  resourceName,
  scheduledQuery,
  type Alarm,
  type AlarmPlan,
  type LogAlarm,
  type MetricAlarm,
} from './alarmPlan';

/** A plan as a shell script of AWS CLI commands. */
export function awsCli(plan: AlarmPlan): string {
  const where = placeOptions(plan.place);
  const comments = [
    ...headLines(plan),
    l10n.t('To hear of an alarm: ALARM_TOPIC=ARN-OF-AN-SNS-TOPIC bash THIS-FILE'),
  ].map(commentLine);
  const filters = plan.filters.map((filter) =>
    command('aws logs put-metric-filter', [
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
  const role = plan.alarms.some(isLogAlarm) ? roleLine : '';
  const head = `#!/usr/bin/env bash\n${comments.join('')}set -euo pipefail
${role}actions=()
if [ -n "\${ALARM_TOPIC:-}" ]; then actions=(--alarm-actions "$ALARM_TOPIC"); fi`;
  return [head, ...filters, ...alarms].map((part) => `${part}\n`).join('\n');
}

const actionWords = ' \\\n  ${actions[@]+"${actions[@]}"}';

const roleLine =
  ': "${QUERY_ROLE:?Set QUERY_ROLE to the ARN of the role that CloudWatch runs the query with}"\n';

function formatAlarm(plan: AlarmPlan, alarm: Alarm): string {
  const points = String(alarm.points);
  const options = isLogAlarm(alarm)
    ? [
        ['--query-results-to-evaluate', points],
        ['--query-results-to-alarm', points],
      ]
    : [...watchedOptions(alarm), ['--evaluation-periods', points]];
  const text = command(`aws cloudwatch put-${isLogAlarm(alarm) ? 'log' : 'metric'}-alarm`, [
    ['--alarm-name', resourceName(plan, alarm)],
    ['--alarm-description', description(alarm.why)],
    ...options,
    ['--threshold', String(alarm.threshold), '--comparison-operator', alarm.comparison],
    ['--treat-missing-data', 'notBreaching'],
    placeOptions(plan.place),
  ]);
  const query = isLogAlarm(alarm) ? formatQueryOption(plan, alarm) : '';
  return `${commentLine(alarm.why)}${text}${query}${actionWords}`;
}

function formatQueryOption(plan: AlarmPlan, alarm: LogAlarm): string {
  // The role comes last, so it can be spliced in by position whatever the search contains.
  const query = JSON.stringify({ ...scheduledQuery(plan, alarm), ScheduledQueryRoleARN: '' });
  const configuration = `${shellQuote(query.slice(0, -2))}"$QUERY_ROLE"${shellQuote(query.slice(-2))}`;
  return ` \\\n  --scheduled-query-configuration ${configuration}`;
}

function watchedOptions({ watched, statistic }: MetricAlarm): readonly (readonly string[])[] {
  if ('expression' in watched) {
    return [['--metrics', JSON.stringify(metricQueries({ ...watched, statistic }))]];
  }
  const { namespace, name } = watched.metric;
  const dimensions = dimensionList(watched.metric);
  return [
    ['--namespace', namespace],
    ['--metric-name', name],
    ...(dimensions.length === 0 ? [] : [['--dimensions', JSON.stringify(dimensions)]]),
    ['--statistic', statistic, '--period', String(periodSeconds)],
  ];
}

/** A pattern with a leading dash is parsed as an option unless joined with `=`. */
function patternOption(pattern: string): readonly string[] {
  const name = '--filter-pattern';
  return pattern.startsWith('-') ? [`${name}=${pattern}`] : [name, pattern];
}

/** Formats a command with one option per line. */
function command(name: string, options: readonly (readonly string[])[]): string {
  const lines = options
    .filter((words) => words.length > 0)
    .map((words) => words.map(shellQuote).join(' '));
  return [name, ...lines].join(' \\\n  ');
}
