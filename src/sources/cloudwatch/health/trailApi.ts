import type { LookupEventsRequest, LookupEventsResponse } from '@aws-sdk/client-cloudtrail';
import type { AwsConnection } from '../../connections/connection';
import {
  callOptions,
  type ClientOptions,
  clientSettings,
  rejectEmptyResponses,
} from '../calls/clientSettings';
import { type ServiceApi, serviceConnection } from '../calls/serviceConnection';

/** The only CloudTrail operation we call. Read-only. */
export interface TrailApi extends ServiceApi {
  lookupEvents(request: LookupEventsRequest, signal?: AbortSignal): Promise<LookupEventsResponse>;
}

/** Loads the AWS SDK on first use. */
export async function openTrailApi(
  given: AwsConnection,
  options?: ClientOptions,
): Promise<TrailApi> {
  const { CloudTrailClient, LookupEventsCommand } = await import(
    /* webpackChunkName: "aws-trail" */ '@aws-sdk/client-cloudtrail'
  );
  const { TolerantJson1_1 } = await import(
    /* webpackChunkName: "aws-trail" */ '../calls/tolerantJson.js'
  );
  const connection = await serviceConnection(given, 'cloudtrail');
  const client = new CloudTrailClient({
    ...(await clientSettings(connection, options)),
    protocol: TolerantJson1_1,
  });
  rejectEmptyResponses(client.middlewareStack);
  return {
    connection,
    lookupEvents: (request, signal) =>
      client.send(new LookupEventsCommand(request), callOptions(signal)),
  };
}
