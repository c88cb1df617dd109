import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';

interface Statement {
  readonly Effect: string;
  readonly Action: string | readonly string[];
  readonly Resource: string | readonly string[];
}

const logGroups = ['arn:aws:logs:*:*:log-group:*'];

/** The actions that are limited to some resources. All others are granted on `*`. */
const resources: Readonly<Record<string, readonly string[]>> = {
  'logs:DescribeLogStreams': logGroups,
  'logs:FilterLogEvents': logGroups,
  'logs:GetLogEvents': logGroups,
  'logs:StartLiveTail': logGroups,
  'logs:StartQuery': logGroups,
  'iam:GetRole': [
    'arn:aws:iam::*:role/aws-service-role/cloudhsm.amazonaws.com/*',
    'arn:aws:iam::*:role/AWSServiceRoleForCloudHSM',
  ],
};

/** The prefix of IAM actions, by the SDK's client. CloudHSM's has no "v2". */
const prefixes: Readonly<Record<string, string>> = {
  'cloudhsm-v2': 'cloudhsm',
  cloudtrail: 'cloudtrail',
  cloudwatch: 'cloudwatch',
  'cloudwatch-logs': 'logs',
  iam: 'iam',
};

/** The action of every command that the product imports from the SDK. */
function listSentActions(): readonly string[] {
  return readdirSync('src/sources/cloudwatch', { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?:Api|eventPages)\.ts$/.test(file))
    .flatMap((file) => {
      const source = readFileSync(`src/sources/cloudwatch/${file}`, 'utf8');
      const [, client = ''] = /'@aws-sdk\/client-([\w-]+)'/.exec(source) ?? [];
      const commands = source.matchAll(/\b([A-Z]\w+)Command\b/g);
      return Array.from(commands, ([, name]) => `${prefixes[client]}:${name}`);
    });
}

/** The policy must allow each request of the product on its resources, and say nothing else. */
export function assertAllowsRequests(policy: string): void {
  const { Statement } = JSON.parse(policy) as { Statement: readonly Statement[] };
  const granted = Statement.flatMap(({ Effect, Action, Resource }) =>
    [Action].flat().map((action) => `${Effect} ${action} on ${[Resource].flat().join()}`),
  );
  const needed = listSentActions().map(
    (action) => `Allow ${action} on ${resources[action]?.join() ?? '*'}`,
  );
  assert.deepEqual(new Set(granted), new Set(needed));
}
