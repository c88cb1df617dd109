import { bindSdkCommand, type ClientOptions, buildClientSettings } from '../calls/clientSettings';
import { rejectEmptyResponses } from '../calls/emptyResponses';
import { observeRequests } from '../calls/requestObservers';
import type { ServiceConnection } from '../calls/serviceConnection';

/** The only IAM operation we call. Read-only. */
export type RolesApi = Awaited<ReturnType<typeof openRolesApi>>;

/** Loads the AWS SDK on first use. */
export async function openRolesApi(connection: ServiceConnection, options?: ClientOptions) {
  const { IAMClient, GetRoleCommand } = await import(
    /* webpackChunkName: "aws-trail" */ '@aws-sdk/client-iam'
  );
  const usual = new IAMClient().config.endpointProvider;
  const client = new IAMClient({
    ...(await buildClientSettings(connection, options)),
    // IAM has one signing region in each partition. With a custom endpoint, the SDK would sign for
    // the connection's region instead.
    endpointProvider: (asked) => ({
      ...usual({ Region: connection.region }),
      url: usual(asked).url,
    }),
  });
  observeRequests(client.middlewareStack, connection.region, options?.requestLog);
  rejectEmptyResponses(client.middlewareStack);
  return { GetRole: bindSdkCommand(client, GetRoleCommand) };
}
