import assert from 'node:assert/strict';
import { hourSeconds, msToUsecs, usecsToMs } from '../../../../src/log/time/units';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';

describe('the audit of a log group whose fetch fails halfway @slow', () => {
  const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';
  const hours = 240;
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;

  before(async () => {
    awsFiles = await makeAwsFiles();
    endpoint = await startEndpoint({ pageLimits: { events: 20 }, listLagMs: 0 });
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_REGION: 'us-east-1',
      AWS_ENDPOINT_URL: endpoint.url,
    });
    const lines = Array.from({ length: hours }, (_, hour) =>
      ['a', 'b'].map((hsm) => `${hour * hourSeconds} ${hsm} ${hour + 1}.1 LOGIN bob`),
    );
    const startUsecs = msToUsecs(Date.now() - hours * hourSeconds * 1000);
    for (const [hsm, text] of scriptedTexts(lines.flat(), startUsecs)) {
      const events = text
        .trim()
        .split('\n\n')
        .map((message) => ({
          message,
          timestamp: usecsToMs(Number(/usecs:(\d+)/.exec(message)?.[1])),
        }));
      endpoint.store.seed(group, hsm, events);
    }
  });
  afterEach(() => endpoint.faults.clear());
  after(() => Promise.all([endpoint.stop(), awsFiles.remove()]));

  for (const requests of [3, 7, 12, 18]) {
    it(`accuses nobody of what was not fetched after ${requests} requests`, async () => {
      endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents', after: requests });
      const args = ['audit', group, '--no-cloudtrail'];
      const { code, stdout } = await runCommand(args, {}, { identify: () => undefined });
      assert.equal(code, 2);
      assert.match(stdout, /Some of the time was not fetched/);
      assert.doesNotMatch(stdout, /\[[^\]]*(?:events-missing|hsm-silent|routine-stopped)/);
    });
  }

  it('names the fetch, and no file, as the reason why a state may be incomplete', async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents', after: 12 });
    const { stdout } = await runCommand(['state', group], {}, { identify: () => undefined });
    assert.match(stdout, /Some of the time was not fetched, so this may be incomplete/);
  });
});
