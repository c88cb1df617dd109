import type { GetMetricDataOutput, MetricDataResult } from '@aws-sdk/client-cloudwatch';
import * as l10n from '@vscode/l10n';
import { metrics } from '../../../log/reference/metrics';
import { printable } from '../../../log/text/printable';
import type { ClusterMetrics, MetricSeries } from '../../model/healthSource';
import { buildMetricDataQueries, type MetricId } from './metricQueries';

/** The data received so far for one metric. */
interface Points {
  readonly values: Map<number, number>;
  /** From the last page that included the metric, if any. */
  status: MetricDataResult['StatusCode'];
  /** Messages that came with the status. */
  messages: readonly string[];
}

/**
 * Collects GetMetricData pages into one series per metric and tracks what is missing. A metric
 * without points has no series. Source for status codes: CloudWatch API Reference,
 * MetricDataResult.
 */
export class MetricPoints {
  private readonly points: readonly Points[];
  private readonly messages = new Set<string>();

  /**
   * @param ids must fit in one request
   * @param account the owning account, if not the caller's
   */
  constructor(
    private readonly ids: readonly MetricId[],
    private readonly periodMs: number,
    private readonly account?: string,
  ) {
    this.points = ids.map(() => ({ values: new Map(), status: undefined, messages: [] }));
  }

  /** Returns queries for the incomplete metrics that are worth requesting. */
  queries(): ReturnType<typeof buildMetricDataQueries> {
    return buildMetricDataQueries(this.ids, this.periodMs, this.account).filter((_, index) => {
      const status = this.points[index]?.status;
      return status !== 'Complete' && status !== 'Forbidden';
    });
  }

  add({
    MetricDataResults = [],
    Messages = [],
  }: Pick<GetMetricDataOutput, 'MetricDataResults' | 'Messages'>): void {
    for (const message of texts(Messages)) this.messages.add(message);
    for (const result of MetricDataResults) {
      const { Id = '', Timestamps = [], Values = [] } = result;
      const own = this.points[Number(Id.slice(1))];
      if (own === undefined) continue;
      own.status = result.StatusCode ?? 'Complete';
      own.messages = own.status === 'Complete' ? [] : texts(result.Messages);
      for (const [index, time] of Timestamps.entries()) {
        const value = Values[index];
        if (value !== undefined) own.values.set(time.getTime(), value);
      }
    }
  }

  series(): readonly MetricSeries[] {
    return this.ids.flatMap(({ metric, hsm }, index): MetricSeries | [] => {
      const values = this.points[index]?.values ?? new Map<number, number>();
      if (values.size === 0) return [];
      const points = [...values].sort(([one], [other]) => one - other);
      return {
        metric,
        hsm,
        timesMs: points.map(([time]) => time),
        values: points.map(([, value]) => value),
      };
    });
  }

  /** Returns the incomplete metrics and messages that explain why. */
  unread(): Pick<ClusterMetrics, 'unread' | 'notes'> {
    const having = (wanted: (status: Points['status']) => boolean): readonly MetricId[] =>
      this.ids.filter((_, index) => wanted(this.points[index]?.status));
    const forbidden = having((status) => status === 'Forbidden');
    const partial = having((status) => status !== 'Complete' && status !== 'Forbidden');
    const messages = new Set([...this.messages, ...this.points.flatMap((one) => one.messages)]);
    return {
      unread: [...forbidden, ...partial].map(({ metric, hsm }) => ({ metric, hsm })),
      notes: unreadNotes(forbidden, partial, [...messages]),
    };
  }
}

function texts(messages: GetMetricDataOutput['Messages'] = []): readonly string[] {
  return messages.flatMap(({ Code, Value }) => Value ?? Code ?? []);
}

/** Further metrics are only counted. */
const maxNamed = 3;

/**
 * Explains which metrics CloudWatch did not return.
 * @param messages the service's own messages
 */
function unreadNotes(
  forbidden: readonly MetricId[],
  partial: readonly MetricId[],
  messages: readonly string[],
): readonly string[] {
  const notes: string[] = [];
  if (forbidden.length > 0) {
    notes.push(
      l10n.t(
        'The credentials in use do not allow cloudwatch:GetMetricData for {0}. Ask for that permission.',
        formatMetricNames(forbidden),
      ),
    );
  }
  if (partial.length > 0) {
    notes.push(
      l10n.t(
        'CloudWatch returned incomplete data for {0}, even after a retry. Refresh in a minute.',
        formatMetricNames(partial),
      ),
    );
  }
  for (const message of messages) {
    notes.push(l10n.t('Message from CloudWatch metrics: {0}', printable(message)));
  }
  return notes;
}

/** `Temperature (hsm-a), Connections (hsm-b) and 7 more`. */
function formatMetricNames(ids: readonly MetricId[]): string {
  const names = ids.slice(0, maxNamed).map(({ metric, hsm }) => {
    const title = l10n.t(metrics[metric].title);
    return hsm === undefined ? title : `${title} (${printable(hsm)})`;
  });
  const more = ids.length - names.length;
  return more > 0 ? l10n.t('{0} and {1} more', names.join(', '), more) : names.join(', ');
}
