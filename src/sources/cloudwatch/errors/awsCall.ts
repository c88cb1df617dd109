import type { AwsOperation } from '../calls/awsServices';
import type { ServiceConnection } from '../calls/serviceConnection';

/** The call during which an error occurred. */
export interface AwsCall {
  readonly operation: AwsOperation;
  readonly connection: ServiceConnection;
  readonly logGroup?: string;
  readonly logStream?: string;
}
