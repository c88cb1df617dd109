import assert from 'node:assert/strict';
import { accountOf, logStreamArn, consoleLink } from '../../../../src/sources/model/arn';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import {
  environmentProxy,
  proxyChoice,
} from '../../../../src/sources/cloudwatch/calls/proxyChoice';
import { isKnownRegion, regions } from '../../../../src/sources/cloudwatch/regions';
import { HumanError } from '../../../../src/sources/humanError';
import { type Proxy, startProxy } from '../../../endpoint/proxy';
import { startEndpoint } from '../../../endpoint/server';
import { listedItems } from '../../../fixtures/listedItems';
import { type AwsFiles, makeAwsFiles } from './awsFiles';

const account = '111122223333';
const logGroup = '/aws/cloudhsm/cluster-a';

/** One region per partition, with its DNS suffix and differences. */
const partitions = [
  {
    partition: 'aws',
    region: 'eu-central-1',
    suffix: 'amazonaws.com',
    isAskedForLiveTail: true,
    console: 'eu-central-1.console.aws.amazon.com',
  },
  {
    partition: 'aws-us-gov',
    region: 'us-gov-west-1',
    suffix: 'amazonaws.com',
    isAskedForLiveTail: false,
    console: 'console.amazonaws-us-gov.com',
  },
  {
    partition: 'aws-cn',
    region: 'cn-north-1',
    suffix: 'amazonaws.com.cn',
    isAskedForLiveTail: false,
    console: 'console.amazonaws.cn',
  },
  {
    partition: 'aws-iso',
    region: 'us-iso-east-1',
    suffix: 'c2s.ic.gov',
    isAskedForLiveTail: true,
    console: undefined,
  },
  {
    partition: 'aws-iso-b',
    region: 'us-isob-east-1',
    suffix: 'sc2s.sgov.gov',
    isAskedForLiveTail: true,
    console: undefined,
  },
  {
    partition: 'aws-eusc',
    region: 'eusc-de-east-1',
    suffix: 'amazonaws.eu',
    isAskedForLiveTail: true,
    console: undefined,
  },
] as const;

describe('the partitions of AWS', () => {
  let files: AwsFiles;
  let proxy: Proxy;

  before(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(
      '[default]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = not-shown\n',
    );
    // It refuses every tunnel, so that nothing leaves this computer.
    proxy = await startProxy('http://127.0.0.1:1');
  });
  after(async () => {
    await proxy.stop();
    await files.remove();
  });
  beforeEach(() => (proxy.requests.length = 0));

  for (const { partition, region, suffix, isAskedForLiveTail, console } of partitions) {
    const arn = `arn:${partition}:logs:${region}:${account}:log-group:${logGroup}`;
    const cluster = { logGroup, name: 'cluster-a', arn };
    const source = (): CloudWatchSource =>
      new CloudWatchSource(
        { name: partition, region },
        { proxy: () => proxyChoice(() => environmentProxy({ HTTPS_PROXY: proxy.url })) },
      );

    it(`send each service's requests to their own host: ${partition}`, async () => {
      const logSource = source();
      const health = await logSource.health();
      for (const call of [
        () => listedItems(logSource.clusters()),
        () => health.alarms(cluster),
        () => listedItems(health.allFacts()),
        () => Array.fromAsync(health.trail()),
      ]) {
        await assert.rejects(call, HumanError);
      }
      assert.deepEqual(
        proxy.requests.toSorted(),
        ['cloudhsmv2', 'cloudtrail', 'logs', 'monitoring'].map(
          (service) => `CONNECT ${service}.${region}.${suffix}:443`,
        ),
      );
    });

    it(`make a Live Tail request only if they support it: ${partition}`, async () => {
      const { signal } = new AbortController();
      await assert.rejects(
        Array.fromAsync(source().liveTail(cluster, { signal })),
        (error) =>
          error instanceof HumanError &&
          (isAskedForLiveTail || error.message.includes('has no Live Tail in region')),
      );
      assert.deepEqual(
        proxy.requests,
        isAskedForLiveTail ? [`CONNECT stream-logs.${region}.${suffix}:443`] : [],
      );
    });

    it(`appear in the ARNs of log groups and streams: ${partition}`, async () => {
      const endpoint = await startEndpoint({ partition, region, accountId: account });
      try {
        endpoint.store.seed(logGroup, 'hsm-a', []);
        const local = new CloudWatchSource({ name: 'local', region, endpoint: endpoint.url });
        const [found] = await listedItems(local.clusters());
        assert.equal(found?.arn, arn);
        const [stream] = await listedItems(local.streams(found));
        assert.equal(stream?.arn, `${arn}:log-stream:hsm-a`);
        assert.equal(logStreamArn(arn, 'hsm-a'), stream.arn);
        assert.equal(accountOf(arn), account);
      } finally {
        await endpoint.stop();
      }
    });

    it(`link to their own console, if it is known: ${partition}`, () => {
      const page = `/cloudwatch/home?region=${region}#logsV2:log-groups/log-group/$252Faws$252Fcloudhsm$252Fcluster-a`;
      const known = console === undefined ? undefined : `https://${console}${page}`;
      assert.equal(consoleLink(arn), known);
      assert.equal(consoleLink(`${arn}:*`), known);
      assert.equal(consoleLink(`${arn}:log-stream:hsm-a`), known && `${known}/log-events/hsm-a`);
    });
  }

  it('use IAM’s dual-stack address if dual stack is enabled', async () => {
    const { openRolesApi } = await import('../../../../src/sources/cloudwatch/health/rolesApi.js');
    const hostIn = async (region: string): Promise<string> => {
      proxy.requests.length = 0;
      const choice = proxyChoice(() => environmentProxy({ HTTPS_PROXY: proxy.url }));
      const api = await openRolesApi({ name: 'a', region }, { proxy: () => choice });
      await assert.rejects(api.GetRole({ RoleName: 'role' }));
      return proxy.requests[0] ?? '';
    };
    const previous = process.env.AWS_USE_DUALSTACK_ENDPOINT;
    process.env.AWS_USE_DUALSTACK_ENDPOINT = 'true';
    try {
      assert.equal(await hostIn('eu-central-1'), 'CONNECT iam.global.api.aws:443');
      assert.equal(await hostIn('us-gov-east-1'), 'CONNECT iam.us-gov.api.aws:443');
      assert.equal(
        await hostIn('cn-north-1'),
        'CONNECT iam.global.api.amazonwebservices.com.cn:443',
      );
    } finally {
      if (previous === undefined) delete process.env.AWS_USE_DUALSTACK_ENDPOINT;
      else process.env.AWS_USE_DUALSTACK_ENDPOINT = previous;
    }
    assert.equal(await hostIn('eu-central-1'), 'CONNECT iam.amazonaws.com:443');
  });

  it('send Live Tail to its own host, not to the VPC endpoint for logs', async () => {
    const region = 'eu-central-1';
    const vpc = `vpce-1.logs.${region}.vpce.amazonaws.com`;
    const source = new CloudWatchSource(
      { name: 'vpc', region, endpoint: `https://${vpc}` },
      { proxy: () => proxyChoice(() => environmentProxy({ HTTPS_PROXY: proxy.url })) },
    );
    const arn = `arn:aws:logs:${region}:${account}:log-group:${logGroup}`;
    await assert.rejects(
      Array.fromAsync(source.liveTail({ logGroup, name: 'cluster-a', arn }, {})),
    );
    await assert.rejects(listedItems(source.clusters()));
    assert.deepEqual(
      [...new Set(proxy.requests)],
      [`CONNECT stream-logs.${region}.amazonaws.com:443`, `CONNECT ${vpc}:443`],
    );
  });

  it('have their regions in the region list, except the isolated partitions', () => {
    for (const { region, partition } of partitions) {
      assert.equal(isKnownRegion(region), !partition.startsWith('aws-iso'), region);
    }
    assert.deepEqual(
      regions.flatMap(({ name }) => (/^(us-gov|cn)-/.test(name) ? [name] : [])),
      ['us-gov-east-1', 'us-gov-west-1', 'cn-north-1', 'cn-northwest-1'],
    );
  });

  it('get no console link for other ARNs, and have stream names escaped in links', () => {
    assert.equal(consoleLink('arn:aws:iam::111122223333:role/x'), undefined);
    assert.equal(consoleLink('nothing'), undefined);
    const arn = `arn:aws:logs:eu-central-1:${account}:log-group:/x:log-stream:a/b?c#d%$&[$LATEST]`;
    assert.match(consoleLink(arn)!, /\/log-events\/a\$252Fb\$253Fc\$2523d\$2525\$2524\$2526\$255B/);
  });
});
