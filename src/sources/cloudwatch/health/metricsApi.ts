import type {
  DescribeAlarmHistoryInput,
  DescribeAlarmHistoryOutput,
  DescribeAlarmsInput,
  DescribeAlarmsOutput,
  GetMetricDataInput,
  GetMetricDataOutput,
  ListMetricsInput,
  ListMetricsOutput,
} from '@aws-sdk/client-cloudwatch';
import type { AwsConnection } from '../../connections/connection';
import { callOptions, type ClientOptions, clientSettings } from '../calls/clientSettings';
import { type ServiceApi, serviceConnection } from '../calls/serviceConnection';

/** The CloudWatch operations for cluster health. All are read-only. */
export interface MetricsApi extends ServiceApi {
  listMetrics(request: ListMetricsInput, signal?: AbortSignal): Promise<ListMetricsOutput>;
  getMetricData(request: GetMetricDataInput, signal?: AbortSignal): Promise<GetMetricDataOutput>;
  describeAlarms(request: DescribeAlarmsInput, signal?: AbortSignal): Promise<DescribeAlarmsOutput>;
  describeAlarmHistory(
    request: DescribeAlarmHistoryInput,
    signal?: AbortSignal,
  ): Promise<DescribeAlarmHistoryOutput>;
}

/** Loads the AWS SDK on first use. */
export async function openMetricsApi(
  given: AwsConnection,
  options?: ClientOptions,
): Promise<MetricsApi> {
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
  const connection = await serviceConnection(given, 'cloudwatch');
  const client = new CloudWatchClient({
    ...(await clientSettings(connection, options)),
    protocol: TolerantJson1_0,
  });
  return {
    connection,
    listMetrics: (request, signal) =>
      client.send(new ListMetricsCommand(request), callOptions(signal)),
    getMetricData: (request, signal) =>
      client.send(new GetMetricDataCommand(request), callOptions(signal)),
    describeAlarms: (request, signal) =>
      client.send(new DescribeAlarmsCommand(request), callOptions(signal)),
    describeAlarmHistory: (request, signal) =>
      client.send(new DescribeAlarmHistoryCommand(request), callOptions(signal)),
  };
}
