import assert from 'node:assert/strict';
import { listEndpointOverrides } from '../../../../../src/sources/cloudwatch/calls/serviceConnection';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';

const connection = { name: 'prod', region: 'eu-central-1', profile: 'auditor' };
const url = 'http://127.0.0.1:4566';

describe('endpoint overrides', () => {
  let files: AwsFiles;
  beforeEach(async () => (files = await makeAwsFiles()));
  afterEach(() => files.remove());

  it('are empty if nothing sets one, or the connection has its own endpoint', async () => {
    assert.deepEqual(await listEndpointOverrides(connection, {}), []);
    assert.deepEqual(
      await listEndpointOverrides({ ...connection, endpoint: url }, { AWS_ENDPOINT_URL: url }),
      [],
    );
  });

  it('name what sets them and the services that they affect', async () => {
    const variables = { AWS_ENDPOINT_URL: url, AWS_ENDPOINT_URL_CLOUDTRAIL: 'http://127.0.0.1:1' };
    assert.deepEqual(await listEndpointOverrides(connection, variables), [
      {
        url,
        setBy: 'AWS_ENDPOINT_URL',
        services: ['CloudWatch Logs', 'CloudWatch', 'AWS CloudHSM', 'IAM'],
      },
      {
        url: 'http://127.0.0.1:1',
        setBy: 'AWS_ENDPOINT_URL_CLOUDTRAIL',
        services: ['CloudTrail'],
      },
    ]);
  });

  it('include the profile’s endpoint_url', async () => {
    await files.writeConfig(`[profile auditor]\nendpoint_url = ${url}\n`);
    const [found] = await listEndpointOverrides(connection, {});
    assert.equal(found?.setBy, 'endpoint_url of profile "auditor"');
  });

  it('leave out a value that is not a URL', async () => {
    assert.deepEqual(
      await listEndpointOverrides(connection, { AWS_ENDPOINT_URL: 'localhost' }),
      [],
    );
  });
});
