import assert from 'node:assert/strict';
import { FetchedStream } from '../../../src/vscode/streams/fetchedStream';
import { RequestRates } from '../../../src/sources/cloudwatch/calls/requestRates';
import { CloudWatchSource } from '../../../src/sources/cloudwatch/cloudWatchSource';
import { asHumanError } from '../../../src/sources/humanError';
import { runInsights, type RunContext } from '../../../src/sources/insights/insightsRun';
import { searchLogs } from '../../../src/sources/search/logSearch';
import { tailEvents } from '../../../src/sources/tail/tail';
import { type Endpoint, startEndpoint } from '../../endpoint/server';
import { EagerClock } from '../../fixtures/eagerClock';
import { type AwsFiles, makeAwsFiles } from '../sources/cloudwatch/awsFiles';
import { type ScratchCache, scratchCache } from '../sources/fetch/scratchCache';
import { createStreamStore, FakeWorkspaceState } from '../vscode/streams/fakeStreamStore';

const startMs = Date.UTC(2026, 2, 12);
const secondMs = 1000;
const cluster = { logGroup: '/aws/cloudhsm/cluster-a', name: 'cluster-a', arn: undefined };
const stored = Array.from({ length: 300 }, (_, index) => ({
  timestamp: startMs + index * secondMs,
  message: `event ${index}`,
}));
const messages = stored.map(({ message }) => message);

describe('when a login expires and is renewed', () => {
  let files: AwsFiles;
  let endpoint: Endpoint;
  let accepted: string[];
  let source: CloudWatchSource;
  let clock: EagerClock;

  const signInAs = (key: string): Promise<void> =>
    files.writeCredentials(
      `[auditor]\naws_access_key_id = ${key}\naws_secret_access_key = secret\n`,
    );
  const expire = (): void => {
    accepted.splice(0, 1, 'AKIASECOND');
  };
  const renew = (): Promise<void> => signInAs('AKIASECOND');

  beforeEach(async () => {
    files = await makeAwsFiles();
    await signInAs('AKIAFIRST');
    accepted = ['AKIAFIRST'];
    clock = new EagerClock(startMs + 1000 * secondMs);
    endpoint = await startEndpoint({
      clock,
      accessKeyIds: accepted,
      pageLimits: { events: 100 },
      insights: { scheduledMs: 0, runningMs: 2000 },
    });
    endpoint.store.seed(cluster.logGroup, 'hsm-a', stored);
    source = new CloudWatchSource(
      { name: 'prod', region: 'us-east-1', endpoint: endpoint.url, profile: 'auditor' },
      { rates: new RequestRates(clock) },
    );
  });
  afterEach(async () => {
    await endpoint.stop();
    await files.remove();
  });

  it('a stream keeps its events and can then load older ones', async () => {
    const scratch: ScratchCache = await scratchCache(clock);
    try {
      const kept = createStreamStore(scratch.cache, new FakeWorkspaceState(), clock);
      const address = { connection: 'prod', logGroup: cluster.logGroup, stream: 'hsm-a' };
      const stream = new FetchedStream(
        address,
        () => source,
        kept,
        () => clock.nowMs(),
      );
      await stream.load();
      assert.equal(stream.eventCount, 100);
      await kept.waitForWrites();
      expire();
      await assert.rejects(stream.loadOlder(), (error) => asHumanError(error).nature === 'signIn');
      assert.equal(stream.eventCount, 100);
      await renew();
      while ((await stream.loadOlder()) > 0);
      assert.equal(stream.text, messages.map((message) => `${message}\n\n`).join(''));
      await kept.waitForWrites();
    } finally {
      await scratch.remove();
    }
  });

  it('a tail waits and misses nothing', async () => {
    const stop = new AbortController();
    const errorMessages: string[] = [];
    const events = tailEvents({
      source,
      cluster,
      sinceMs: () => startMs,
      clock,
      signal: stop.signal,
      onState: ({ trouble }) => {
        if (trouble === undefined) return;
        errorMessages.push(trouble.message);
        void renew();
      },
    });
    const seen: string[] = [];
    for await (const batch of events) {
      seen.push(...batch.map(({ event }) => event.message));
      if (seen.length === stored.length) {
        expire();
        const late = { timestamp: clock.nowMs(), message: 'late' };
        endpoint.store.seed(cluster.logGroup, 'hsm-a', [late]);
      }
      if (seen.includes('late')) stop.abort();
    }
    assert.deepEqual(seen, [...messages, 'late']);
    assert.match(
      errorMessages[0] ?? '',
      /^AWS does not accept the access key of connection "prod"/,
    );
  });

  it('a search reports what it missed, and finds everything the next time @slow', async () => {
    const range = { from: startMs, to: startMs + 300 * secondMs };
    const request = { cluster, query: { text: 'event' }, range };
    const { signal } = new AbortController();
    const context = { clock, random: () => 0, signal };
    const first = await searchLogs(source, request, { ...context, onProgress: expire });
    assert.equal(first.failure?.nature, 'signIn');
    assert.ok(first.unread.length > 0);
    assert.ok(
      stored.every(
        ({ timestamp, message }) =>
          first.events.some((event) => event.message === message) ||
          first.unread.some(({ from, to }) => timestamp >= from && timestamp < to),
      ),
    );
    await renew();
    const { events, failure } = await searchLogs(source, request, context);
    assert.equal(failure, undefined);
    assert.deepEqual(
      events.map(({ message }) => message),
      messages,
    );
  });

  it('a query continues at the service and is started only once', async () => {
    const query = {
      logGroups: [cluster.logGroup],
      text: 'fields @message | sort @timestamp',
      range: { from: startMs, to: startMs + 300 * secondMs },
      limit: 10_000,
    };
    const { signal } = new AbortController();
    const context: RunContext = { clock, random: () => 0, signal, loginTimeout: 60_000 };
    const running = runInsights(source.insights, query, context);
    let step = await running.next();
    expire();
    for (; step.done !== true; step = await running.next()) {
      if (step.value.trouble !== undefined) await renew();
    }
    assert.deepEqual(
      step.value.rows.map(([message]) => message),
      messages,
    );
    assert.equal(endpoint.queries.all.length, 1);
  });
});
