import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../../log/collections/maps';
import type { AwsConnection, EndpointOverride } from '../../model/connection';
import { isEndpoint } from '../../connections/connectionCheck';
import { HumanError } from '../../humanError';
import { type Environment, readProfileSettings, nonEmpty } from '../credentials/profiles';
import {
  type AwsServicePrefix,
  serviceIds,
  serviceTitles,
  type SignInService,
} from './awsServices';

/** A connection with one service's endpoint, which may come from the environment or the profile. */
export interface ServiceConnection extends AwsConnection {
  /** Names the setting that the endpoint came from, if not the connection itself. */
  readonly endpointSetBy?: string;
}

/** A custom endpoint overrides these, as in the AWS CLI. The SDK refuses to combine them. */
export const noEndpointVariants = { useFipsEndpoint: false, useDualstackEndpoint: false };

/**
 * Resolves a service's endpoint as the AWS CLI does: connection, environment, then profile, with
 * service-specific settings before global ones. The SDK cannot do this for us, as it reads the
 * environment's profile even if the client uses another. Source: AWS SDKs and Tools Reference
 * Guide, "Service-specific endpoints".
 * @throws HumanError if the configured value is not a valid URL
 */
export async function resolveEndpoint(
  given: AwsConnection,
  service: AwsServicePrefix | SignInService,
  environment: Environment = process.env,
): Promise<ServiceConnection> {
  const { endpoint, ...connection } = given;
  if (endpoint !== undefined && (service === 'logs' || !isLogsEndpoint(endpoint))) return given;
  const settings = await readProfileSettings(given.profile, environment);
  const ignored =
    nonEmpty(environment.AWS_IGNORE_CONFIGURED_ENDPOINT_URLS) ??
    settings.own.ignore_configured_endpoint_urls;
  if (ignored?.toLowerCase() === 'true') return connection;

  const ids: Environment = serviceIds;
  const id = ids[service]?.replaceAll(' ', '_') ?? service;
  for (const name of [`AWS_ENDPOINT_URL_${id.toUpperCase()}`, 'AWS_ENDPOINT_URL']) {
    const url = nonEmpty(environment[name]);
    if (url !== undefined) return withEndpoint(connection, url, name);
  }
  const { services, endpoint_url: ofProfile } = settings.own;
  if (services !== undefined) {
    const section = settings.services.get(services)?.values;
    if (section === undefined) {
      throw new HumanError(
        l10n.t(
          'Profile "{0}" names the services section "{1}", which the AWS configuration file does not have. Add [services {1}], or remove the name from the profile.',
          settings.name,
          services,
        ),
        'retry',
        { summary: { cause: l10n.t('Invalid AWS configuration') } },
      );
    }
    const url = section[`${id.toLowerCase()}.endpoint_url`];
    const setBy = l10n.t('endpoint_url of services section "{0}"', services);
    if (url !== undefined) return withEndpoint(connection, url, setBy);
  }
  if (ofProfile === undefined) return connection;
  const setBy = l10n.t('endpoint_url of profile "{0}"', settings.name);
  return withEndpoint(connection, ofProfile, setBy);
}

/**
 * Whether an endpoint serves only CloudWatch Logs, like
 * `vpce-1.logs.eu-central-1.vpce.amazonaws.com`. Any other endpoint, such as a local emulator, is
 * used for all services.
 */
export function isLogsEndpoint(endpoint: string): boolean {
  return URL.canParse(endpoint) && /(^|\.)logs(-fips)?\./.test(new URL(endpoint).hostname);
}

/** A Logs VPC endpoint does not serve Live Tail. That has its own endpoint, reached through the public host name. */
export function resolveLiveTailConnection(connection: ServiceConnection): ServiceConnection {
  const { endpoint, ...atAws } = connection;
  return endpoint !== undefined && isLogsEndpoint(endpoint) ? atAws : connection;
}

function withEndpoint(
  connection: AwsConnection,
  endpoint: string,
  endpointSetBy: string,
): ServiceConnection {
  if (isEndpoint(endpoint)) return { ...connection, endpoint, endpointSetBy };
  throw new HumanError(
    l10n.t(
      'The value of {0} must be an http:// or https:// URL without a user name. Correct or remove it.',
      endpointSetBy,
    ),
    'retry',
    { summary: { cause: l10n.t('Invalid endpoint') } },
  );
}

/** Lists the endpoints set by the environment or the profile, each with its services. */
export async function listEndpointOverrides(
  connection: AwsConnection,
  environment: Environment = process.env,
): Promise<readonly EndpointOverride[]> {
  const found = new Map<string, EndpointOverride & { readonly services: string[] }>();
  for (const [service, title] of serviceTitles) {
    try {
      const { endpoint, endpointSetBy } = await resolveEndpoint(connection, service, environment);
      if (endpoint === undefined || endpointSetBy === undefined) continue;
      const key = JSON.stringify([endpoint, endpointSetBy]);
      const one = getOrAdd(found, key, () => ({
        url: endpoint,
        setBy: endpointSetBy,
        services: [],
      }));
      one.services.push(title);
    } catch (error) {
      // An invalid endpoint is reported when the service is called.
      if (!(error instanceof HumanError)) throw error;
    }
  }
  return [...found.values()];
}
