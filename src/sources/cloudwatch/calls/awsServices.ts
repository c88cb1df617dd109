import * as l10n from '@vscode/l10n';

/** Every operation we call, its service and what it provides. All are read-only. */
const operations = {
  DescribeLogGroups: { service: 'logs', data: 'the list of log groups' },
  DescribeLogStreams: { service: 'logs', data: 'the list of log streams' },
  FilterLogEvents: { service: 'logs', data: 'search results' },
  GetLogEvents: { service: 'logs', data: 'events' },
  GetLogRecord: { service: 'logs', data: 'events' },
  GetQueryResults: { service: 'logs', data: 'the result of the query' },
  StartLiveTail: { service: 'logs', data: 'the Live Tail session' },
  StartQuery: { service: 'logs', data: 'the result of the query' },
  StopQuery: { service: 'logs', data: 'the result of the query' },
  GetMetricData: { service: 'cloudwatch', data: 'metrics' },
  ListMetrics: { service: 'cloudwatch', data: 'metrics' },
  DescribeAlarms: { service: 'cloudwatch', data: 'alarms' },
  DescribeAlarmHistory: { service: 'cloudwatch', data: 'the history of alarms' },
  LookupEvents: { service: 'cloudtrail', data: 'CloudTrail events' },
  DescribeClusters: { service: 'cloudhsm', data: 'the state of clusters and their HSMs' },
  GetRole: { service: 'iam', data: 'the service-linked role' },
} as const;

/** The operations with which the SDK signs in. */
const signInOperations = {
  AssumeRole: { service: 'sts', data: 'credentials' },
  AssumeRoleWithWebIdentity: { service: 'sts', data: 'credentials' },
  GetRoleCredentials: { service: 'sso', data: 'credentials' },
  CreateToken: { service: 'sso_oidc', data: 'credentials' },
  CreateOAuth2Token: { service: 'signin', data: 'credentials' },
} as const;

const allOperations = { ...operations, ...signInOperations };

export type AwsOperation = keyof typeof allOperations;
export type SignInOperation = keyof typeof signInOperations;

/** The sign-in services, as named in endpoint settings. */
export type SignInService = (typeof signInOperations)[SignInOperation]['service'];

/** The service prefix of an IAM action. */
export type AwsServicePrefix = (typeof operations)[keyof typeof operations]['service'];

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

const signInNames: Readonly<Record<SignInService, string>> = {
  sts: 'AWS STS',
  sso: 'IAM Identity Center',
  sso_oidc: 'IAM Identity Center',
  signin: 'AWS Sign-In',
};

export function isSignInOperation(name: string): name is SignInOperation {
  return Object.hasOwn(signInOperations, name);
}

export function servicePrefix(operation: AwsOperation): AwsServicePrefix | SignInService {
  return allOperations[operation].service;
}

export function serviceTitle(operation: AwsOperation): string {
  return { ...names, ...signInNames }[servicePrefix(operation)];
}

/** Returns the IAM action: `cloudhsm:DescribeClusters`. */
export function awsAction(operation: AwsOperation): string {
  return `${allOperations[operation].service}:${operation}`;
}

/** Describes what an operation provides. */
export function dataOf(operation: AwsOperation): string {
  return l10n.t(allOperations[operation].data);
}
