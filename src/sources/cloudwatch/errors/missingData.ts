import * as l10n from '@vscode/l10n';
import type { AwsOperation } from '../calls/awsServices';
import { endpointRemedy, endpointWords, serviceName } from './addressAdvice';
import type { AwsCall } from './awsCall';
import type { AwsError } from './awsErrorKind';
import type { Advice } from './credentialsAdvice';

/** The service reported an internal error. */
export function serviceFailure(call: AwsCall): Advice {
  const sentence = l10n.t(
    '{0} reported an internal error. Try again in a minute. Not available: {1}.',
    serviceName(call),
    dataOf(call.operation),
  );
  const dashboard = l10n.t('The AWS Health Dashboard shows whether a region is affected.');
  const isAws = call.connection.endpoint === undefined;
  return { message: isAws ? `${sentence} ${dashboard}` : sentence, remedy: 'retry' };
}

/** The endpoint, typically an emulator, does not implement the operation. */
export function unknownCall(call: AwsCall): Advice {
  return {
    message: l10n.t(
      '{0} does not support {1}. Not available: {2}. To use another endpoint, change {3}.',
      serviceName(call),
      call.operation,
      dataOf(call.operation),
      endpointWords(call.connection),
    ),
    remedy: endpointRemedy(call.connection),
  };
}

/** A proxy or gateway could not reach the service. */
export function gatewayFailure(call: AwsCall, { status }: AwsError): Advice {
  return {
    message: l10n.t(
      'A proxy or gateway could not reach {0} (HTTP status {1}). Try again in a minute. If it still fails, check the proxy and its access to that address.',
      serviceName(call),
      status ?? '',
    ),
    remedy: 'retry',
  };
}

/** Describes what an operation provides. */
function dataOf(operation: AwsOperation): string {
  switch (operation) {
    case 'DescribeLogGroups':
      return l10n.t('the list of log groups');
    case 'DescribeLogStreams':
      return l10n.t('the list of log streams');
    case 'GetLogEvents':
    case 'GetLogRecord':
      return l10n.t('events');
    case 'StartLiveTail':
      return l10n.t('the live tail');
    case 'FilterLogEvents':
      return l10n.t('search results');
    case 'StartQuery':
    case 'GetQueryResults':
    case 'StopQuery':
      return l10n.t('the result of the query');
    case 'GetMetricData':
    case 'ListMetrics':
      return l10n.t('metrics');
    case 'DescribeAlarms':
      return l10n.t('alarms');
    case 'DescribeAlarmHistory':
      return l10n.t('the history of alarms');
    case 'LookupEvents':
      return l10n.t('CloudTrail events');
    case 'DescribeClusters':
      return l10n.t('the state of clusters and their HSMs');
    case 'GetRole':
      return l10n.t('the service-linked role');
  }
}
