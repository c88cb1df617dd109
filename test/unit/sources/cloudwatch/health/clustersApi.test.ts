import assert from 'node:assert/strict';
import { openClustersApi } from '../../../../../src/sources/cloudwatch/health/clustersApi';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';

/** Fails a request before it connects, with its host as the message. */
function refuse({ hostname }: URL): never {
  throw new Error(hostname);
}

describe('the address of CloudHSM', () => {
  let files: AwsFiles;
  beforeEach(async () => (files = await makeAwsFiles()));
  afterEach(() => files.remove());

  for (const [Region, UseFIPS, UseDualStack, host] of [
    ['us-east-1', false, false, 'cloudhsmv2.us-east-1.amazonaws.com'],
    ['us-east-1', false, true, 'cloudhsmv2.us-east-1.api.aws'],
    ['us-east-1', true, false, 'cloudhsmv2-fips.us-east-1.api.aws'],
    ['us-gov-west-1', false, false, 'cloudhsmv2.us-gov-west-1.amazonaws.com'],
    ['us-gov-west-1', true, false, 'cloudhsmv2-fips.us-gov-west-1.api.aws'],
    ['us-gov-east-1', true, true, 'cloudhsmv2-fips.us-gov-east-1.api.aws'],
    ['cn-north-1', false, false, 'cloudhsmv2.cn-north-1.amazonaws.com.cn'],
    ['us-iso-east-1', true, false, 'cloudhsmv2-fips.us-iso-east-1.c2s.ic.gov'],
  ] as const) {
    it(`is ${host} with FIPS ${UseFIPS} and dual stack ${UseDualStack}`, async () => {
      await files.writeCredentials('[default]\naws_access_key_id = A\naws_secret_access_key = b\n');
      await files.writeConfig(
        `[default]\nuse_fips_endpoint = ${UseFIPS}\nuse_dualstack_endpoint = ${UseDualStack}\n`,
      );
      const api = await openClustersApi({ name: 'a', region: Region }, { proxy: () => refuse });
      await assert.rejects(api.DescribeClusters({}), { message: host });
    });
  }
});
