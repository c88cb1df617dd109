import * as l10n from '@vscode/l10n';
import { settingWords } from '../../connections/settingWords';
import type { Remedy } from '../../humanError';
import { servicePrefix, serviceTitle } from '../calls/awsServices';
import type { ServiceConnection } from '../calls/serviceConnection';
import type { AwsCall } from './awsCall';
import type { AwsError } from './awsErrorKind';
import type { Advice } from './credentialsAdvice';

/** The service, endpoint or proxy refused the connection. */
export function refused(error: AwsError, connection: ServiceConnection, service: string): Advice {
  const address = error.address ?? service;
  // If the refusing port is not the endpoint's, it belongs to a proxy.
  if (connection.endpoint === undefined || !address.endsWith(`:${portOf(connection.endpoint)}`)) {
    return {
      message: l10n.t(
        'Cannot reach {0}: {1} refuses the connection. Check the proxy and the firewall, then try again.',
        service,
        address,
      ),
      remedy: 'retry',
    };
  }
  return {
    message: l10n.t(
      'Nothing answers at {0}. Start the server, or correct {1}.',
      address,
      endpointWords(connection),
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
export function noService({ operation, connection }: AwsCall): Advice {
  return {
    message: l10n.t(
      '{0} has no address in region {1}: the service may not be available there. Check {2}, then the network.',
      serviceTitle(operation),
      connection.region,
      settingWords(connection, 'region'),
    ),
    remedy: 'editConnection',
  };
}

/** Names the setting that the endpoint came from. */
export function endpointWords(connection: ServiceConnection): string {
  return connection.endpointSetBy ?? settingWords(connection, 'endpoint');
}

/** Offers to edit the connection, unless the endpoint is set elsewhere. */
export function endpointRemedy({ endpointSetBy }: ServiceConnection): Remedy {
  return endpointSetBy === undefined ? 'editConnection' : 'retry';
}

/** Names the service, or its custom endpoint, for a message. */
export function serviceName({ operation, connection: { endpoint, region } }: AwsCall): string {
  if (endpoint === undefined) return l10n.t('{0} in {1}', serviceTitle(operation), region);
  return URL.canParse(endpoint) ? new URL(endpoint).host : endpoint;
}
