import type { StreamName } from '../../src/sources/logGroup';

export const streamOfBench: StreamName = {
  cluster: { logGroup: '/aws/cloudhsm/cluster-bench', name: 'cluster-bench', arn: undefined },
  name: 'hsm-bench',
};

export interface FetchRun {
  readonly ms: number;
  readonly events: number;
  /** Peak resident memory, in bytes. */
  readonly peak: number;
}
