import type { ClusterFacts } from '../../clusterHealth/healthSource';
import { borrowedOperation, type BorrowedService } from '../calls/borrowedClient';
import type { ClientOptions, Operation } from '../calls/clientSettings';
import type { ServiceConnection } from '../calls/serviceConnection';
import { list, timestamp, operation, structure, text, texts } from '../calls/structureSchema';

/** The HSM fields that we read from `DescribeClusters`. */
export interface HsmAnswer {
  readonly HsmId?: string;
  readonly State?: string;
  readonly StateMessage?: string;
  readonly AvailabilityZone?: string;
  readonly EniIp?: string;
  readonly EniIpV6?: string;
}

/** The cluster fields that we read from `DescribeClusters`. */
export interface ClusterAnswer {
  readonly ClusterId?: string;
  readonly State?: string;
  readonly StateMessage?: string;
  readonly HsmType?: string;
  readonly HsmTypeRollbackExpiration?: Date;
  readonly NetworkType?: string;
  readonly Mode?: string;
  readonly CreateTimestamp?: Date;
  readonly Hsms?: readonly HsmAnswer[];
}

export interface DescribeClustersAnswer {
  readonly Clusters?: readonly ClusterAnswer[];
  readonly NextToken?: string;
}

export interface DescribeClustersRequest {
  readonly Filters?: Readonly<Record<string, string[]>>;
  readonly NextToken?: string;
}

/** The only CloudHSM operation we call. Read-only. */
export interface ClustersApi {
  readonly DescribeClusters: Operation<DescribeClustersRequest, DescribeClustersAnswer>;
}

/* Schema from service model 2017-04-28. */
const namespace = 'com.amazonaws.cloudhsmv2';
const textsByName: unknown = [2, namespace, 'Filters', 0, text, texts];
const hsm = structure(namespace, 'Hsm', {
  HsmId: text,
  State: text,
  StateMessage: text,
  AvailabilityZone: text,
  EniIp: text,
  EniIpV6: text,
});
const hsms = list(namespace, 'Hsms', hsm);
const cluster = structure(namespace, 'Cluster', {
  ClusterId: text,
  State: text,
  StateMessage: text,
  HsmType: text,
  HsmTypeRollbackExpiration: timestamp,
  NetworkType: text,
  Mode: text,
  CreateTimestamp: timestamp,
  Hsms: () => hsms,
});
const clusters = list(namespace, 'Clusters', cluster);
const describeClusters = operation(
  namespace,
  'DescribeClusters',
  structure(namespace, 'DescribeClustersRequest', {
    Filters: () => textsByName,
    NextToken: text,
  }),
  structure(namespace, 'DescribeClustersResponse', { Clusters: () => clusters, NextToken: text }),
);

/**
 * The host differs from CloudTrail's in its first label, except with FIPS: in AWS's commercial and
 * GovCloud regions, that has only a dual-stack host. Source: AWS General Reference, "AWS CloudHSM
 * endpoints and quotas".
 */
export function cloudHsmAddress({ hostname }: URL, isFips: boolean): URL {
  const host = hostname.replace(/^[^.]+/, isFips ? 'cloudhsmv2-fips' : 'cloudhsmv2');
  return new URL(`https://${isFips ? host.replace(/amazonaws\.com$/, 'api.aws') : host}`);
}

/** Loads the AWS SDK on first use. */
export async function openClustersApi(
  connection: ServiceConnection,
  options?: ClientOptions,
): Promise<ClustersApi> {
  const { TolerantJson1_1 } = await import(
    /* webpackChunkName: "aws-trail" */ '../calls/tolerantJson.js'
  );
  const cloudHsm: BorrowedService = {
    prefix: 'cloudhsm',
    signingRegion: (region) => region,
    address: cloudHsmAddress,
    protocol: () =>
      new TolerantJson1_1({
        defaultNamespace: namespace,
        errorTypeRegistries: [],
        serviceTarget: 'BaldrApiService',
      }),
  };
  return {
    DescribeClusters: await borrowedOperation(connection, options, cloudHsm, describeClusters),
  };
}

/** Converts a cluster from the response. Returns nothing if it has no ID. */
export function clusterFacts(answer: ClusterAnswer): ClusterFacts | [] {
  const { ClusterId, Hsms = [] } = answer;
  if (ClusterId === undefined) return [];
  return {
    id: ClusterId,
    state: answer.State,
    stateMessage: answer.StateMessage,
    hsmType: answer.HsmType,
    mode: answer.Mode,
    created: answer.CreateTimestamp?.getTime(),
    networkType: answer.NetworkType,
    typeRollbackUntil: answer.HsmTypeRollbackExpiration?.getTime(),
    hsms: Hsms.flatMap(({ HsmId, State, StateMessage, AvailabilityZone, EniIp, EniIpV6 }) =>
      HsmId === undefined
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
