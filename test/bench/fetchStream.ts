import { clusterFromLogGroup, type StreamName } from '../../src/sources/model/logGroup';
import { amount } from './measure';

export const streamOfBench: StreamName = {
  cluster: { logGroup: '/aws/cloudhsm/cluster-bench', name: 'cluster-bench', arn: undefined },
  name: 'hsm-bench',
};

export const busyCluster = clusterFromLogGroup('/aws/cloudhsm/cluster-busy');
export const labCluster = clusterFromLogGroup('/aws/cloudhsm/cluster-lab');
export const labStreams = amount(400, 6);

export interface FetchRun {
  readonly ms: number;
  readonly events: number;
  /** Peak resident memory, in bytes. */
  readonly peak: number;
}
