import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { applyRetention, type HsmLives, seedLives } from '../../../fixtures/cluster/expiringGroup';
import { seedScript } from '../../../fixtures/cluster/seededScript';
import { temporaryFolder } from '../../../host/temporaryFolder';
import { until } from '../../../host/until';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runCommand } from '../fakeIo';

const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';
const expired = /keeps events for 30 days, so those before [\d :-]+ UTC have expired\./;
const oldest = /The oldest event that is left is from ([\d :-]+) UTC\. Earlier ones have expired\./;

const commands: readonly (readonly string[])[] = [
  ['fetch'],
  ['fetch', '--tail', '500'],
  ['fetch', '--where', 'user:bob'],
  ['decode'],
  ['decode', '--limit', '1'],
  ['summary'],
  ['count', '--by', 'hsm'],
  ['search', '--failed'],
  ['tail', '--until', '2h'],
  ['tail', '--until', '2h', '--tail', '500'],
  ['audit', '--no-cloudtrail'],
];

describe('the note on expired events', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint(group, (started) => (endpoint = started));

  function seed(lives: HsmLives): void {
    seedLives(endpoint, group, lives);
    applyRetention(endpoint, group, 30);
  }
  const countSettingsRequests = (): number =>
    endpoint.requests.filter(({ operation }) => operation === 'DescribeLogGroups').length;

  for (const command of commands) {
    const name = command.join(' ');

    it(`is printed once by ${name} if --since reaches before the retention @slow`, async () => {
      seed({ a: [60, 0] });
      const { code, stdout, stderr } = await run([...command, '--since', '50d']);
      assert.equal(stderr.split(expired).length - 1, 1, stderr);
      assert.doesNotMatch(stdout, expired);
      assert.equal(code, 0);
      // Live Tail looks the log group up for its ARN.
      if (command[0] !== 'tail') assert.equal(countSettingsRequests(), 1);
    });

    it(`is printed once by ${name} if all events have expired @slow`, async () => {
      seed({ a: [100, 90] });
      const isSearch = command[0] === 'tail' && !command.includes('--tail');
      const { stderr } = await run([...command, ...(isSearch ? ['--since', '3h'] : [])]);
      assert.equal(stderr.split(expired).length - 1, 1, stderr);
    });

    it(`is not printed by ${name} within the retention, though a replaced HSM’s events have expired @slow`, async () => {
      seed({ a: [60, 0], b: [100, 90] });
      const isWhole = !['tail', 'search'].includes(command[0]!);
      for (const period of [['--since', '30d'], ['--since', '7d'], ...(isWhole ? [[]] : [])]) {
        const { stderr } = await run([...command, ...period]);
        assert.doesNotMatch(stderr, /expired/, period.join(' '));
      }
    });
  }

  it('costs no request for the retention while earlier events exist', async () => {
    seed({ a: [60, 0] });
    for (const command of [['fetch'], ['search', '--failed'], ['decode']])
      await run([...command, '--since', '7d']);
    assert.equal(countSettingsRequests(), 0);
  });

  it('explains a stream that was chosen by its name, and keeps the exit code', async () => {
    seed({ a: [60, 0], b: [100, 90] });
    const { code, stdout, stderr } = await run(['fetch', '--stream', 'hsm-bbbbbbbbbbb']);
    assert.deepEqual([code, stdout], [0, '']);
    assert.match(stderr, expired);
  });

  it('replaces the advice of search to go further back, unless that would help', async () => {
    seed({ a: [60, 0] });
    const advises = async (since: string): Promise<boolean> =>
      (await run(['search', '--failed', '--since', since])).stderr.includes('further back');
    assert.deepEqual(
      [await advises('7d'), await advises('30d'), await advises('50d')],
      [true, false, false],
    );
  });

  it('looks past the streams of new HSMs for earlier events', async () => {
    seedLives(endpoint, group, { a: [2, 0], b: [2, 0], c: [2, 0], d: [2, 0], e: [33, 2] });
    // CloudWatch has not yet deleted the oldest events.
    endpoint.store.group(group).retentionInDays = 30;
    for (const since of ['3d', '32d']) {
      const { stderr } = await run(['search', '--failed', '--since', since]);
      assert.match(stderr, /--since searches further back/);
      assert.doesNotMatch(stderr, /expired/);
    }
  });

  it('names the retention to someone who may only search', async () => {
    seed({ a: [60, 0] });
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
    const { stderr } = await run(['search', '--failed', '--since', '50d']);
    assert.match(stderr, expired);
    assert.doesNotMatch(stderr, /further back/);
    assert.doesNotMatch((await run(['search', '--failed'])).stderr, /expired/);
  });

  it('says that a log group has no streams', async () => {
    endpoint.store.createGroup(group).retentionInDays = 30;
    for (const command of [['fetch'], ['decode'], ['search', '--failed']]) {
      const { stderr } = await run(command);
      assert.match(stderr, /The log group has no log streams\./);
      assert.doesNotMatch(stderr, /expired|further back/);
    }
  });

  it('names no days if the retention was raised after the events had expired', async () => {
    seedLives(endpoint, group, { a: [20, 10] });
    applyRetention(endpoint, group, 1);
    applyRetention(endpoint, group, 400);
    const { stderr } = await run(['fetch']);
    assert.match(stderr, /The last event was at [\d :-]+ UTC, and has expired\.\n$/);
  });

  it('names a replaced HSM whose period is empty, after the retention was raised', async () => {
    seed({ a: [10, 0], b: [100, 90] });
    applyRetention(endpoint, group, 365);
    const gone = /The last event of hsm-bbbbbbbbbbb was at [\d :-]+ UTC, and has expired\./;
    for (const command of [['fetch'], ['count', '--by', 'hsm'], ['search', '--failed']]) {
      const stderrOf = async (...period: readonly string[]): Promise<string> =>
        (await run([...command, ...period])).stderr;
      assert.match(await stderrOf('--since', '100d', '--until', '80d'), gone);
      assert.match(await stderrOf('--since', '100d'), oldest);
      assert.doesNotMatch(await stderrOf('--since', '80d', '--until', '70d'), /expired/);
    }
  });

  it('names an expired last event once in a tail', async () => {
    seed({ a: [100, 90] });
    applyRetention(endpoint, group, 365);
    const { stderr } = await run(['tail', '--since', '99d', '--until', '80d']);
    assert.equal(stderr.split('has expired').length - 1, 1, stderr);
  });

  it('is left out if a stream has an event that the list does not show yet', async () => {
    seed({ a: [50, 40], b: [60, 50] });
    applyRetention(endpoint, group, 365);
    seedScript(endpoint, group, ['0 b 41.1 LOGIN bob'], Date.now() - 20 * 60_000);
    const { stderr } = await run(['search', '--failed', '--since', '10m']);
    assert.match(stderr, /further back/);
    assert.doesNotMatch(stderr, /expired/);
  });

  it('calls no event of an unasked stream expired', async () => {
    const lives = {
      a: [5, 0],
      b: [10, 5],
      c: [15, 10],
      d: [20, 15],
      e: [25, 20],
      f: [90, 80],
    } as const;
    seedLives(endpoint, group, lives);
    const { stderr } = await run(['search', '--failed', '--since', '90d', '--until', '70d']);
    assert.doesNotMatch(stderr, /expired/);
  });

  it('gives no advice to go further back if many replaced HSMs have only expired events', async () => {
    seed({ a: [10, 0], b: [110, 100], c: [120, 110], d: [130, 120], e: [140, 130], f: [150, 140] });
    const { stderr } = await run(['search', '--failed', '--since', '50d']);
    assert.match(stderr, /Nothing was found/);
    assert.doesNotMatch(stderr, /further back/);
  });

  it('is left out if the retention cannot be read', async () => {
    seed({ a: [100, 90] });
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeLogGroups' });
    const { code, stderr } = await run(['fetch']);
    assert.deepEqual([code, stderr], [0, 'cloudhsm-logs: There are no events.\n']);
  });

  it('is left out for a period that the cache has, even if no event of it matches @slow', async () => {
    const folder = await temporaryFolder('cloudhsm-expired');
    try {
      seedLives(endpoint, group, { a: [60, 0] });
      const cached = ['decode', '--cache', folder.path];
      assert.equal((await run(cached)).code, 0);
      applyRetention(endpoint, group, 30);
      const search = ['--since', '50d', '--until', '40d', '--where', 'is:failed'];
      assert.doesNotMatch((await run([...cached, ...search])).stderr, /expired/);
      assert.match((await run(['decode', ...search])).stderr, expired);
    } finally {
      await folder.remove();
    }
  });
});

/** Stores the events that a retention of 8 days has left, and raises it to 90. */
function seedRaised(endpoint: Endpoint, lives: HsmLives): void {
  seedLives(endpoint, group, lives);
  applyRetention(endpoint, group, 8);
  applyRetention(endpoint, group, 90);
}

describe('the note on expired events, after the retention was raised', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint(group, (started) => (endpoint = started));
  const of90Days = /keeps events for 90 days, so those before/;

  function formatFirstEvent(): string {
    const first = endpoint.store.group(group).streams.get('hsm-aaaaaaaaaaa')!.events.at(0)!;
    return new Date(first.timestamp).toISOString().slice(0, 16).replace('T', ' ');
  }

  for (const command of commands) {
    it(`names the oldest event once in ${command.join(' ')}, unless the period is after the loss @slow`, async () => {
      seedRaised(endpoint, { a: [130, 0] });
      for (const since of ['120d', '60d']) {
        const { code, stderr } = await run([...command, '--since', since]);
        assert.deepEqual([code, oldest.exec(stderr)?.[1]], [0, formatFirstEvent()], stderr);
        assert.equal(stderr.split('expired').length - 1, 1, stderr);
      }
      assert.doesNotMatch((await run([...command, '--since', '7d'])).stderr, /expired/);
    });
  }

  it('names the oldest event for a period among the lost days, in which an HSM was replaced @slow', async () => {
    seedRaised(endpoint, { a: [130, 0], b: [130, 40] });
    for (const command of [['fetch'], ['count', '--by', 'hsm'], ['search', '--failed'], ['tail']]) {
      const { stderr } = await run([...command, '--since', '60d', '--until', '30d']);
      assert.equal(oldest.exec(stderr)?.[1], formatFirstEvent(), stderr);
    }
  });

  it('names the retention to someone who may only search', async () => {
    seedRaised(endpoint, { a: [130, 0] });
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
    assert.match((await run(['search', '--failed', '--since', '120d'])).stderr, of90Days);
  });

  it('names the retention instead of asking a fifth stream @slow', async () => {
    seedRaised(endpoint, { a: [130, 0], b: [130, 0], c: [130, 0], d: [130, 0], e: [130, 0] });
    assert.match((await run(['search', '--failed', '--since', '120d'])).stderr, of90Days);
    const reads = endpoint.requests.filter(({ operation }) => operation === 'GetLogEvents');
    assert.equal(reads.length, 4);
  });

  it('does not take the start of a tail for an event', async () => {
    seedRaised(endpoint, { a: [130, 40] });
    const connection = ['--region', 'us-east-1', '--endpoint', endpoint.url];
    let interrupt = (): void => undefined;
    const onInterrupt = (interrupted: () => void) => {
      interrupt = interrupted;
      return () => undefined;
    };
    const tail = runCommand(['tail', group, '--since', '120d', ...connection], {}, { onInterrupt });
    await until('the tail has begun', () =>
      endpoint.requests.some(({ operation }) => /StartLiveTail|FilterLogEvents/.test(operation)),
    ).finally(() => interrupt());
    const { stderr } = await tail;
    assert.match(stderr, of90Days);
    assert.doesNotMatch(stderr, oldest);
  });

  it('names the oldest event of a cache that was filled before the retention was shortened @slow', async () => {
    const folder = await temporaryFolder('cloudhsm-expired');
    try {
      seedRaised(endpoint, { a: [130, 0] });
      const cached = ['summary', '--cache', folder.path];
      await run(cached);
      const firstEvent = formatFirstEvent();
      applyRetention(endpoint, group, 3);
      const { stderr } = await run([...cached, '--since', '60d']);
      assert.equal(oldest.exec(stderr)?.[1], firstEvent, stderr);
    } finally {
      await folder.remove();
    }
  });
});

describe('the note on expired events, if AWS lists the oldest event that is left as the first', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint(group, (started) => (endpoint = started), {
    movesFirstEvent: true,
  });

  it('names only the retention, because nothing shows that it was raised @slow', async () => {
    seedRaised(endpoint, { a: [130, 0] });
    for (const command of [['fetch'], ['summary'], ['search', '--failed']]) {
      const stderrOf = async (since: string): Promise<string> =>
        (await run([...command, '--since', since])).stderr;
      assert.match(await stderrOf('120d'), /keeps events for 90 days, so those before/);
      assert.doesNotMatch(await stderrOf('60d'), /expired/);
    }
  });
});
