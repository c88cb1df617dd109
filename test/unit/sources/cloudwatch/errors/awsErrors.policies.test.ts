import assert from 'node:assert/strict';
import { explainAwsError } from '../../../../../src/sources/cloudwatch/errors/awsErrors';
import { HumanError } from '../../../../../src/sources/humanError';
import { plain, readCall, service } from './awsErrorCases';

const action = 'logs:GetLogEvents';
const implicit = (kind: string): string => `because no ${kind} allows the ${action} action`;
const explicit = (kind: string): string => `with an explicit deny in a ${kind}`;
const policyArn = 'arn:aws:iam::111122223333:policy/session_policy';
const ends = ['', '.', `: ${policyArn}`, `, with policy ARN: ${policyArn}`];

function explain(text: string, logStream: string = readCall.logStream): HumanError {
  const call = { ...readCall, logStream, connection: plain };
  const error = explainAwsError(service('AccessDeniedException', text), call);
  assert.ok(error instanceof HumanError);
  return error;
}

function explainReason(reason: string, { role = 'reader', stream = 'hsm-b' } = {}): HumanError {
  const user = `arn:aws:sts::111122223333:assumed-role/${role}/me`;
  const resource = `arn:aws:logs:eu-central-1:111122223333:log-group:${readCall.logGroup}:log-stream:${stream}`;
  const text = `User: ${user} is not authorized to perform: ${action} on resource: ${resource} ${reason}`;
  return explain(text.trim(), stream);
}

describe('a refusal that names a kind of policy', () => {
  for (const [kind, owner] of [
    ['resource control policy', 'an administrator of the AWS organization that owns the resource'],
    ['VPC endpoint policy', 'the network administrator who owns the endpoint'],
    ['permissions boundary', 'the IAM administrator of your user or role'],
    ['session policy', 'the owner of the tool or profile that starts your session'],
    ['resource-based policy', 'the owner of the resource'],
  ] as const) {
    it(`names a ${kind} and who can change it, with or without its ARN`, () => {
      for (const [reason, verb] of [
        [implicit(kind), 'does not allow'],
        [explicit(kind), 'denies'],
      ]) {
        for (const end of ends) {
          const { message, remedy, summary } = explainReason(`${reason}${end}`);
          assert.equal(
            message,
            `A ${kind} ${verb} ${action} on ${readCall.logGroup}. To have that policy changed, ask ${owner}.`,
          );
          assert.equal(remedy, 'retry');
          assert.deepEqual(summary, {
            cause: 'No permission',
            missingAction: action,
            refusingPolicy: `A ${kind}`,
          });
        }
      }
    });
  }

  for (const [reason, name] of [
    ['with an explicit deny in an identity-based policy', 'An identity-based policy'],
    ['with an explicit deny in a sessions policy', 'A session policy'],
    ['due to an explicit deny in a Service Control Policy', 'A service control policy'],
    ['with an explicit deny in the role trust policy', 'A role trust policy'],
    [
      'with an explicit deny in a VPC endpoint policy transitively through a service control policy',
      'A service control policy',
    ],
  ] as const) {
    it(`offers no Allow after “${reason}”`, () => {
      const { message, summary } = explainReason(reason);
      assert.ok(message.startsWith(`${name} denies ${action}`), message);
      assert.equal(summary?.refusingPolicy, name);
    });
  }

  it('suggests another region after a Deny in a service control policy', () => {
    for (const end of ends) {
      const { message, remedy, summary } = explainReason(
        `${explicit('service control policy')}${end}`,
      );
      assert.equal(
        message,
        `A service control policy denies ${action} on ${readCall.logGroup}. Such a policy often forbids a region. If your cluster is not in ${plain.region}, change the region of connection "${plain.name}". To have that policy changed, ask an administrator of your AWS organization.`,
      );
      assert.equal(remedy, 'editConnection');
      assert.deepEqual(summary, {
        cause: 'No permission',
        missingAction: action,
        refusingPolicy: 'A service control policy',
      });
    }
  });

  it('suggests a profile with MFA after a Deny in an identity-based policy', () => {
    const { message, remedy } = explainReason('with an explicit deny in an identity-based policy');
    assert.equal(
      message,
      `An identity-based policy denies ${action} on ${readCall.logGroup}. Such a policy often requires MFA. If it does, change the profile of connection "${plain.name}" to one that signs in with MFA. To have that policy changed, ask the IAM administrator of your user or role.`,
    );
    assert.equal(remedy, 'editConnection');
  });

  it('suggests no other region if a service control policy only lacks an Allow', () => {
    for (const end of ends) {
      const { message, remedy, summary } = explainReason(
        `${implicit('service control policy')}${end}`,
      );
      assert.equal(
        message,
        `A service control policy does not allow ${action} on ${readCall.logGroup}. To have that policy changed, ask an administrator of your AWS organization.`,
      );
      assert.equal(remedy, 'retry');
      assert.deepEqual(summary, {
        cause: 'No permission',
        missingAction: action,
        refusingPolicy: 'A service control policy',
      });
    }
  });

  for (const [denied, hints] of [
    ['logs:DescribeLogGroups', ['requires MFA', 'forbids a region']],
    ['sts:AssumeRole', ['requires MFA', undefined]],
    ['logs:StartLiveTail', [undefined, undefined]],
    ['kms:Decrypt', [undefined, undefined]],
    ['cloudtrail:LookupEvents', [undefined, undefined]],
    ['cloudhsm:DescribeClusters', [undefined, undefined]],
  ] as const) {
    it(`offers to edit the connection after a Deny of ${denied} only with a hint that fits`, () => {
      for (const [at, kind] of ['an identity-based', 'a service control'].entries()) {
        const { message, remedy } = explain(
          `User: x is not authorized to perform: ${denied} with an explicit deny in ${kind} policy`,
        );
        assert.equal(/Such a policy often ([^.]*)/.exec(message)?.[1], hints[at]);
        assert.equal(remedy, hints[at] === undefined ? 'retry' : 'editConnection');
      }
    });
  }

  it('asks for the permission if no identity-based policy allows the action, or the kind is unknown', () => {
    for (const reason of [implicit('identity-based policy'), implicit('quantum policy'), '']) {
      const { message, remedy, summary } = explainReason(reason);
      assert.match(message, /^The credentials in use do not allow logs:GetLogEvents on/);
      assert.equal(remedy, 'editConnection');
      assert.deepEqual(summary, { cause: 'No permission', missingAction: action });
    }
  });

  it('says the same whatever the role and the stream are called', () => {
    for (const reason of ['', implicit('identity-based policy'), implicit('session policy')]) {
      for (const names of [
        { role: 'service-control-policy' },
        { stream: 'VPC endpoint policy' },
        { stream: `a ${explicit('permissions boundary')}` },
        { stream: 'KMS key' },
      ])
        assert.equal(explainReason(reason, names).message, explainReason(reason).message);
    }
  });

  it('names the KMS key if the policy refuses its use', () => {
    const { message, summary } = explain(
      'User: x is not authorized to perform: kms:Decrypt on resource: arn:aws:kms:eu-central-1:1:key/a because no resource-based policy allows the kms:Decrypt action',
    );
    assert.match(message, /^A resource-based policy does not allow kms:Decrypt on the KMS key /);
    assert.equal(summary?.missingAction, 'kms:Decrypt');
  });
});
