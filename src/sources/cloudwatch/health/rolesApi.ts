import { borrowedOperation, type BorrowedService } from '../calls/borrowedClient';
import type { ClientOptions, Operation } from '../calls/clientSettings';
import type { ServiceConnection } from '../calls/serviceConnection';
import { operation, structure, text } from '../calls/structureSchema';

/** The only IAM operation we call. Read-only. */
export interface RolesApi {
  /** @throws `NoSuchEntity` if the account has no such role */
  readonly GetRole: Operation<
    { readonly RoleName: string },
    { readonly Role?: { readonly Arn?: string } }
  >;
}

/* Schema from service model 2010-05-08. */
const namespace = 'com.amazonaws.iam';
const role = structure(namespace, 'Role', { Arn: text });
const getRole = operation(
  namespace,
  'GetRole',
  structure(namespace, 'GetRoleRequest', { RoleName: text }),
  structure(namespace, 'GetRoleResponse', { Role: () => role }),
);

/**
 * IAM has one endpoint and one signing region per partition, plus a dual-stack endpoint wherever
 * CloudTrail has one. Source: AWS General Reference, "IAM endpoints and quotas"; botocore 1.43.11,
 * `iam/2010-05-08/endpoint-rule-set-1.json`.
 */
const homes: readonly (readonly [
  regions: RegExp,
  home: string,
  host: string,
  dualStack?: string,
])[] = [
  [
    /^cn-/,
    'cn-north-1',
    'iam.cn-north-1.amazonaws.com.cn',
    'iam.global.api.amazonwebservices.com.cn',
  ],
  [/^us-gov-/, 'us-gov-west-1', 'iam.us-gov.amazonaws.com', 'iam.us-gov.api.aws'],
  [/^us-iso-/, 'us-iso-east-1', 'iam.us-iso-east-1.c2s.ic.gov'],
  [/^us-isob-/, 'us-isob-east-1', 'iam.us-isob-east-1.sc2s.sgov.gov'],
  [/^us-isof-/, 'us-isof-south-1', 'iam.us-isof-south-1.csp.hci.ic.gov'],
  [/^eu-isoe-/, 'eu-isoe-west-1', 'iam.eu-isoe-west-1.cloud.adc-e.uk'],
  [/^eusc-/, 'eusc-de-east-1', 'iam.eusc-de-east-1.amazonaws.eu'],
];

const usualHome = [/^/, 'us-east-1', 'iam.amazonaws.com', 'iam.global.api.aws'] as const;

function homeOf(region: string) {
  const [, home, host, dualStack = host] =
    homes.find(([regions]) => regions.test(region)) ?? usualHome;
  return { region: home, host, dualStack };
}

const iam: BorrowedService = {
  prefix: 'iam',
  signingRegion: (region) => homeOf(region).region,
  address: (trail, isFips, region) => {
    const { region: home, host, dualStack } = homeOf(region);
    const chosen = trail.host.includes('.api.') ? dualStack : host;
    // Only the commercial partition has separate FIPS hosts.
    const isSeparate = isFips && home === 'us-east-1';
    return new URL(`https://${isSeparate ? chosen.replace('iam', 'iam-fips') : chosen}`);
  },
  protocol: ({ AwsQueryProtocol }) =>
    new AwsQueryProtocol({
      defaultNamespace: namespace,
      xmlNamespace: 'https://iam.amazonaws.com/doc/2010-05-08/',
      version: '2010-05-08',
      errorTypeRegistries: [],
    }),
};

/** Loads the AWS SDK on first use. */
export async function openRolesApi(
  connection: ServiceConnection,
  options?: ClientOptions,
): Promise<RolesApi> {
  return { GetRole: await borrowedOperation(connection, options, iam, getRole) };
}
