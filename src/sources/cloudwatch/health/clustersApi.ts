import type { Cluster } from '@aws-sdk/client-cloudhsm-v2';
import type { ClusterFacts } from '../../model/healthSource';
import { bindSdkCommand, type ClientOptions, buildClientSettings } from '../calls/clientSettings';
import { rejectEmptyResponses } from '../calls/emptyResponses';
import { observeRequests } from '../calls/requestObservers';
import type { ServiceConnection } from '../calls/serviceConnection';

/** The only CloudHSM operation we call. Read-only. */
export type ClustersApi = Awaited<ReturnType<typeof openClustersApi>>;

/** Loads the AWS SDK on first use. */
export async function openClustersApi(connection: ServiceConnection, options?: ClientOptions) {
  const { CloudHSMV2Client, DescribeClustersCommand } = await import(
    /* webpackChunkName: "aws-trail" */ '@aws-sdk/client-cloudhsm-v2'
  );
  const { TolerantJson1_1 } = await import(
    /* webpackChunkName: "aws-trail" */ '../calls/tolerantJson.js'
  );
  const usual = new CloudHSMV2Client().config.endpointProvider;
  const client = new CloudHSMV2Client({
    ...(await buildClientSettings(connection, options)),
    protocol: TolerantJson1_1,
    // In the commercial and GovCloud regions, FIPS has only a dual-stack host. Source: AWS General
    // Reference, "AWS CloudHSM endpoints and quotas".
    endpointProvider: (asked) =>
      asked.UseFIPS && usual(asked).url.hostname.endsWith('.amazonaws.com')
        ? usual({ ...asked, UseDualStack: true })
        : usual(asked),
  });
  observeRequests(client.middlewareStack, connection.region, options?.requestLog);
  rejectEmptyResponses(client.middlewareStack);
  return { DescribeClusters: bindSdkCommand(client, DescribeClustersCommand) };
}

/** Converts a cluster from the response, without its deleted HSMs. Returns nothing if it has no ID. */
export function clusterFacts(answer: Cluster): ClusterFacts | [] {
  const { ClusterId, Hsms = [], TagList = [] } = answer;
  if (ClusterId === undefined) return [];
  const nameTag = TagList.find(({ Key }) => Key === 'Name')?.Value?.trim();
  return {
    id: ClusterId,
    ...(nameTag && { nameTag }),
    state: answer.State,
    stateMessage: answer.StateMessage,
    hsmType: answer.HsmType,
    mode: answer.Mode,
    createdMs: answer.CreateTimestamp?.getTime(),
    networkType: answer.NetworkType,
    typeRollbackUntilMs: answer.HsmTypeRollbackExpiration?.getTime(),
    hsms: Hsms.flatMap(({ HsmId, State, StateMessage, AvailabilityZone, EniIp, EniIpV6 }) =>
      HsmId === undefined || State === 'DELETED'
        ? []
        : {
            id: HsmId,
            state: State,
            stateMessage: StateMessage,
            zone: AvailabilityZone,
            address: EniIp,
            addressV6: EniIpV6,
          },
    ),
  };
}
