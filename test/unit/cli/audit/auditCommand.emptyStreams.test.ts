import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import type { Endpoint } from '../../../endpoint/server';
import { applyRetention, type HsmLives, seedLives } from '../../../fixtures/cluster/expiringGroup';
import { seedScript } from '../../../fixtures/cluster/seededScript';
import { schemaFaults } from '../../../fixtures/reportSchema';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { type Content, runOnDisk } from '../fakeIo';

const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';
const busy = 'hsm-aaaaaaaaaaa';
const silent = 'hsm-bbbbbbbbbbb';
const dayMs = 86_400_000;

interface Report {
  readonly incidents: readonly { readonly id: string; readonly ongoing: boolean }[];
  readonly findings: readonly Record<'rule' | 'level' | 'sentence', string>[];
  readonly notTested: readonly Record<'rule' | 'reason', string>[];
}

describe('the audit of an HSM whose stream has no events @slow', () => {
  let endpoint: Endpoint;
  let folder: TemporaryFolder;
  let onRequest: ((operation: string | undefined) => void) | undefined;
  const { run } = useGroupEndpoint(group, (started) => (endpoint = started), {
    onRequest: ({ operation }) => onRequest?.(operation),
  });
  beforeEach(async () => {
    onRequest = undefined;
    folder = await temporaryFolder('cloudhsm-empty-streams');
    listHsms({ [busy]: 'ACTIVE', [silent]: 'ACTIVE' });
  });
  afterEach(() => folder.remove());

  function listHsms(states: Readonly<Record<string, string>>): void {
    const { clusters } = endpoint.surroundings;
    const Hsms = Object.entries(states).map(([HsmId, State]) => ({
      HsmId,
      State,
      AvailabilityZone: 'us-east-1a',
    }));
    clusters[0] = { ...clusters[0]!, Hsms };
  }

  function seed(lives: HsmLives = { a: [60, 0], b: [60, 31] }): void {
    seedLives(endpoint, group, lives);
    applyRetention(endpoint, group, 30);
  }

  /** Runs a step with the clock set back, and then lets the busy HSM log until now and older events expire. */
  async function runDaysAgo<Result>(days: number, lives: HsmLives, step: () => Promise<Result>) {
    const { now } = Date;
    Date.now = () => now() - days * dayMs;
    try {
      seed(lives);
      return await step();
    } finally {
      Date.now = now;
      const earlier = 4 * lives.a![0];
      const logins = Array.from(
        { length: 4 * days },
        (_, at) => `${at * 21_600} a ${earlier + at + 1}.1 LOGIN bob`,
      );
      seedScript(
        endpoint,
        group,
        [...Array.from({ length: earlier }, () => '0 a 1.1 -'), ...logins],
        Date.now() - days * dayMs,
      );
      applyRetention(endpoint, group, 30);
    }
  }

  async function audit(args: readonly string[] = [], files: Record<string, Content> = {}) {
    const options = ['--no-cloudtrail', '--format', 'json', '--fail-on', 'high', ...args];
    const { code, stdout } = await run(['audit', ...options], files);
    assert.deepEqual(schemaFaults('audit', stdout), []);
    const { incidents, findings, notTested } = JSON.parse(stdout) as Report;
    const isSilence = ({ rule }: { readonly rule: string }): boolean => rule === 'hsm-silent';
    return {
      code,
      incidents,
      silences: findings.filter(isSilence).map(({ level, sentence }) => `${level}: ${sentence}`),
      untested: notTested.filter(isSilence).map(({ reason }) => reason),
    };
  }
  const countListRequests = (): number =>
    endpoint.requests.filter(({ operation }) => operation === 'DescribeClusters').length;
  const reported = [`high: ${silent} is in service, but its log stream has no events.`];

  it('reports it as silent after its last event has expired', async () => {
    seed();
    const { code, silences, incidents, untested } = await audit();
    assert.deepEqual(untested, []);
    assert.deepEqual([code, silences, incidents[0]?.ongoing], [1, reported, true]);
    assert.deepEqual((await audit(['--since', '2d'])).silences, reported);
  });

  it('reports one that has never logged, once its stream is over two days old', async () => {
    seed({ a: [10, 0] });
    for (const [days, expected] of [
      [1.9, []],
      [2.1, reported],
    ] as const) {
      endpoint.store.createStream(endpoint.store.group(group), silent, Date.now() - days * dayMs);
      assert.deepEqual((await audit()).silences, expected);
      endpoint.store.deleteStream(group, silent);
    }
  });

  /** Reviews the silence as it was 35 days ago, and returns the rules file. */
  async function reviewEarlierSilence(): Promise<Record<string, Content>> {
    const rules = path.join(folder.path, 'rules.json');
    await runDaysAgo(35, { a: [60, 0], b: [60, 31] }, async () => {
      const { id } = (await audit()).incidents[0]!;
      const review = [
        '--no-cloudtrail',
        '--rules',
        rules,
        '--incident',
        id,
        '--reason',
        'Ticket 7',
      ];
      const connection = ['--region', 'us-east-1', '--endpoint', endpoint.url];
      await runOnDisk(['review', group, ...review, ...connection]);
    });
    return { 'rules.json': readFileSync(rules, 'utf8') };
  }

  it('stays closed by a review, also after all events of that time have expired', async () => {
    const files = await reviewEarlierSilence();
    assert.deepEqual([(await audit()).code, (await audit()).silences], [1, reported]);
    assert.equal((await audit(['--rules', 'rules.json'], files)).code, 0);
  });

  it('opens again if the HSM has logged since the review, and those events have expired', async () => {
    const files = await reviewEarlierSilence();
    seed({ b: [34, 33] });
    assert.equal((await audit(['--rules', 'rules.json'], files)).code, 1);
  });

  it('fails a job with a baseline only once', async () => {
    const options = ['--no-cloudtrail', '--fail-on', 'high'];
    const first = await runDaysAgo(3, { a: [60, 0], b: [60, 31] }, () =>
      run(['audit', ...options, '--format', 'sarif']),
    );
    const next = await run(['audit', ...options, '--baseline', 'last'], { last: first.stdout });
    assert.deepEqual([first.code, next.code], [1, 0]);
  });

  for (const state of ['DELETED', 'DELETE_IN_PROGRESS', 'CREATE_IN_PROGRESS'])
    it(`reports nothing while its state is ${state}`, async () => {
      seed();
      listHsms({ [busy]: 'ACTIVE', [silent]: state });
      const { code, silences } = await audit();
      assert.deepEqual([code, silences], [0, []]);
    });

  it('reports nothing for a period that has ended, or if --stream leaves it out', async () => {
    seed();
    for (const args of [
      ['--until', '1d'],
      ['--stream', busy],
    ]) {
      const { code, silences } = await audit(args);
      assert.deepEqual([code, silences], [0, []]);
    }
    assert.equal(countListRequests(), 0);
  });

  it('reports nothing in an idle cluster, or for logins within one hour', async () => {
    seed({ b: [60, 31] });
    const script = [0, 600, 1200, 1800].map((second, at) => `${second} a ${at + 1}.1 LOGIN bob`);
    seedScript(endpoint, group, script, Date.now() - 5 * dayMs);
    assert.deepEqual((await audit()).silences, []);
  });

  it('reports nothing if a stream could not be read', async () => {
    seed();
    onRequest = (operation) => {
      if (operation === 'GetLogEvents') endpoint.store.group(group).streams.delete(silent);
    };
    const { code, stdout } = await run(['audit', '--no-cloudtrail']);
    assert.equal(code, 2);
    assert.doesNotMatch(stdout, /is in service/);
  });

  it('reports it once if the cache has its last events', async () => {
    seedLives(endpoint, group, { a: [60, 0], b: [60, 31] });
    await audit(['--cache', folder.path]);
    applyRetention(endpoint, group, 30);
    const { silences } = await audit(['--cache', folder.path]);
    assert.equal(silences.length, 1);
    assert.match(silences[0]!, /has been silent for/);
  });

  it('reports it if the time after its cached events has expired unread', async () => {
    const cached = ['--cache', folder.path];
    await runDaysAgo(40, { a: [20, 0], b: [20, 0] }, () => audit(cached));
    assert.deepEqual((await audit(cached)).silences, reported);
  });

  it('reports it if the cache was first filled after its events had expired', async () => {
    seed();
    assert.deepEqual((await audit(['--cache', folder.path])).silences, reported);
  });

  it('names the stream as not tested if CloudHSM refuses its list', async () => {
    seed();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'DescribeClusters' });
    const { code, silences, untested } = await audit();
    assert.deepEqual([code, silences, untested.length], [0, [], 1]);
    assert.match(untested[0]!, /of hsm-bbbbbbbbbbb has no events.*cloudhsm:DescribeClusters/);
  });

  it('names the stream as not tested if CloudHSM does not answer', async () => {
    seed();
    const release = endpoint.faults.hold({ operation: 'DescribeClusters' });
    const { code, untested } = await audit().finally(release);
    assert.equal(code, 0);
    assert.match(untested.join(), /hsm-bbbbbbbbbbb.*did not answer within 5 seconds/);
  });

  it('names an HSM without a stream in a note, and asks for it only with CloudTrail', async () => {
    seed({ a: [10, 0] });
    await audit();
    assert.equal(countListRequests(), 0);
    const { code, stdout } = await run(['audit', '--fail-on', 'medium']);
    assert.deepEqual([code, countListRequests()], [0, 1]);
    assert.match(stdout, /^CloudHSM lists hsm-bbbbbbbbbbb, which has no log stream/m);
    assert.match(stdout, /The HSM may be new, or its stream may have been deleted\./);
  });
});
