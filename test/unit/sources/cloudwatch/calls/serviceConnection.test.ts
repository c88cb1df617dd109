import assert from 'node:assert/strict';
import { CloudWatchSource } from '../../../../../src/sources/cloudwatch/cloudWatchSource';
import type { AwsServicePrefix } from '../../../../../src/sources/cloudwatch/calls/awsServices';
import { resolveEndpoint } from '../../../../../src/sources/cloudwatch/calls/serviceConnection';
import { HumanError } from '../../../../../src/sources/humanError';
import type { LogSource } from '../../../../../src/sources/model/logSource';
import { type Endpoint, startEndpoint } from '../../../../endpoint/server';
import { listedItems } from '../../../../fixtures/listedItems';
import { type AwsFiles, makeAwsFiles } from '../awsFiles';

const connection = { name: 'prod', region: 'eu-central-1', profile: 'auditor' };
const keys = 'aws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = not-shown\n';
const cluster = { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: undefined };

/** One call per service, with its name in configuration files and variables. */
const services: readonly {
  readonly service: AwsServicePrefix;
  readonly variable: string;
  readonly section: string;
  readonly call: (source: LogSource) => Promise<unknown>;
}[] = [
  {
    service: 'logs',
    variable: 'AWS_ENDPOINT_URL_CLOUDWATCH_LOGS',
    section: 'cloudwatch_logs',
    call: (source) => listedItems(source.clusters()),
  },
  {
    service: 'cloudwatch',
    variable: 'AWS_ENDPOINT_URL_CLOUDWATCH',
    section: 'cloudwatch',
    call: async (source) => (await source.health!()).alarms(cluster),
  },
  {
    service: 'cloudtrail',
    variable: 'AWS_ENDPOINT_URL_CLOUDTRAIL',
    section: 'cloudtrail',
    call: async (source) => {
      for await (const page of (await source.health!()).trail()) return page;
      return undefined;
    },
  },
  {
    service: 'cloudhsm',
    variable: 'AWS_ENDPOINT_URL_CLOUDHSM_V2',
    section: 'cloudhsm_v2',
    call: async (source) => listedItems((await source.health!()).allFacts()),
  },
];

describe('the endpoint of a service', () => {
  let files: AwsFiles;

  beforeEach(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(`[auditor]\n${keys}[other]\n${keys}`);
  });
  afterEach(() => files.remove());

  const endpointFor = async (
    service: AwsServicePrefix,
    environment = {},
    of: { readonly endpoint?: string } = {},
  ) => {
    const fullConnection = { ...connection, ...of };
    const { endpoint, endpointSetBy } = await resolveEndpoint(fullConnection, service, environment);
    return [endpoint, endpointSetBy];
  };

  it("is AWS's default if nothing sets one", async () => {
    for (const { service } of services)
      assert.deepEqual(await endpointFor(service), [undefined, undefined]);
  });

  it('applies only to CloudWatch Logs if the connection’s endpoint is a Logs address', async () => {
    for (const endpoint of [
      'https://vpce-1.logs.eu-central-1.vpce.amazonaws.com',
      'https://logs-fips.us-east-1.amazonaws.com',
    ]) {
      for (const { service } of services) {
        const own = service === 'logs' ? endpoint : undefined;
        assert.deepEqual(await endpointFor(service, {}, { endpoint }), [own, undefined], service);
      }
    }
  });

  for (const { service, variable, section } of services) {
    it(`of ${section} is set by the connection, else the variables, else the profile`, async () => {
      await files.writeConfig(
        `[profile auditor]\nservices = local\nendpoint_url = http://127.0.0.1:4\n[services local]\n${section} =\n  endpoint_url = http://127.0.0.1:3\nsts =\n  endpoint_url = http://127.0.0.1:9\n`,
      );
      const variables = {
        [variable]: 'http://127.0.0.1:1',
        AWS_ENDPOINT_URL: 'http://127.0.0.1:2',
      };
      const own = { ...connection, endpoint: 'http://127.0.0.1:5' };
      assert.deepEqual(await endpointFor(service, variables, own), [own.endpoint, undefined]);
      assert.deepEqual(await endpointFor(service, variables), ['http://127.0.0.1:1', variable]);
      assert.deepEqual(await endpointFor(service, { ...variables, [variable]: '' }), [
        'http://127.0.0.1:2',
        'AWS_ENDPOINT_URL',
      ]);
      assert.deepEqual(await endpointFor(service), [
        'http://127.0.0.1:3',
        'endpoint_url of services section "local"',
      ]);
      await files.writeConfig(
        '[profile auditor]\nservices = local\nendpoint_url = http://127.0.0.1:4\n[services local]\nsts =\n  endpoint_url = http://127.0.0.1:9\n',
      );
      assert.deepEqual(await endpointFor(service), [
        'http://127.0.0.1:4',
        'endpoint_url of profile "auditor"',
      ]);
    });

    it(`of ${section} receives that service’s requests and no others`, async () => {
      const [own, others] = [await startEndpoint(), await startEndpoint()];
      try {
        files.setEnvironment({ [variable]: own.url, AWS_ENDPOINT_URL: others.url });
        const source = new CloudWatchSource(connection);
        for (const { call } of services) await call(source);
        const servicesCalled = ({ requests }: Endpoint): readonly string[] => [
          ...new Set(requests.map(({ service: { actionPrefix } }) => actionPrefix)),
        ];
        assert.deepEqual(servicesCalled(own), [service]);
        assert.equal(servicesCalled(others).length, services.length - 1);
        assert.ok(!servicesCalled(others).includes(service));
      } finally {
        await Promise.all([own.stop(), others.stop()]);
      }
    });
  }

  it('comes from the connection’s profile, not from AWS_PROFILE', async () => {
    const endpoint = await startEndpoint();
    try {
      endpoint.store.seed(cluster.logGroup, 'hsm-a', []);
      await files.writeConfig(
        `[profile auditor]\nendpoint_url = ${endpoint.url}\n[profile other]\nendpoint_url = http://127.0.0.1:1\n`,
      );
      files.setEnvironment({ AWS_PROFILE: 'other' });
      const [found] = await listedItems(new CloudWatchSource(connection).clusters());
      assert.equal(found?.name, 'cluster-a');
    } finally {
      await endpoint.stop();
    }
  });

  it("is AWS's default if configured endpoints are ignored, unless the connection sets one", async () => {
    const endpoint = 'http://127.0.0.1:4566';
    const variables = { AWS_ENDPOINT_URL: endpoint, AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'true' };
    assert.deepEqual(await endpointFor('logs', variables), [undefined, undefined]);
    assert.deepEqual(await endpointFor('logs', variables, { endpoint }), [endpoint, undefined]);
    await files.writeConfig(
      `[profile auditor]\nignore_configured_endpoint_urls = true\nendpoint_url = ${endpoint}\n`,
    );
    assert.deepEqual(await endpointFor('logs'), [undefined, undefined]);
    const anyway = { AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'false' };
    assert.equal((await endpointFor('logs', anyway))[0], endpoint);
  });

  for (const [what, config, environment, message] of [
    [
      'is not a URL',
      '',
      { AWS_ENDPOINT_URL: 'localhost:4566' },
      /^The value of AWS_ENDPOINT_URL must be an http/,
    ],
    [
      'is in a services section that is missing',
      '[profile auditor]\nservices = local\n',
      {},
      /^Profile "auditor" names the services section "local", which .* Add \[services local\]/,
    ],
    [
      'does not answer',
      '',
      { AWS_ENDPOINT_URL_CLOUDWATCH_LOGS: 'http://127.0.0.1:1' },
      /^Nothing answers at 127\.0\.0\.1:1\. .*correct AWS_ENDPOINT_URL_CLOUDWATCH_LOGS\.$/,
    ],
  ] as const) {
    it(`is named in the error, with what sets it, if it ${what}`, async () => {
      await files.writeConfig(config);
      files.setEnvironment(environment);
      await assert.rejects(listedItems(new CloudWatchSource(connection).clusters()), (error) => {
        assert.ok(error instanceof HumanError, String(error));
        assert.match(error.message, message);
        assert.equal(error.remedy, 'retry');
        return true;
      });
    });
  }
});
