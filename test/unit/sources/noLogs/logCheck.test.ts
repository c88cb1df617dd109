import assert from 'node:assert/strict';
import type { ClusterFacts, HealthSource } from '../../../../src/sources/model/healthSource';
import { HumanError } from '../../../../src/sources/humanError';
import type { CheckStep } from '../../../../src/sources/noLogs/checkStep';
import { runLogChecks, summarizeSteps } from '../../../../src/sources/noLogs/logCheck';
import type { LogSource, SearchOptions } from '../../../../src/sources/model/logSource';
import type { Cluster, LogStream } from '../../../../src/sources/model/logGroup';
import { SampleSource } from '../../../../src/sources/sample/sampleSource';

const nowMs = Date.UTC(2026, 2, 12);
const cluster: Cluster = {
  logGroup: '/aws/cloudhsm/cluster-abcdefghij2',
  name: 'cluster-abcdefghij2',
  arn: undefined,
};
const hsm = { state: 'ACTIVE', stateMessage: undefined, zone: undefined, address: undefined };
const facts: ClusterFacts = {
  id: 'cluster-abcdefghij2',
  state: 'ACTIVE',
  stateMessage: undefined,
  hsmType: 'hsm1.medium',
  mode: undefined,
  createdMs: undefined,
  hsms: [
    { id: 'hsm-a', ...hsm },
    { id: 'hsm-b', ...hsm },
  ],
};
const stream = (name: string, lastEventTime: number | undefined): LogStream => ({
  cluster,
  name,
  kind: 'hsm',
  arn: undefined,
  lastEventTime,
});

interface Account {
  readonly facts: ClusterFacts | undefined;
  readonly role: string | undefined;
  readonly groups: readonly Cluster[];
  readonly streams: readonly LogStream[];
  /** The times of the newest events, where they are not those of the list. */
  readonly newest?: (stream: string) => number | undefined;
  /** Denied IAM actions. */
  readonly denied: readonly string[];
}

const healthy: Account = {
  facts,
  role: 'arn:aws:iam::123456789012:role/aws-service-role/cloudhsm.amazonaws.com/AWSServiceRoleForCloudHSM',
  groups: [cluster],
  streams: [stream('hsm-a', nowMs - 3_600_000), stream('hsm-b', nowMs - 7_200_000)],
  denied: [],
};

/* oxlint-disable typescript/require-await -- the contract is asynchronous, this is at hand */
function sourceOf(account: Account): LogSource {
  const requirePermission = (action: string): void => {
    if (account.denied.includes(action)) throw new HumanError(`You may not do ${action}.`);
  };
  const health: Partial<HealthSource> = {
    async facts() {
      requirePermission('cloudhsm:DescribeClusters');
      return account.facts;
    },
    async serviceRole() {
      requirePermission('iam:GetRole');
      return account.role;
    },
  };
  return {
    health: () => Promise.resolve(health as HealthSource),
    async *clusters() {
      requirePermission('logs:DescribeLogGroups');
      yield { items: account.groups, hasMore: false };
    },
    async *streams(_cluster, _signal, start = '') {
      requirePermission('logs:DescribeLogStreams');
      if (account.groups.length === 0) throw new HumanError('There is no such log group.');
      const left = account.streams.filter(({ name }) => name.startsWith(start));
      do yield { items: left.splice(0, 50), hasMore: left.length > 0 };
      while (left.length > 0);
    },
    async *read({ name }) {
      requirePermission('logs:GetLogEvents');
      const listed = account.streams.find((one) => one.name === name)?.lastEventTime;
      const timestamp = account.newest ? account.newest(name) : listed;
      yield {
        events: timestamp === undefined ? [] : [{ timestamp, message: 'x' }],
        next: undefined,
      };
    },
  };
}
/* oxlint-enable typescript/require-await */

const check = (account: Partial<Account> = {}): Promise<readonly CheckStep[]> =>
  runLogChecks({
    cluster,
    source: sourceOf({ ...healthy, ...account }),
    region: 'eu-central-1',
    profile: 'audit or',
    nowMs,
  });

const outcomes = (steps: readonly CheckStep[]): string =>
  steps.map(({ outcome }) => outcome.charAt(0)).join('');

describe('the check of why there are no logs', () => {
  it('passes every step of a cluster whose logs are there', async () => {
    const all = await check();
    assert.equal(outcomes(all), 'ppppppp');
    assert.match(summarizeSteps(all), /^Nothing is wrong/);
    const source = new SampleSource();
    for await (const { items } of source.clusters()) {
      const [sample] = items;
      assert.ok(sample);
      const steps = await runLogChecks({
        cluster: sample,
        source,
        region: undefined,
        profile: undefined,
        nowMs,
      });
      assert.ok(!outcomes(steps).includes('f'), outcomes(steps));
    }
  });

  it('points to the first failed step, with a remedy and an AWS CLI command', async () => {
    const gone = await check({ facts: undefined, role: undefined, groups: [], streams: [] });
    assert.equal(outcomes(gone), 'fffuuuu');
    assert.match(summarizeSteps(gone), /^Start with the first step that failed/);
    assert.match(gone[0]!.finding, /no cluster cluster-abcdefghij2 in eu-central-1/);
    assert.equal(
      gone[0]!.command,
      "aws cloudhsmv2 describe-clusters --region eu-central-1 --profile 'audit or'",
    );
    assert.match(gone[1]!.remedy ?? '', /service-linked role/);
    assert.match(gone[2]!.command ?? '', /create-service-linked-role/);
  });

  it('assumes that a cluster with recent events exists, even if CloudHSM does not list it', async () => {
    const [step] = await check({ facts: undefined, streams: [stream('hsm-a', nowMs - 1000)] });
    assert.equal(step!.outcome, 'unknown');
    assert.match(step!.finding, /does not list cluster .* it exists\.$/);
  });

  it('reports a cluster that has no HSM or is not initialized', async () => {
    const [without] = await check({ facts: { ...facts, hsms: [] } });
    assert.match(without!.finding, /has no HSM/);
    const [uninitialized] = await check({ facts: { ...facts, state: 'UNINITIALIZED' } });
    assert.equal(uninitialized!.outcome, 'failed');
    assert.match(uninitialized!.finding, /UNINITIALIZED/);
  });

  it('does not suggest creating an HSM in a deleted cluster', async () => {
    const [first] = await check({ facts: { ...facts, state: 'DELETED', hsms: [] } });
    assert.equal(first?.outcome, 'failed');
    assert.match(first.finding, /is DELETED: nothing writes a log any more/);
    assert.equal(first.command, undefined);
  });

  it('names the HSMs that have no log stream', async () => {
    const steps = await check({ streams: [stream('hsm-a', nowMs)] });
    assert.equal(outcomes(steps), 'pppfppp');
    assert.match(steps[3]!.finding, /hsm-b/);
  });

  it('infers the role from the log group if iam:GetRole is denied', async () => {
    const step = (steps: readonly CheckStep[]): string => steps[2]!.finding;
    const had = /^You may not do iam:GetRole\. The log group shows that CloudHSM has had the role/;
    assert.match(step(await check({ denied: ['iam:GetRole'] })), had);
    const without = await check({ denied: ['iam:GetRole'], groups: [], streams: [] });
    assert.equal(step(without), 'You may not do iam:GetRole.');
    assert.match(
      without[2]!.command ?? '',
      /^aws iam get-role --role-name AWSServiceRoleForCloudHSM/,
    );
  });

  it('distinguishes empty streams from expired events', async () => {
    const silent = await check({
      streams: [stream('hsm-a', undefined), stream('hsm-b', undefined)],
    });
    assert.equal(outcomes(silent), 'pppppfp');
    assert.match(silent[5]!.finding, /No HSM in the cluster has logged an event/);
    const old = nowMs - 40 * 86_400_000;
    const expired = await check({
      groups: [{ ...cluster, retentionDays: 30 }],
      streams: [stream('hsm-a', old), stream('hsm-b', old)],
    });
    assert.equal(outcomes(expired), 'pppppfp');
    assert.match(expired[4]!.finding, /after 30 days/);
    assert.match(expired[5]!.finding, /40 days ago, and has expired/);
  });

  it('continues if any one permission is missing, and names it', async () => {
    const expected: Readonly<Record<string, string>> = {
      'cloudhsm:DescribeClusters': 'uppuppp',
      'iam:GetRole': 'ppupppp',
      'logs:DescribeLogGroups': 'puppupp',
      'logs:DescribeLogStreams': 'pppupuu',
      'logs:GetLogEvents': 'pppppuf',
    };
    for (const [action, outcome] of Object.entries(expected)) {
      const steps = await check({ denied: [action] });
      assert.equal(outcomes(steps), outcome, action);
      assert.ok(steps.some(({ finding }) => finding.includes(action)));
    }
  });

  it('does not report a temporary failure as a missing permission', async () => {
    const throttled: LogSource = {
      ...sourceOf(healthy),
      // oxlint-disable-next-line require-yield, typescript/require-await -- it fails at once
      async *read() {
        throw new HumanError('Too many requests.', 'retry', { nature: 'passing' });
      },
    };
    const checkOptions = {
      cluster,
      source: throttled,
      region: undefined,
      profile: undefined,
      nowMs,
    };
    const step = (await runLogChecks(checkOptions)).at(-1);
    assert.equal(step?.outcome, 'unknown');
    assert.match(step.remedy ?? '', /again in a minute/);
  });

  it('does not pass a cluster in which an HSM has long been silent', async () => {
    const dayMs = 86_400_000;
    const silent = await check({
      streams: [stream('hsm-a', nowMs), stream('hsm-b', nowMs - 9 * dayMs)],
    });
    assert.equal(outcomes(silent), 'pppppup');
    assert.match(
      silent[5]!.finding,
      /^The newest event is from .* Silent for more than a week: hsm-b\.$/,
    );
    const both = await check({
      streams: [stream('hsm-a', nowMs - 200 * dayMs), stream('hsm-b', nowMs - 201 * dayMs)],
    });
    assert.match(summarizeSteps(both), /^Nothing failed, but some steps could not be checked/);
    assert.match(both[5]!.finding, /200 days ago\. Silent for more than a week: hsm-a, hsm-b\.$/);
    const never = await check({ streams: [stream('hsm-a', nowMs), stream('hsm-b', undefined)] });
    assert.equal(outcomes(never), 'pppppup');
    const unsure = await check({
      denied: ['cloudhsm:DescribeClusters'],
      streams: [stream('hsm-a', nowMs), stream('hsm-b', nowMs - 90 * dayMs)],
    });
    assert.equal(unsure[5]!.outcome, 'passed', 'the silent one is most likely gone');
  });

  it('uses the times of the events themselves, not those in the stream list', async () => {
    const streams = [stream('hsm-a', nowMs - 40 * 86_400_000), stream('hsm-b', undefined)];
    const lagging = { streams, groups: [{ ...cluster, retentionDays: 30 }], newest: () => nowMs };
    assert.equal(outcomes(await check(lagging)), 'ppppppp');
    assert.match((await check({ ...lagging, facts: undefined }))[0]!.finding, /it exists\.$/);
    const expired = await check({ ...lagging, newest: () => undefined });
    assert.equal(expired[5]!.finding, 'All events of the HSMs have expired.');
  });

  it('finds the current HSMs among hundreds of streams, and reads only a few', async () => {
    const ended = Array.from({ length: 400 }, (_, n) => stream(`hsm-${n}`, 2));
    const streams = [...ended, stream('hsm-a', 1), stream('hsm-b', 1)];
    let reads = 0;
    const newest = (name: string): number => {
      reads++;
      return /\d/.test(name) ? 2 : nowMs;
    };
    assert.equal(outcomes(await check({ streams, newest })), 'ppppppp');
    assert.equal(reads, 3);
    const step = (await check({ streams, newest, denied: ['cloudhsm:DescribeClusters'] }))[5]!;
    assert.deepEqual([step.outcome, reads], ['unknown', 3 + 29]);
    assert.match(step.finding, /^Only 28 of the streams were asked/);
  });

  it('checks only the streams of existing HSMs', async () => {
    const others = [
      stream('hsm-gone', nowMs),
      { ...stream('audit-certificates', nowMs), kind: 'certificates' as const },
    ];
    const living = [stream('hsm-a', undefined), stream('hsm-b', undefined)];
    const steps = await check({ streams: [...others, ...living] });
    assert.equal(outcomes(steps), 'pppppfp');
    assert.match(steps[5]!.finding, /No HSM in the cluster has logged an event/);
    const unsure = await check({ denied: ['cloudhsm:DescribeClusters'], streams: others });
    assert.equal(outcomes(unsure), 'uppuppp', 'which HSMs there are is not known');
  });

  it('tries a search if the source supports it', async () => {
    const searched: SearchOptions[] = [];
    const source: LogSource = {
      ...sourceOf(healthy),
      // oxlint-disable-next-line typescript/require-await -- the contract is asynchronous, this is at hand
      async *search(_cluster, options) {
        searched.push(options);
        yield { items: [], next: 'more' };
      },
    };
    const checkOptions = { cluster, source, region: undefined, profile: undefined, nowMs };
    const steps = await runLogChecks(checkOptions);
    assert.equal(outcomes(steps), 'pppppppp');
    assert.match(steps[7]!.finding, /not tested: logs:StartLiveTail, logs:StartQuery, /);
    assert.deepEqual(
      searched.map(({ streams, pattern, range }) => [streams, pattern, range.to - range.from]),
      [[['hsm-a'], '', 120_000]],
      'a page of two minutes',
    );
    source.search = () => {
      throw new HumanError('You may not do logs:FilterLogEvents.');
    };
    const denied = await runLogChecks(checkOptions);
    assert.equal(outcomes(denied), 'pppppppf');
    assert.match(denied[7]!.finding, /FilterLogEvents/);
  });

  it('gives the age of the newest event, and names the permission needed to see the retention', async () => {
    const newest = async (days: number): Promise<string> =>
      (await check({ streams: [stream('hsm-a', nowMs - days * 86_400_000)] }))[5]!.finding;
    assert.match(await newest(0), /, less than a day ago\.$/);
    assert.match(await newest(1), /, 1 day ago\.$/);
    assert.match(await newest(2), /, 2 days ago\.$/);
    const [, , , , retention] = await check({ denied: ['logs:DescribeLogGroups'] });
    assert.match(retention!.finding, /logs:DescribeLogGroups/);
  });

  it('expects no stream from an HSM that is being created, and reports a cluster that is not activated', async () => {
    const newHsm = { id: 'hsm-new', ...hsm, state: 'CREATE_IN_PROGRESS' };
    const young = await check({ facts: { ...facts, hsms: [...facts.hsms, newHsm] } });
    assert.equal(outcomes(young), 'ppppppp');
    assert.match(young[3]!.finding, /hsm-new is CREATE_IN_PROGRESS and has none\.$/);
    const [, , , none] = await check({ facts: { ...facts, hsms: [] } });
    assert.deepEqual([none?.outcome, none?.finding], ['unknown', 'The cluster has no HSM.']);
    const [first] = await check({ facts: { ...facts, state: 'INITIALIZED' } });
    assert.equal(first?.outcome, 'failed');
    assert.match(first.finding, /not activated/);
  });

  it('ends when it is cancelled', async () => {
    const abort = new AbortController();
    abort.abort(new Error('given up'));
    const denied = sourceOf({ ...healthy, denied: ['logs:DescribeLogGroups'] });
    const checkOptions = {
      cluster,
      source: denied,
      region: undefined,
      profile: undefined,
      nowMs,
    };
    await assert.rejects(runLogChecks(checkOptions, abort.signal), /given up/);
  });
});
