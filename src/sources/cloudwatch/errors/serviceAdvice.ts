import * as l10n from '@vscode/l10n';
import { formatSetting } from '../../model/connection';
import type { Remedy } from '../../humanError';
import { isSignInOperation, servicePrefix, serviceTitle, dataOf } from '../calls/awsServices';
import type { ServiceConnection } from '../calls/serviceConnection';
import { type AwsError, type AwsCall, ssoFipsHost } from './awsErrorKind';
import type { ErrorAdvice } from './credentialsAdvice';

/** The service, endpoint or proxy refused the connection. */
export function explainRefusedConnection(
  error: AwsError,
  connection: ServiceConnection,
  service: string,
): ErrorAdvice {
  const address = error.address ?? service;
  // If the refusing port is not the endpoint's, it belongs to a proxy.
  if (connection.endpoint === undefined || !address.endsWith(`:${portOf(connection.endpoint)}`)) {
    return l10n.t(
      'Cannot reach {0}: {1} refuses the connection. Check the proxy and the firewall, then try again.',
      service,
      address,
    );
  }
  return {
    message: l10n.t(
      'Nothing answers at {0}. Start the server, or correct {1}.',
      address,
      endpointSettingName(connection),
    ),
    remedy: endpointRemedy(connection),
  };
}

function portOf(endpoint: string): string {
  if (!URL.canParse(endpoint)) return '';
  const { port, protocol } = new URL(endpoint);
  return port || (protocol === 'https:' ? '443' : '80');
}

/** Whether CloudHSM's regional host does not resolve, which may be permanent. */
export function isMissingAddress({ code }: AwsError, { operation, connection }: AwsCall): boolean {
  return (
    code === 'ENOTFOUND' &&
    connection.endpoint === undefined &&
    servicePrefix(operation) === 'cloudhsm'
  );
}

/** The service may not be available in the region. */
export function explainMissingService(
  { hostname = '' }: AwsError,
  { operation, connection }: AwsCall,
): ErrorAdvice {
  return {
    message: l10n.t(
      hostname.includes('-fips.')
        ? '{0} has no FIPS endpoint in region {1}, or the network is down. Check {2} and use_fips_endpoint, then the network.'
        : '{0} has no address in region {1}: the service may not be available there. Check {2}, then the network.',
      serviceTitle(operation),
      connection.region,
      formatSetting(connection, 'region'),
    ),
    remedy: 'changeRegion',
    summary: { cause: l10n.t('CloudHSM not reachable'), retryLabel: l10n.t('Try again') },
  };
}

export function explainMissingFipsHost({ hostname = '' }: AwsError, call: AwsCall): ErrorAdvice {
  return l10n.t(
    ssoFipsHost.test(hostname)
      ? 'The FIPS endpoint {0} does not exist: AWS lists none for signing in with {1}. Turn off use_fips_endpoint and AWS_USE_FIPS_ENDPOINT, or sign in another way.'
      : 'The FIPS endpoint {0} does not exist: {1} has them in few regions. Use one of those, or turn off use_fips_endpoint and AWS_USE_FIPS_ENDPOINT.',
    hostname,
    serviceTitle(call.operation),
  );
}

/** More names would not fit in a message. */
const maxSimilarGroups = 5;

export function explainMissingGroup({
  logGroup = '',
  connection,
  similarGroups = [],
  whyUnlogged,
}: AwsCall): ErrorAdvice {
  const fact = l10n.t('Log group {0} does not exist in region {1}.', logGroup, connection.region);
  if (similarGroups.length > 0) {
    const names = similarGroups.slice(0, maxSimilarGroups).join(', ');
    return `${fact} ${l10n.t('That name is part of {0}. Use the whole name.', names)}`;
  }
  if (whyUnlogged !== undefined) return whyUnlogged;
  const advice = l10n.t(
    'It may have been deleted, or belong to another account or region: check {0}.',
    connection.byOptions === true
      ? l10n.t('{0} and {1}', '--profile', '--region')
      : l10n.t('the connection'),
  );
  return `${fact} ${advice}`;
}

/** Names the setting that the endpoint came from. */
export function endpointSettingName(connection: ServiceConnection): string {
  return connection.endpointSetBy ?? formatSetting(connection, 'endpoint');
}

/** Offers to edit the connection, unless the endpoint is set elsewhere. */
export function endpointRemedy({ endpointSetBy }: ServiceConnection): Remedy {
  return endpointSetBy === undefined ? 'editConnection' : 'retry';
}

/** Names the service, or its custom endpoint, for a message. */
export function serviceName({ operation, connection, liveTailHost }: AwsCall): string {
  const { endpoint, region } = connection;
  if (endpoint === undefined && liveTailHost !== undefined)
    return l10n.t('Live Tail at {0}', liveTailHost);
  if (endpoint === undefined) return l10n.t('{0} in {1}', serviceTitle(operation), region);
  const host = URL.canParse(endpoint) ? new URL(endpoint).host : endpoint;
  return isSignInOperation(operation) ? l10n.t('{0} at {1}', serviceTitle(operation), host) : host;
}

/** The service reported an internal error. */
export function explainServiceFailure(call: AwsCall): ErrorAdvice {
  const sentence = l10n.t(
    '{0} reported an internal error. Try again in a minute to get {1}.',
    serviceName(call),
    dataOf(call.operation),
  );
  const dashboard = l10n.t('The AWS Health Dashboard shows whether a region is affected.');
  const isAws = call.connection.endpoint === undefined;
  return isAws ? `${sentence} ${dashboard}` : sentence;
}

/** The endpoint, typically an emulator, does not implement the operation. */
export function explainUnknownCall(call: AwsCall): ErrorAdvice {
  return {
    message: l10n.t(
      '{0} does not support {1}, which is needed for {2}. To use another endpoint, change {3}.',
      serviceName(call),
      call.operation,
      dataOf(call.operation),
      endpointSettingName(call.connection),
    ),
    remedy: endpointRemedy(call.connection),
  };
}
