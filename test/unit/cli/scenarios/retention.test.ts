import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import type { Endpoint } from '../../../endpoint/server';
import type { SeedEvent } from '../../../endpoint/store';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { clockText } from '../../../../generators/sample/eventText';
import { projectRoot } from '../../../host/projectPaths';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';

const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';
const hsm = 'hsm-aaaaaaaaaaa';
const dayMs = 86_400_000;
const nowMs = Date.now();

function event(sequence: number, timestamp: number): SeedEvent {
  const usecs = BigInt(timestamp) * 1000n;
  const message = [
    `Time: ${clockText(usecs)}, usecs:${usecs}`,
    `Sequence No : 0x${sequence.toString(16)}`,
    'Reboot counter : 0x1',
    'Command Type(hex) : CN_MGMT_CMD (0x0)',
    'Opcode : CN_APP_FINALIZE (0x2)',
    'Session Handle : 0x1004001',
    'Response : 0:HSM Return: SUCCESS',
    'Log type : MINIMAL_LOG_ENTRY (0)',
  ].join('\n');
  return { timestamp, message };
}

/** One event a day, from some days ago until others, of a log that began 100 days ago. */
function dailyEvents(from: number, to = 0): readonly SeedEvent[] {
  return Array.from({ length: from - to }, (_, at) =>
    event(100 - from + at, nowMs - (from - at) * dayMs + dayMs / 2),
  );
}

describe('a log group whose events expire @slow', () => {
  let endpoint: Endpoint;
  let folder: TemporaryFolder;

  const groupEndpoint = useGroupEndpoint(group, (started) => (endpoint = started), {
    pageLimits: { events: 10 },
    // Only the stream list can reveal an event that arrives later than AWS allows.
    listLagMs: 0,
  });
  beforeEach(async () => {
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
    endpoint.store.seed(group, hsm, []);
    folder = await temporaryFolder('cloudhsm-retention');
  });
  afterEach(() => folder.remove());

  /** From now on, the stream holds just these events, and has just received one. */
  function setStream(
    events: readonly SeedEvent[],
    retention?: number,
    createdMs = nowMs - 100 * dayMs,
  ): void {
    const { store } = endpoint;
    store.deleteStream(group, hsm);
    store.createStream(store.group(group), hsm, createdMs);
    store.seed(
      group,
      hsm,
      events.map((one) => ({ ...one, ingestionTime: Date.now() + 1 })),
    );
    store.group(group).retentionInDays = retention;
  }
  const run = (args: readonly string[], saved = '') => groupEndpoint.run(args, { saved });

  describe('with checkpoints', () => {
    const nextCheckpoint = (saved: string) => run(['checkpoint', '--previous', 'saved'], saved);
    const verify = (saved: string) => run(['verify', '--against', 'saved'], saved);
    async function firstCheckpoint(
      events: readonly SeedEvent[],
      retention?: number,
    ): Promise<string> {
      setStream(events, retention);
      const { stdout } = await run(['checkpoint']);
      assert.deepEqual(schemaFaults('checkpoint', stdout), []);
      return stdout;
    }

    /** As if it had been made some days ago, under a retention of 30 days. */
    const backdate = (saved: string, daysAgo: number): string =>
      saved.replace(
        /"before": ".*"/,
        `"before": "${new Date(nowMs - (30 + daysAgo) * dayMs).toISOString()}"`,
      );

    for (const raised of [365, undefined]) {
      it(`passes after the retention is raised to ${raised ?? 'no limit'}, but not if more is gone`, async () => {
        let saved = backdate(await firstCheckpoint(dailyEvents(40, 10), 30), 10);
        setStream(dailyEvents(30), raised);
        for (const _night of [1, 2]) {
          const { code, stdout } = await verify(saved);
          assert.equal(code, 0, stdout);
          assert.match(stdout, /expired under an earlier retention period/);
          const result = await nextCheckpoint(saved);
          assert.deepEqual([result.code, result.stderr], [0, '']);
          assert.deepEqual(schemaFaults('checkpoint', result.stdout), []);
          saved = result.stdout;
        }
        setStream(dailyEvents(25), raised);
        assert.deepEqual([(await verify(saved)).code, (await nextCheckpoint(saved)).code], [1, 1]);
      });
    }

    it('does not blame an earlier retention for missing events if older ones remain', async () => {
      const saved = backdate(await firstCheckpoint(dailyEvents(60, 40), 30), 40);
      setStream([...dailyEvents(60, 50), ...dailyEvents(45)], 365);
      assert.equal((await verify(saved)).code, 1);
    });

    it('fails once when the retention is shortened, whatever CloudTrail shows', async () => {
      const saved = await firstCheckpoint(dailyEvents(100));
      setStream(dailyEvents(30), 30);
      const shortened = /shortened from never expire to 30 days\. Events that expire early: 70\./;
      assert.match((await verify(saved)).stdout, shortened);
      const audit = await run(['audit', '--checkpoint', 'saved', '--fail-on', 'medium'], saved);
      assert.equal(audit.code, 1);
      assert.match(audit.stdout, shortened);
      const { code, stderr, stdout } = await nextCheckpoint(saved);
      assert.equal(code, 1);
      assert.match(stderr, shortened);
      assert.equal((await nextCheckpoint(stdout)).code, 0);
    });

    describe('once it is empty', () => {
      const hsms = [{ HsmId: hsm, State: 'ACTIVE' }];
      let saved: string;
      beforeEach(async () => {
        saved = backdate(await firstCheckpoint(dailyEvents(40, 35), 30), 10);
        setStream([], 30);
      });

      it('passes night after night if the cluster has no HSM, and says that nothing was compared', async () => {
        for (const _night of [1, 2]) {
          const { code, stdout, stderr } = await verify(saved);
          assert.equal(code, 0);
          assert.match(stderr, /: there are no audit events in it\.\n$/);
          assert.match(stdout, /^Nothing was compared: .* the cluster has no HSM\.$/m);
          assert.doesNotMatch(stdout, /Verified/);
          saved = (await nextCheckpoint(saved)).stdout;
        }
        const json = await run(['verify', '--against', 'saved', '--format', 'json'], saved);
        assert.deepEqual(schemaFaults('verify', json.stdout), []);
        assert.match(json.stdout, /"result":"unchanged".*Nothing was compared/);
      });

      for (const [what, change, reason] of [
        [
          'the cluster has an HSM',
          () => Object.assign(endpoint.surroundings.clusters[0]!, { Hsms: hsms }),
          /The cluster has an HSM/,
        ],
        ['the cluster is not listed', () => endpoint.surroundings.clusters.pop(), /does not list/],
        [
          'its HSMs cannot be listed',
          () => endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' }),
          /not known whether .*cloudhsm:DescribeClusters/,
        ],
      ] as const)
        it(`exits with 2 if ${what}, and says that delivery may be cut off`, async () => {
          change();
          const { code, stdout } = await verify(saved);
          assert.equal(code, 2);
          assert.match(stdout, /delivery of events may be cut off/);
          assert.match(stdout, reason);
        });

      it('exits with 2 for a period, or for the checkpoint of another cluster', async () => {
        const period = await run(['verify', '--against', 'saved', '--since', '60d'], saved);
        const other = await verify(saved.replace('2kzrxm4nwde', 'abcdefghijk'));
        assert.deepEqual([period.code, other.code], [2, 2]);
        assert.match(other.stderr, /Use one of the same cluster/);
      });

      it('exits with 2 if the events have expired only by a shorter retention', async () => {
        saved = await firstCheckpoint(dailyEvents(20, 10), 30);
        setStream([], 1);
        assert.equal((await verify(saved)).code, 2);
      });
    });

    it('passes a retention shortened to a year or more if no event is lost', async () => {
      const saved = await firstCheckpoint(dailyEvents(100));
      setStream(dailyEvents(100), 400);
      assert.equal((await nextCheckpoint(saved)).code, 0);
    });

    it('suggests expiry if a checkpoint does not have the retention, and then adds it', async () => {
      const { retention, ...old } = JSON.parse(await firstCheckpoint(dailyEvents(40), 30)) as {
        retention: object;
      };
      setStream(dailyEvents(30), 365);
      const { code, stdout } = await verify(JSON.stringify(old));
      assert.equal(code, 1);
      assert.match(stdout, /If the retention period used to be shorter/);
      setStream(dailyEvents(30), 30);
      const result = await nextCheckpoint(JSON.stringify(old));
      assert.equal(result.code, 0);
      assert.deepEqual(
        Object.keys((JSON.parse(result.stdout) as { retention: object }).retention),
        Object.keys(retention),
      );
    });
  });

  describe('with --cache', () => {
    const runCached = (...args: readonly string[]) => run([...args, '--cache', folder.path]);
    async function count(): Promise<number> {
      const { stdout, stderr } = await runCached('count', '--by', 'hsm', '--format', 'csv');
      return Number(/,(\d+)/.exec(stdout)?.[1] ?? assert.fail(stdout + stderr));
    }
    const reads = (): number =>
      endpoint.requests.filter(({ operation }) => operation === 'GetLogEvents').length;

    it('keeps expired events, even if the start of the log had expired before the first run', async () => {
      for (const daysAgo of [15, 10, 5, 0]) {
        setStream(dailyEvents(30 + daysAgo, daysAgo), 30);
        assert.equal(await count(), 45 - daysAgo);
      }
    });

    it('keeps what has expired when a whole stream is read again', async () => {
      setStream(dailyEvents(100, 1));
      await count();
      setStream([...dailyEvents(30, 1), event(500, nowMs - 25 * dayMs)], 30);
      assert.equal(await count(), 100);
    });

    it('finds a late event that fills no gap beside a newer one, by reading 14 days again', async () => {
      setStream(dailyEvents(100, 1));
      await count();
      setStream([...dailyEvents(100), event(500, nowMs - 13 * dayMs)]);
      const before = reads();
      assert.equal(await count(), 101);
      assert.ok(reads() - before <= 3, `${reads() - before} requests`);
    });

    it('finds late events in a stream that was empty', async () => {
      setStream([]);
      await runCached('state');
      setStream(dailyEvents(5));
      assert.equal(await count(), 5);
    });

    it('reports a gap as missing, not expired, if no time has passed since the last run', async () => {
      setStream(dailyEvents(80, 50), 30);
      await count();
      setStream(dailyEvents(30), 30);
      assert.match((await runCached('audit')).stdout, /^high: 20 events are missing/m);
    });

    it('says that a cached stream was deleted or recreated, until its cache folder is removed', async () => {
      setStream(dailyEvents(20, 10));
      await count();
      setStream(dailyEvents(10), undefined, nowMs - 10 * dayMs);
      const { stderr } = await runCached('state');
      const [, old = ''] =
        /hsm-a+ was deleted after it was cached.* read from (.*)\./.exec(stderr) ??
        assert.fail(stderr);
      assert.equal(await count(), 20);
      fs.rmSync(old, { recursive: true });
      assert.doesNotMatch((await runCached('state')).stderr, /was deleted/);
    });

    it('keeps the expired events in a cache of version 0.1.0', async () => {
      setStream([]);
      await runCached('state');
      // The name of a stream's folder depends on the port of the endpoint.
      const root = path.join(folder.path, 'cloudhsm-logs-cache');
      const [label] = fs.globSync('*/stream.json', { cwd: root });
      const streamFolder = path.join(root, path.dirname(label!));
      fs.rmSync(streamFolder, { recursive: true });
      fs.cpSync(path.join(projectRoot, 'test/fixtures/released/cache'), streamFolder, {
        recursive: true,
      });
      setStream([event(8, nowMs)], 30);
      assert.equal(await count(), 4);
      assert.doesNotMatch((await runCached('state')).stderr, /damaged|expired before/);
      assert.ok(fs.existsSync(path.join(streamFolder, 'stream.json')));
    });
  });
});
