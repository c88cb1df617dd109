import { bindSdkCommand, type ClientOptions, buildClientSettings } from '../calls/clientSettings';
import { observeRequests } from '../calls/requestObservers';
import type { ServiceConnection } from '../calls/serviceConnection';

/** The CloudWatch operations for cluster health. All are read-only. */
export type MetricsApi = Awaited<ReturnType<typeof openMetricsApi>>;

/** Loads the AWS SDK on first use. */
export async function openMetricsApi(connection: ServiceConnection, options?: ClientOptions) {
  const {
    CloudWatchClient,
    DescribeAlarmHistoryCommand,
    DescribeAlarmsCommand,
    GetMetricDataCommand,
    ListMetricsCommand,
  } = await import(/* webpackChunkName: "aws-metrics" */ '@aws-sdk/client-cloudwatch');
  const { TolerantJson1_0 } = await import(
    /* webpackChunkName: "aws-metrics" */ '../calls/tolerantJson.js'
  );
  const client = new CloudWatchClient({
    ...(await buildClientSettings(connection, options)),
    protocol: TolerantJson1_0,
  });
  observeRequests(client.middlewareStack, connection.region, options?.requestLog);
  return {
    ListMetrics: bindSdkCommand(client, ListMetricsCommand),
    GetMetricData: bindSdkCommand(client, GetMetricDataCommand),
    DescribeAlarms: bindSdkCommand(client, DescribeAlarmsCommand),
    DescribeAlarmHistory: bindSdkCommand(client, DescribeAlarmHistoryCommand),
  };
}
