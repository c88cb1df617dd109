/** Every operation we call, and its service. All are read-only. */
const operations = {
  DescribeLogGroups: 'logs',
  DescribeLogStreams: 'logs',
  FilterLogEvents: 'logs',
  GetLogEvents: 'logs',
  GetLogRecord: 'logs',
  GetQueryResults: 'logs',
  StartLiveTail: 'logs',
  StartQuery: 'logs',
  StopQuery: 'logs',
  GetMetricData: 'cloudwatch',
  ListMetrics: 'cloudwatch',
  DescribeAlarms: 'cloudwatch',
  DescribeAlarmHistory: 'cloudwatch',
  LookupEvents: 'cloudtrail',
  DescribeClusters: 'cloudhsm',
  GetRole: 'iam',
} as const;

export type AwsOperation = keyof typeof operations;

/** The service prefix of an IAM action. */
export type AwsServicePrefix = (typeof operations)[AwsOperation];

/**
 * Service names in environment variables and configuration files. Source: the service models'
 * `serviceId`.
 */
export const serviceIds: Readonly<Record<AwsServicePrefix, string>> = {
  logs: 'CloudWatch Logs',
  cloudwatch: 'CloudWatch',
  cloudtrail: 'CloudTrail',
  cloudhsm: 'CloudHSM V2',
  iam: 'IAM',
};

/** AWS product names, not translated. */
const names = { ...serviceIds, cloudhsm: 'AWS CloudHSM' };

export const serviceTitles = Object.entries(names) as readonly (readonly [
  AwsServicePrefix,
  string,
])[];

export function servicePrefix(operation: AwsOperation): AwsServicePrefix {
  return operations[operation];
}

export function serviceTitle(operation: AwsOperation): string {
  return names[operations[operation]];
}

/** Returns the IAM action: `cloudhsm:DescribeClusters`. */
export function awsAction(operation: AwsOperation): string {
  return `${operations[operation]}:${operation}`;
}
