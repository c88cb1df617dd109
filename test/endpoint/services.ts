/** A simulated service, and how requests identify it. */
export interface Service {
  /** The IAM action prefix, as in `logs:GetLogEvents`. */
  readonly actionPrefix: string;
  /** The service name in signatures. */
  readonly signingName: string;
  /** The `X-Amz-Target` prefixes. */
  readonly targets: readonly string[];
  readonly contentType: string;
  /** Also sends error codes in a header, for clients of its former XML protocol. */
  readonly queryCompatible: boolean;
}

/*
 * Source: the service models in the SDKs and the AWS CLI. For CloudWatch, the JavaScript SDK uses
 * JSON 1.0 and the CLI uses CBOR.
 */
const CLOUDWATCH_TARGET = 'GraniteServiceVersion20100801';

export const LOGS: Service = {
  actionPrefix: 'logs',
  signingName: 'logs',
  targets: ['Logs_20140328'],
  contentType: 'application/x-amz-json-1.1',
  queryCompatible: false,
};

const CLOUDWATCH: Service = {
  actionPrefix: 'cloudwatch',
  signingName: 'monitoring',
  targets: [CLOUDWATCH_TARGET],
  contentType: 'application/x-amz-json-1.0',
  queryCompatible: true,
};

const CLOUDTRAIL: Service = {
  actionPrefix: 'cloudtrail',
  signingName: 'cloudtrail',
  // The AWS CLI includes the namespace; the JavaScript SDK does not.
  targets: ['CloudTrail_20131101', 'com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101'],
  contentType: 'application/x-amz-json-1.1',
  queryCompatible: false,
};

const CLOUDHSM: Service = {
  actionPrefix: 'cloudhsm',
  signingName: 'cloudhsm',
  targets: ['BaldrApiService'],
  contentType: 'application/x-amz-json-1.1',
  queryCompatible: false,
};

/** No target header: the form body names the operation. */
const IAM: Service = {
  actionPrefix: 'iam',
  signingName: 'iam',
  targets: [],
  contentType: 'text/xml',
  queryCompatible: false,
};

const SERVICES = [LOGS, CLOUDWATCH, CLOUDTRAIL, CLOUDHSM];

export interface ServiceOperation {
  readonly service: Service;
  /** Empty when the request names none. */
  readonly operation: string;
}

/** Reads the operation from a Query protocol form, which only IAM uses here. */
export function operationFromForm(input: unknown): ServiceOperation {
  const { Action = '' } = (input ?? {}) as { readonly Action?: string };
  return { service: IAM, operation: Action };
}

/**
 * Reads the operation from `X-Amz-Target`, or from the path for CBOR. The service defaults to Logs.
 */
export function operationFromTarget(target: string, path: string): ServiceOperation {
  const [, rpcService = '', rpcOperation = ''] =
    /^\/service\/(\w+)\/operation\/(\w+)$/.exec(path) ?? [];
  const dot = target.lastIndexOf('.');
  const [name, operation] =
    rpcService === ''
      ? [target.slice(0, Math.max(0, dot)), target.slice(dot + 1)]
      : [rpcService, rpcOperation];
  const service = SERVICES.find(({ targets }) => targets.includes(name));
  return service === undefined || !/^\w+$/.test(operation)
    ? { service: LOGS, operation: '' }
    : { service, operation };
}
