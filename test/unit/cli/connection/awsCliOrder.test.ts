import assert from 'node:assert/strict';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';

const keys = { AWS_ACCESS_KEY_ID: 'AKIAENVIRONMENT', AWS_SECRET_ACCESS_KEY: 'made-up' };
const profiles = `
[default]
region = us-east-1
aws_access_key_id = AKIADEFAULT
aws_secret_access_key = made-up

[profile plain]
region = eu-north-1

[profile audit]
region = eu-west-1
aws_access_key_id = AKIAAUDIT
aws_secret_access_key = made-up
`;

describe('the order of credentials and regions on the command line', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;

  beforeEach(async () => {
    files = await makeAwsFiles();
    await files.writeConfig(profiles);
    endpoint = await startEndpoint();
    for (const id of ['cluster-a', 'cluster-b'])
      endpoint.store.seed(`/aws/cloudhsm/${id}`, 'hsm-a', []);
  });
  afterEach(() => Promise.all([endpoint.stop(), files.remove()]));

  async function notesOf(...args: readonly string[]): Promise<readonly string[]> {
    const { stderr } = await runCommand(
      [...args, '--endpoint', endpoint.url],
      {},
      { identify: () => undefined },
    );
    return stderr.match(/Using .*/g) ?? [];
  }

  const audit = ['--profile', 'audit'];
  for (const [environment, options, used, note] of [
    [
      { ...keys, AWS_PROFILE: 'audit' },
      [],
      'AKIAAUDIT eu-west-1',
      'Using profile "audit" in eu-west-1. The AWS CLI would use the keys in the environment.',
    ],
    [
      { AWS_REGION: 'us-west-2' },
      audit,
      'AKIAAUDIT eu-west-1',
      'Using profile "audit" in eu-west-1. The AWS CLI would use us-west-2, the region in the environment.',
    ],
    [
      { AWS_DEFAULT_PROFILE: 'audit' },
      [],
      'AKIADEFAULT us-east-1',
      'Using profile "default" in us-east-1. The AWS CLI would use AWS_DEFAULT_PROFILE.',
    ],
    [{ ...keys, AWS_PROFILE: 'plain' }, [], 'AKIAENVIRONMENT eu-north-1'],
    [keys, [], 'AKIAENVIRONMENT us-east-1'],
    [keys, audit, 'AKIAAUDIT eu-west-1'],
    [{ AWS_REGION: 'eu-west-1' }, audit, 'AKIAAUDIT eu-west-1'],
    [{ AWS_REGION: 'us-west-2', AWS_PROFILE: 'audit' }, [], 'AKIAAUDIT us-west-2'],
    [{ AWS_REGION: 'us-west-2' }, [...audit, '--region', 'eu-west-2'], 'AKIAAUDIT eu-west-2'],
  ] as const) {
    const settings = [...Object.keys(environment), ...options].join(' ');
    it(`uses ${used} with ${settings}, ${note === undefined ? 'without a note' : 'and notes that the AWS CLI would differ'}`, async () => {
      files.setEnvironment(environment);
      assert.deepEqual(await notesOf('clusters', ...options), note === undefined ? [] : [note]);
      const [request] = endpoint.requests;
      assert.equal(`${request?.accessKeyId} ${request?.region}`, used);
    });
  }

  it('prints that note only once for several log groups', async () => {
    files.setEnvironment({ ...keys, AWS_PROFILE: 'audit' });
    assert.equal((await notesOf('audit', 'cluster-a', 'cluster-b')).length, 1);
  });
});
