import assert from 'node:assert/strict';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';
import { fillWithHealth, fillWithSample } from '../../../endpoint/sampleData';
import { startEndpoint, type Endpoint } from '../../../endpoint/server';
import { connectingLine } from '../../../fixtures/clientLines';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';

describe('addresses in a client log beside a cluster', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;

  before(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(
      '[a]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = secret\n',
    );
    endpoint = await startEndpoint({ region: 'eu-central-1' });
    await fillWithSample(endpoint, new SampleSource());
    await fillWithHealth(endpoint, new SampleSource(), 1);
  });
  after(async () => {
    await endpoint.stop();
    await files.remove();
  });

  function state() {
    const connection = ['--profile', 'a', '--region', 'eu-central-1', '--endpoint', endpoint.url];
    return runCommand(
      ['state', 'client.log', 'cluster-sampledemo2', '--stream', 'hsm-a4tzqk7wnme', ...connection],
      { 'client.log': `${connectingLine('10.0.1.17')}\n${connectingLine('10.0.9.9')}\n` },
      { identify: () => undefined },
    );
  }

  it('are linked to the HSMs that AWS lists @slow', async () => {
    const { stdout } = await state();
    assert.match(stdout, /10\.0\.1\.17 is now the address of hsm-a4tzqk7wnme/);
    assert.match(stdout, /No HSM of the cluster has the address 10\.0\.9\.9 now/);
  });

  it('are left unlinked, with the reason, if AWS denies the list', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' });
    const { stdout, stderr, code } = await state();
    assert.doesNotMatch(stdout, /address/);
    assert.match(stderr, /not linked.*DescribeClusters/);
    assert.equal(code, 0);
  });
});
