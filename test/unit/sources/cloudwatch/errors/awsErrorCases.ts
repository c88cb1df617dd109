import assert from 'node:assert/strict';
import {
  type AwsErrorKind,
  classifyAwsError,
  awsErrorOf,
  type AwsCall,
} from '../../../../../src/sources/cloudwatch/errors/awsErrorKind';
import { explainAwsError } from '../../../../../src/sources/cloudwatch/errors/awsErrors';
import type {
  ProfileInUse,
  SignInMethod,
} from '../../../../../src/sources/cloudwatch/credentials/profiles';
import type { AwsConnection } from '../../../../../src/sources/model/connection';
import { HumanError, type Remedy } from '../../../../../src/sources/humanError';

export const plain: AwsConnection = { name: 'production', region: 'eu-central-1' };
export const withProfile: AwsConnection = { ...plain, profile: 'auditor' };
export const local: AwsConnection = { ...plain, endpoint: 'http://127.0.0.1:4566' };
export const secret = 'wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY';

/** @param signInProfile the source profile of a role */
export function profile(signIn?: SignInMethod, signInProfile?: string): ProfileInUse {
  const found = {
    name: 'auditor',
    region: undefined,
    signIn,
    ...(signInProfile !== undefined && { signInProfile }),
  };
  return { name: 'auditor', named: true, found, signIn };
}

/** The implicit default profile. */
export function defaultProfile(signIn?: SignInMethod): ProfileInUse {
  return { name: 'default', named: false, found: undefined, signIn };
}

/** Builders for the SDK's service, network and credential errors. */
export function service(name: string, message = 'A sentence of the service.', status = 400): Error {
  return Object.assign(new Error(message), { name, $metadata: { httpStatusCode: status } });
}

export function network(code: string, parts: object = {}): Error {
  const message = `connect ${code}`;
  return Object.assign(new Error(message), { code, $metadata: { attempts: 4 } }, parts);
}

export function credentials(message: string): Error {
  return Object.assign(new Error(message), { name: 'CredentialsProviderError' });
}

export const noProviders = credentials('Could not load credentials from any providers');
export const ssoExpired = credentials(
  'The SSO session associated with this profile has expired. To refresh this SSO session run aws sso login with the corresponding profile.',
);
export const deniedMessage =
  'User: arn:aws:sts::111122223333:assumed-role/Reader/me is not authorized to perform: logs:DescribeLogGroups on resource: arn:aws:logs:eu-central-1:111122223333:log-group::log-stream:* because no identity-based policy allows the logs:DescribeLogGroups action';

export interface Case {
  readonly when: string;
  readonly thrown: unknown;
  readonly kind: AwsErrorKind;
  readonly connection?: AwsConnection;
  readonly profile?: ProfileInUse;
  readonly call?: Partial<AwsCall>;
  readonly message: RegExp;
  readonly remedy: Remedy;
}

export const readCall = {
  operation: 'GetLogEvents',
  logGroup: '/aws/cloudhsm/cluster-a',
  logStream: 'hsm-b',
} as const;

/** Defines one test per case for its message and remedy. */
export function testErrorMessages(cases: readonly Case[]): void {
  for (const {
    when,
    thrown,
    kind,
    connection = plain,
    profile: profileInUse,
    call,
    message,
    remedy,
  } of cases) {
    it(`say what to do when ${when}`, () => {
      assert.equal(classifyAwsError(awsErrorOf(thrown), connection), kind);
      const human = explainAwsError(
        thrown,
        { operation: 'DescribeLogGroups', ...call, connection },
        profileInUse,
      );
      assert.ok(human instanceof HumanError);
      assert.match(human.message, message);
      assert.equal(human.remedy, remedy);
      assert.equal(human.cause, thrown);
      assert.ok(!human.message.includes(secret));
      assert.ok(!/\n|\{\d\}|arn:|111122223333/.test(human.message), human.message);
    });
  }
}
