import assert from 'node:assert/strict';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import { HumanError } from '../../../../src/sources/humanError';
import type { LiveOptions, LiveUpdate } from '../../../../src/sources/model/logSource';
import { type Endpoint, type EndpointOptions, startEndpoint } from '../../../endpoint/server';
import { type AwsFiles, makeAwsFiles } from './awsFiles';
import { until } from '../../../host/until';

const logGroup = '/aws/cloudhsm/cluster-a';
const cluster = { logGroup, name: 'cluster-a', arn: undefined };

describe('a live tail of CloudWatch', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;
  let source: CloudWatchSource;
  beforeEach(async () => {
    files = await makeAwsFiles();
    await files.writeCredentials(
      '[auditor]\naws_access_key_id = AKIAEXAMPLE\naws_secret_access_key = secret\n',
    );
  });
  afterEach(async () => {
    await endpoint.stop();
    await files.remove();
  });

  async function start(options: EndpointOptions = {}): Promise<void> {
    endpoint = await startEndpoint({ ...options, liveTail: { updateMs: 10, ...options.liveTail } });
    endpoint.store.seed(logGroup, 'hsm-a', [{ timestamp: 1, message: 'before' }]);
    source = new CloudWatchSource({
      name: 'local',
      region: 'us-east-1',
      profile: 'auditor',
      endpoint: endpoint.url,
    });
  }

  const send = (stream: string, ...messages: readonly string[]): void =>
    endpoint.store.seed(
      logGroup,
      stream,
      messages.map((message) => ({ timestamp: Date.now(), message })),
    );

  /** Collects non-empty updates until there are `wanted` or the session ends. */
  async function updates(
    options: LiveOptions,
    onStart: () => void,
    wanted = Infinity,
  ): Promise<readonly LiveUpdate[]> {
    const found: LiveUpdate[] = [];
    let hasBegun = false;
    for await (const update of source.liveTail(cluster, options)) {
      if (!hasBegun) onStart();
      hasBegun = true;
      if (update.events.length > 0) found.push(update);
      if (found.length >= wanted) break;
    }
    return found;
  }

  const texts = (found: readonly LiveUpdate[]): readonly string[] =>
    found.flatMap(({ events }) => events.map(({ event: { message } }) => message));

  it('receives the events of all streams or of named ones', async () => {
    await start();
    const write = (): void => {
      send('hsm-b', 'of b');
      send('hsm-a', 'of a ☃', 'more');
    };

    assert.deepEqual(texts(await updates({}, write, 1)), ['of b', 'of a ☃', 'more']);
    assert.deepEqual(texts(await updates({ streams: ['hsm-a'] }, write, 1)), ['of a ☃', 'more']);
  });

  it('passes stream names to the service only if there are at most a hundred', async () => {
    await start();
    for (const [count, expectedNames] of [
      [100, 100],
      [101, undefined],
    ] as const) {
      const streams = Array.from({ length: count }, (_, index) => `hsm-${index}`);
      await updates({ streams }, () => send('hsm-0', 'a'), 1);
      const { input } = endpoint.requests.at(-1) ?? assert.fail();
      assert.equal((input as { logStreamNames?: string[] }).logStreamNames?.length, expectedNames);
    }
  });

  it('filters by a pattern at the service, so that matches are not sampled', async () => {
    await start({ liveTail: { perUpdate: 2 } });
    const write = (): void => send('hsm-a', 'fine', 'fine', 'fine', 'HSM Error');
    const [update] = await updates({ pattern: '"HSM Error"' }, write, 1);
    assert.deepEqual([texts(update ? [update] : []), update?.isSampled], [['HSM Error'], false]);
  });

  it('marks an update as sampled if it has too many events', async () => {
    await start({ liveTail: { perUpdate: 2 } });

    const [update] = await updates({}, () => send('hsm-a', '1', '2', '3'), 1);

    assert.deepEqual([update?.events.length, update?.isSampled], [2, true]);
  });

  it('ends without an error when the session times out', async () => {
    await start({ liveTail: { sessionMs: 50 } });

    assert.deepEqual(texts(await updates({}, () => send('hsm-a', 'a'))), ['a']);
    assert.equal(endpoint.live.count, 0);
  });

  it('throws a temporary error when the connection is cut', async () => {
    await start();

    const cut = updates({}, () => endpoint.live.cut());

    await assert.rejects(cut, (error) => error instanceof HumanError && error.nature === 'passing');
  });

  it('closes the session when the caller stops reading', async () => {
    await start();
    await updates({}, () => send('hsm-a', 'a'), 1);
    await until('the session has ended', () => endpoint.live.count === 0);
  });

  for (const [what, options, fault, sentence] of [
    [
      'the endpoint does not support it',
      { liveTail: { isKnown: false } },
      undefined,
      /no Live Tail/,
    ],
    ['a policy does not allow it', {}, { kind: 'accessDenied' }, /do not allow logs:StartLiveTail/],
    [
      'a VPC endpoint policy denies it',
      {},
      { kind: 'accessDenied', reason: 'with an explicit deny in a VPC endpoint policy' },
      /^A VPC endpoint policy denies logs:StartLiveTail .* ask the network administrator/,
    ],
  ] as const) {
    it(`is unavailable when ${what}`, async () => {
      await start(options);
      if (fault !== undefined) endpoint.faults.add(fault, { operation: 'StartLiveTail' });

      const refused = updates({}, () => undefined);

      await assert.rejects(
        refused,
        (error) =>
          error instanceof HumanError &&
          error.nature === 'unavailable' &&
          sentence.test(error.message),
      );
    });
  }

  for (const region of ['us-gov-west-1', 'cn-north-1']) {
    it(`fails without a request in ${region}, which has no Live Tail`, async () => {
      await start();
      source = new CloudWatchSource({ name: 'far', region });

      const refused = updates({}, () => undefined);

      await assert.rejects(refused, {
        message: `CloudWatch Logs has no Live Tail in region ${region}.`,
      });
    });
  }
});
