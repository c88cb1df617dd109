import assert from 'node:assert/strict';
import type { Io } from '../../../../src/cli/io';
import { startEndpoint, type Endpoint } from '../../../endpoint/server';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import {
  startCredentialServices,
  type CredentialServices,
} from '../../sources/cloudwatch/credentialServices';
import { runCommand, type Outcome } from '../fakeIo';
import { mfaDevice, mfaProfile } from '../../sources/cloudwatch/mfaProfile';

describe('a profile with MFA on the command line', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;
  let services: CredentialServices;

  beforeEach(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(mfaProfile);
    services = await startCredentialServices();
    services.key = 'ASIAEXAMPLE';
    files.setEnvironment({ AWS_ENDPOINT_URL_STS: services.url });
    endpoint = await startEndpoint();
    endpoint.store.seed('/aws/cloudhsm/cluster-a', 'hsm-a', []);
  });
  afterEach(async () => {
    await endpoint.stop();
    await services.stop();
    await files.remove();
  });

  const runClusters = (ask?: Io['ask']): Promise<Outcome> => {
    const connection = [
      '--profile',
      'auditor',
      '--region',
      'us-east-1',
      '--endpoint',
      endpoint.url,
    ];
    return runCommand(['clusters', ...connection], {}, { ask });
  };

  it('prompts on the terminal, and again if the answer is not a valid code', async () => {
    const prompts: string[] = [];
    const answers = ['12345', '123 456'];
    const { code, stdout, stderr } = await runClusters((question) => {
      prompts.push(question);
      return Promise.resolve(answers.shift());
    });
    assert.equal(code, 0, stderr);
    assert.match(stdout, /cluster-a/);
    assert.match(stderr, /^A code has six digits\./);
    assert.deepEqual(prompts, Array(2).fill(`MFA code of ${mfaDevice} for profile auditor: `));
    assert.deepEqual(services.requests, ['AssumeRole']);
  });

  it('fails with a message if no code is entered', async () => {
    const { code, stderr } = await runClusters(() => Promise.resolve(undefined));
    assert.equal(code, 1);
    assert.match(stderr, /asks for an MFA code, and none was entered/);
    assert.deepEqual(services.requests, []);
  });

  it('says what to do if there is no terminal', async () => {
    const { code, stderr } = await runClusters();
    assert.equal(code, 1);
    assert.match(stderr, /there is no terminal to ask for it\. Run this in a terminal, or /);
  });
});
