import type { LookupEventsRequest } from '@aws-sdk/client-cloudtrail';
import { sendSdkCommand, type ClientOptions, buildClientSettings } from '../calls/clientSettings';
import { rejectEmptyResponses } from '../calls/emptyResponses';
import { observeRequests } from '../calls/requestObservers';
import type { ServiceConnection } from '../calls/serviceConnection';

/** The only CloudTrail operation we call. Read-only. */
export type TrailApi = Awaited<ReturnType<typeof openTrailApi>>;

/** A request, with what must happen between the SDK's own steps. */
interface Lookup extends LookupEventsRequest {
  /** Called before the SDK gets credentials. */
  readonly beforeSignIn: () => void;
  /** Runs each attempt, also those that the SDK repeats. The credentials are there by then. */
  readonly runAttempt: <Answer>(send: () => Promise<Answer>) => Promise<Answer>;
}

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
  return {
    LookupEvents: ({ beforeSignIn, runAttempt, ...request }: Lookup, signal?: AbortSignal) => {
      const command = new LookupEventsCommand(request);
      // Inside the SDK's retries, and outside the request log.
      const place = { step: 'finalizeRequest', priority: 'normal' } as const;
      command.middlewareStack.add((next) => (args) => runAttempt(() => next(args)), place);
      beforeSignIn();
      return sendSdkCommand(client, command, signal);
    },
  };
}
