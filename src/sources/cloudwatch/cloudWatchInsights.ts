import type { QueryStatus, ResultField } from '@aws-sdk/client-cloudwatch-logs';
import * as l10n from '@vscode/l10n';
import { msToSeconds } from '../../log/time/units';
import { HumanError } from '../humanError';
import {
  type InsightsRecord,
  type InsightsSource,
  type QueryState,
  type ResultPage,
  type StoredLogs,
  maxQueryRows,
  type InsightsQuery,
} from '../model/insightsSource';
import type { InsightsRow } from '../model/insightsTable';
import type { LogLists } from './logLists';
import type { LogsApi } from './logsApi';
import { nextPageToken, type ServiceClient } from './calls/serviceClient';
import { ifGone, isQueryOver, explainQueryError } from './errors/queryErrors';

/** Logs Insights for one account and region. */
export class CloudWatchInsights implements InsightsSource {
  /** @param ahead returns the source's current `clockAhead` */
  constructor(
    private readonly client: ServiceClient<LogsApi>,
    private readonly lists: LogLists,
    private readonly ahead: () => number,
  ) {}

  get clockAhead(): number {
    return this.ahead();
  }

  async start(
    { logGroups, text, range, limit = maxQueryRows }: InsightsQuery,
    signal?: AbortSignal,
  ): Promise<string> {
    const request = {
      ...(await this.lists.queryParameter(logGroups, signal)),
      queryString: text,
      startTime: Math.floor(msToSeconds(range.from)),
      // The service includes only the first millisecond of this second.
      endTime: Math.ceil(msToSeconds(range.to)),
      limit,
    };
    const what = { operation: 'StartQuery', logGroup: logGroups.join(', ') } as const;
    try {
      const { queryId = '' } = await this.client.call(what, request, signal);
      return queryId;
    } catch (error) {
      throw explainQueryError(error, text);
    }
  }

  async results(id: string, from?: string, signal?: AbortSignal): Promise<ResultPage> {
    const request = { queryId: id, ...(from !== undefined && { nextToken: from }) };
    const answer = await this.client
      .call({ operation: 'GetQueryResults' }, request, signal)
      .catch(ifGone(l10n.t('CloudWatch Logs no longer knows the query. Run it again.')));
    const { recordsMatched = 0, recordsScanned = 0, bytesScanned } = answer.statistics ?? {};
    return {
      state: states.get(answer.status) ?? 'unknown',
      rows: (answer.results ?? []).map(rowOf),
      statistics:
        bytesScanned === undefined ? undefined : { recordsMatched, recordsScanned, bytesScanned },
      next: nextPageToken(answer.nextToken, from),
    };
  }

  async stop(id: string): Promise<void> {
    try {
      const { success } = await this.client.call({ operation: 'StopQuery' }, { queryId: id });
      if (success !== false) return;
    } catch (error) {
      if (isQueryOver(error)) return;
      throw error;
    }
    throw new HumanError(l10n.t('CloudWatch Logs gave no reason.'), 'retry', { nature: 'passing' });
  }

  async stored(logGroup: string, signal?: AbortSignal): Promise<StoredLogs | undefined> {
    const group = await this.lists.findGroup(logGroup, signal);
    if (group === undefined) return undefined;
    const { storedBytes, retentionInDays } = group;
    return {
      ...(storedBytes !== undefined && { storedBytes }),
      ...(retentionInDays !== undefined && { retentionDays: retentionInDays }),
    };
  }

  async record(pointer: string, signal?: AbortSignal): Promise<InsightsRecord> {
    const gone = l10n.t(
      'The event is no longer there: it has expired or was deleted. Run the query again.',
    );
    const { logRecord = {} } = await this.client
      .call({ operation: 'GetLogRecord' }, { logRecordPointer: pointer }, signal)
      .catch(ifGone(gone));
    // `123456789012:/aws/cloudhsm/cluster-…`
    const [, account, logGroup] = /^(?:(\d+):)?(.+)$/.exec(logRecord['@log'] ?? '') ?? [];
    return {
      logGroup,
      ...(account !== undefined && { account }),
      stream: logRecord['@logStream'] ?? '',
      event: {
        timestamp: Number(logRecord['@timestamp'] ?? 0),
        message: logRecord['@message'] ?? '',
      },
    };
  }
}

const states: ReadonlyMap<string | undefined, QueryState> = new Map<QueryStatus, QueryState>([
  ['Scheduled', 'scheduled'],
  ['Running', 'running'],
  ['Complete', 'complete'],
  ['Failed', 'failed'],
  ['Cancelled', 'cancelled'],
  ['Timeout', 'timeout'],
]);

function rowOf(cells: readonly ResultField[]): InsightsRow {
  const fields: (readonly [string, string])[] = [];
  let pointer: string | undefined;
  for (const { field, value } of cells) {
    if (field === '@ptr') pointer = value;
    else if (field !== undefined && value !== undefined) fields.push([field, value]);
  }
  return { fields, pointer };
}
