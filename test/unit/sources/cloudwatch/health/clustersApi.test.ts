import assert from 'node:assert/strict';
import { CloudTrailClient } from '@aws-sdk/client-cloudtrail';
import { cloudHsmAddress } from '../../../../../src/sources/cloudwatch/health/clustersApi';

describe('the address of CloudHSM', () => {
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
    it(`is ${host} with FIPS ${UseFIPS} and dual stack ${UseDualStack}`, () => {
      const { endpointProvider } = new CloudTrailClient({ region: Region }).config;
      const { url } = endpointProvider({ Region, UseFIPS, UseDualStack });
      assert.equal(cloudHsmAddress(new URL(url), UseFIPS).href, `https://${host}/`);
    });
  }
});
