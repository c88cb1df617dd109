import type { ClusterFacts } from '../../clusterHealth/healthSource';
import type { AwsConnection } from '../../connections/connection';
import { borrowedClient } from '../calls/borrowedClient';
import type { ClientOptions } from '../calls/clientSettings';
import type { ServiceApi } from '../calls/serviceConnection';
import {
  list,
  timestamp,
  operation,
  structure,
  text,
  texts,
  integer,
} from '../calls/structureSchema';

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
  readonly MaxResults?: number;
}

/** The only CloudHSM operation we call. Read-only. */
export interface ClustersApi extends ServiceApi {
  describeClusters(
    request: DescribeClustersRequest,
    signal?: AbortSignal,
  ): Promise<DescribeClustersAnswer>;
}

export interface OpenClustersApi extends ClustersApi {
  host(): string;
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
    MaxResults: integer,
  }),
  structure(namespace, 'DescribeClustersResponse', { Clusters: () => clusters, NextToken: text }),
);

/** Loads the AWS SDK on first use. */
export async function openClustersApi(
  given: AwsConnection,
  options?: ClientOptions,
): Promise<OpenClustersApi> {
  const { TolerantJson1_1 } = await import(
    /* webpackChunkName: "aws-trail" */ '../calls/tolerantJson.js'
  );
  const { connection, host, call } = await borrowedClient(given, options, {
    prefix: 'cloudhsm',
    signedFor: (region) => ({ signingName: 'cloudhsm', signingRegion: region }),
    // The host differs in its first label only, in every partition.
    address: (trail) => {
      const url = new URL(trail);
      url.hostname = url.hostname.replace(/^cloudtrail(?=[.-])/, 'cloudhsmv2');
      return url;
    },
    protocol: () =>
      new TolerantJson1_1({
        defaultNamespace: namespace,
        errorTypeRegistries: [],
        serviceTarget: 'BaldrApiService',
      }),
  });
  return { connection, host, describeClusters: call(describeClusters) };
}

/** Converts a cluster from the response. Returns nothing if it has no ID. */
export function clusterFacts(answer: ClusterAnswer): readonly ClusterFacts[] {
  const { ClusterId, Hsms = [] } = answer;
  if (ClusterId === undefined) return [];
  return [
    {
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
          : [
              {
                id: HsmId,
                state: State,
                stateMessage: StateMessage,
                zone: AvailabilityZone,
                address: EniIp,
                addressV6: EniIpV6,
              },
            ],
      ),
    },
  ];
}
