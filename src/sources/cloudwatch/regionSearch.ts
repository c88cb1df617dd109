import { type Clock, systemClock } from '../clock';
import type { AwsConnection } from '../model/connection';
import { collectPages } from '../model/listPage';
import type { Cluster } from '../model/logGroup';
import { type ClientOptions, buildClientSettings } from './calls/clientSettings';
import { CloudWatchSource } from './cloudWatchSource';
import { awsCauseOf, classifyAwsError, type AwsErrorKind } from './errors/awsErrorKind';
import { explainAwsError } from './errors/awsErrors';
import { findProfileInUse } from './credentials/profiles';

/** The SDK's own attempts would wait four times as long for a region that a firewall blocks. */
const regionTimeoutMs = 20_000;

export interface RegionResult {
  readonly region: string;
  /** Only `checked` says anything about the region's clusters. */
  readonly outcome:
    | 'checked'
    | 'rejected'
    | 'denied'
    | 'noFips'
    | 'silent'
    | 'failed'
    | 'cancelled';
  readonly clusters: readonly Cluster[];
  readonly error?: unknown;
}

/** Lists the clusters of one region. Never rejects. */
export type SearchRegion = (region: string, signal: AbortSignal) => Promise<RegionResult>;

const outcomes: Partial<Record<AwsErrorKind, RegionResult['outcome']>> = {
  unknownKey: 'rejected', // the region is not enabled, or does not take the tokens of STS's global endpoint
  accessDenied: 'denied',
  noFipsHost: 'noFips',
  noAnswer: 'silent',
  noNetwork: 'silent',
  refused: 'silent',
  gatewayFailure: 'silent',
};

/**
 * Signs in once for all regions. Otherwise each would assume the role or renew the sign-in, and one
 * that rejects the keys would end the MFA session.
 * @throws HumanError if there are no credentials
 */
export async function openRegionSearch(
  connection: AwsConnection,
  options: ClientOptions,
  clock: Clock = systemClock,
): Promise<SearchRegion> {
  const credentials = await resolveCredentials(connection, options);
  return async (region, signal) => {
    const regional = { ...connection, region };
    const { proxy, requestLog } = options;
    const source = new CloudWatchSource(regional, { proxy, requestLog, credentials });
    const ending = new AbortController();
    const until = AbortSignal.any([signal, ending.signal]);
    try {
      const listing = collectPages(source.clusters(until));
      const clusters = await Promise.race([listing, clock.sleep(regionTimeoutMs, until)]);
      return { region, outcome: clusters ? 'checked' : 'silent', clusters: clusters ?? [] };
    } catch (error) {
      if (signal.aborted) return { region, outcome: 'cancelled', clusters: [] };
      const outcome = outcomes[classifyAwsError(awsCauseOf(error), regional)] ?? 'failed';
      return { region, outcome, clusters: [], error };
    } finally {
      ending.abort();
    }
  };
}

async function resolveCredentials(connection: AwsConnection, options: ClientOptions) {
  try {
    const { credentials } = await buildClientSettings(connection, options);
    const region = () => Promise.resolve(connection.region);
    const identity = await credentials({ callerClientConfig: { region } });
    return () => Promise.resolve(identity);
  } catch (error) {
    const call = { operation: 'DescribeLogGroups', connection } as const;
    throw explainAwsError(error, call, await findProfileInUse(connection.profile));
  }
}
