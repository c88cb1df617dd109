import { bindSdkCommand, type ClientOptions, buildClientSettings } from '../calls/clientSettings';
import { rejectEmptyResponses } from '../calls/emptyResponses';
import { observeRequests } from '../calls/requestObservers';
import type { ServiceConnection } from '../calls/serviceConnection';

/** The only CloudTrail operation we call. Read-only. */
export type TrailApi = Awaited<ReturnType<typeof openTrailApi>>;

/** Loads the AWS SDK on first use. */
export async function openTrailApi(connection: ServiceConnection, options?: ClientOptions) {
  const { CloudTrailClient, LookupEventsCommand } = await import(
    /* webpackChunkName: "aws-trail" */ '@aws-sdk/client-cloudtrail'
  );
  const { TolerantJson1_1 } = await import(
    /* webpackChunkName: "aws-trail" */ '../calls/tolerantJson.js'
  );
  const client = new CloudTrailClient({
    ...(await buildClientSettings(connection, options)),
    protocol: TolerantJson1_1,
  });
  observeRequests(client.middlewareStack, connection.region, options?.requestLog);
  rejectEmptyResponses(client.middlewareStack);
  return { LookupEvents: bindSdkCommand(client, LookupEventsCommand) };
}
