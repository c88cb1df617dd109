import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import { clockText } from '../../../../generators/sample/eventText';
import type { Sarif } from '../../../fixtures/sarif';
import { temporaryFolder } from '../../../host/temporaryFolder';
import {
  daySeconds,
  exportKeys,
  makeKeys,
  times,
  asUser,
} from '../../cluster/findings/scenarios/scenario';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';
import { runCommand } from '../fakeIo';

const minuteMs = 60_000;
const yearMs = 365 * daySeconds * 1000;

/** payments_app logs in every ten minutes. */
function busyCluster(days: number): SimulatedCluster {
  const cluster = smallCluster(1, false);
  work(cluster, days);
  return cluster;
}

function work(cluster: SimulatedCluster, days: number): void {
  times(Math.ceil(days * 144), () => {
    cluster.pass(600);
    asUser(cluster, 'payments_app');
  });
}

/** The logs of a cluster, with each event moved by a number of ms. */
function shiftLogs({ hsms }: SimulatedCluster, shiftMsOf: (usecs: bigint) => number) {
  return hsms.map(({ name, events }) => ({
    name,
    events: events.map((event) => {
      const usecs = event.usecs + BigInt(Math.round(shiftMsOf(event.usecs)) * 1000);
      const text = event.text.replace(/\S+ \S+, usecs:\d+/, `${clockText(usecs)}, usecs:${usecs}`);
      return { ...event, usecs, text };
    }),
  }));
}

const lastUsecsOf = ({ events }: SimulatedCluster): bigint =>
  events.flat().reduce((most, { usecs }) => (usecs > most ? usecs : most), 0n);
/** How far to move a cluster so that its last event was some minutes ago. */
const shiftMsToEndAgo = (cluster: SimulatedCluster, minutes: number): number =>
  Date.now() - minutes * minuteMs - Number(lastUsecsOf(cluster) / 1000n);
const filesOf = (hsms: ReturnType<typeof shiftLogs>): Record<string, string> =>
  Object.fromEntries(
    hsms.map(({ name, events }) => [
      `${name}.log`,
      events.map(({ text }) => `${text}\n\n`).join(''),
    ]),
  );
const auditFiles = (files: Record<string, string>, args: string[] = [], more = {}) =>
  runCommand(['audit', ...Object.keys(files), ...args], { ...files, ...more });

describe('a log group that has gone quiet @slow', () => {
  let endpoint: Endpoint;
  const group = useGroupEndpoint('/aws/cloudhsm/cluster-quiettest22', (one) => (endpoint = one));
  const audit = (...args: string[]) => group.run(['audit', '--no-cloudtrail', ...args]);
  const seed = (cluster: SimulatedCluster, minutes: number): void => {
    const shiftMs = shiftMsToEndAgo(cluster, minutes);
    group.seed(...shiftLogs(cluster, () => shiftMs));
  };

  for (const days of [1, 9])
    it(`reports for how long, in text, Markdown and HTML, with a log of ${days * 24} hours`, async () => {
      seed(busyCluster(days), 61);
      for (const format of ['text', 'md', 'html']) {
        const { stdout, code } = await audit('--format', format, '--fail-on', 'critical');
        assert.match(
          stdout,
          /The cluster has been quiet for 6\d minutes, .*Late delivery could explain it\./,
        );
        assert.doesNotMatch(stdout, /Nothing is failing/);
        assert.equal(code, 0);
      }
    });

  it('is reported even if the silence is longer than the log', async () => {
    seed(busyCluster(1), 3 * 1440);
    assert.match((await audit()).stdout, /The cluster has been quiet for 3 days/);
  });

  it('reports the missing regular activity although another user has logged in since', async () => {
    const cluster = busyCluster(9);
    cluster.pass(40 * 60);
    asUser(cluster, 'signing_app');
    seed(cluster, 20);
    assert.match(
      (await audit()).stdout,
      /Regular work of payments_app has been missing for (?:1 hour|6\d minutes)/,
    );
  });

  it('is not reported for a usual pause, or for a period in the past', async () => {
    seed(busyCluster(9), 12);
    assert.match((await audit()).stdout, /Nothing is failing/);
    assert.doesNotMatch((await audit('--until', '1d')).stdout, /\bquiet\b/);
  });

  it('measures a reported silence up to now', async () => {
    seed(busyCluster(9), 6 * 60);
    const { stdout } = await audit();
    assert.match(stdout, /has lasted 6 hours|for 6 hours/);
    assert.doesNotMatch(stdout, /(?:lasted|for) 5 hours|Late delivery/);
  });

  it('uses the service’s clock if this host’s is days ahead', async () => {
    const behindMs = 3 * daySeconds * 1000;
    endpoint.faults.add({ kind: 'clockSkew', milliseconds: -behindMs });
    seed(busyCluster(9), behindMs / minuteMs + 2);
    const { stdout } = await audit();
    assert.match(stdout, /Nothing is failing/);
    assert.doesNotMatch(stdout, /routine-stopped\]/);
  });

  it('is noticed after an event that is dated a year ahead, also through a cache', async () => {
    const cluster = busyCluster(5);
    const misdatedUsecs = cluster.events[0]!.at(-1)!.usecs;
    work(cluster, 4);
    const shiftMs = shiftMsToEndAgo(cluster, 6 * 60);
    const logs = shiftLogs(cluster, (usecs) => shiftMs + (usecs === misdatedUsecs ? yearMs : 0));
    const isOld = (at: number, log: number): boolean =>
      cluster.events[log]![at]!.usecs <= misdatedUsecs;
    const part = (old: boolean) =>
      logs.map(({ name, events }, log) => ({
        name,
        events: events.filter((_, at) => isOld(at, log) === old),
      }));
    const folder = await temporaryFolder('cloudhsm-ahead');
    try {
      group.seed(...part(true));
      await audit('--cache', folder.path);
      for (const { name, events } of part(false))
        endpoint.store.seed(
          '/aws/cloudhsm/cluster-quiettest22',
          name,
          events.map(({ usecs, text }) => ({
            timestamp: Number(usecs / 1000n),
            message: text,
            ingestionTime: Date.now(),
          })),
        );
      const { stdout } = await audit('--cache', folder.path);
      assert.match(stdout, /has lasted 6 hours|for 6 hours/);
      assert.match(stdout, /was 365 days ahead/);
      assert.doesNotMatch(stdout, /events-missing\]/);
    } finally {
      await folder.remove();
    }
  });
});

describe('an event that is dated a year ahead @slow', () => {
  const endOf = (output: string) => /^From .* to (\S+)/.exec(output)?.[1];

  for (const [where, index, agoMs] of [
    ['at the end of a recent log', -1, 0],
    ['in the middle of a recent log', -40, 0],
    ['in the middle of an old log', -40, 2 * yearMs],
  ] as const)
    it(`is reported, and does not count as the end of the log, ${where}`, async () => {
      const cluster = busyCluster(2);
      const [misdatedUsecs, shiftMs] = [
        cluster.events[0]!.at(index)!.usecs,
        shiftMsToEndAgo(cluster, 600) - agoMs,
      ];
      const plain = await auditFiles(filesOf(shiftLogs(cluster, () => shiftMs)));
      const { stdout } = await auditFiles(
        filesOf(shiftLogs(cluster, (usecs) => shiftMs + (usecs === misdatedUsecs ? yearMs : 0))),
      );
      assert.match(stdout, /The clock of hsm-\w+ was 365 days ahead\. Events with such a date/);
      assert.equal(endOf(stdout), endOf(plain.stdout));
      assert.doesNotMatch(stdout, /hsm-silent\]|routine-stopped\]/);
    });

  it('is not reported if the whole log merely runs ahead of this host’s clock', async () => {
    const cluster = busyCluster(0.5);
    cluster.pass(4 * daySeconds);
    work(cluster, 0.5);
    const shiftMs = shiftMsToEndAgo(cluster, -3 * 1440);
    assert.doesNotMatch(
      (await auditFiles(filesOf(shiftLogs(cluster, () => shiftMs)))).stdout,
      /ahead/,
    );
  });

  it('is still audited, and hides nothing from a later run with its baseline', async () => {
    const cluster = busyCluster(1);
    const [key = 0, wrapping = 0] = makeKeys(cluster, 2);
    exportKeys(cluster, [key], wrapping);
    const misdatedUsecs = cluster.events[0]!.findLast(({ text }) =>
      text.includes('CN_WRAP_KEY'),
    )!.usecs;
    const shiftMs = shiftMsToEndAgo(cluster, 5 * 1440);
    const runNightly = async (baseline?: string) => {
      const files = filesOf(
        shiftLogs(cluster, (usecs) => shiftMs + (usecs === misdatedUsecs ? yearMs : 0)),
      );
      const args = ['--format', 'sarif', ...(baseline ? ['--baseline', 'baseline'] : [])];
      const { stdout } = await auditFiles(files, args, { baseline });
      const { results } = (JSON.parse(stdout) as Sarif).runs[0]!;
      const news = results.filter(({ baselineState }) => baselineState !== 'unchanged');
      return { stdout, news: news.map(({ ruleId }) => ruleId) };
    };
    const first = await runNightly();
    assert.ok(first.news.includes('key-exported'), first.news.join());
    work(cluster, 1);
    const second = await runNightly(first.stdout);
    assert.deepEqual(
      second.news.filter((rule) => /clock|key/.test(rule)),
      [],
    );
    exportKeys(cluster, [key], wrapping);
    assert.ok((await runNightly(second.stdout)).news.includes('key-exported'));
  });

  it('hides no later key export if an earlier release stored it as the end of the baseline', async () => {
    const cluster = busyCluster(1);
    const [key = 0, other = 0, wrapping = 0] = makeKeys(cluster, 3);
    exportKeys(cluster, [key], wrapping);
    asUser(cluster, 'signing_app');
    const [misdatedUsecs, shiftMs] = [
      cluster.events[0]!.at(-1)!.usecs,
      shiftMsToEndAgo(cluster, 1440),
    ];
    const files = () =>
      filesOf(shiftLogs(cluster, (usecs) => shiftMs + (usecs === misdatedUsecs ? yearMs : 0)));
    const end = misdatedUsecs + BigInt(shiftMs + yearMs) * 1000n;
    const { stdout } = await auditFiles(files(), ['--format', 'sarif']);
    const baseline = stdout.replace(/"endUsecs": ?\d+/, `"endUsecs":${end}`);
    exportKeys(cluster, [other], wrapping);
    const later = await auditFiles(files(), ['--baseline', 'baseline'], { baseline });
    assert.match(later.stdout, /New since the baseline.*further keys/);
  });

  it('does not prevent continuing a checkpoint with newer files', async () => {
    const cluster = busyCluster(2);
    const [misdatedUsecs, end] = [cluster.events[0]!.at(-40)!.usecs, lastUsecsOf(cluster)];
    work(cluster, 2);
    const shiftMs = shiftMsToEndAgo(cluster, 60);
    const logs = shiftLogs(cluster, (usecs) => shiftMs + (usecs === misdatedUsecs ? yearMs : 0));
    const [older = {}, newer = {}] = [true, false].map((isOld) =>
      filesOf(
        logs.map(({ name, events }, log) => ({
          name,
          events: events.filter((_, at) => cluster.events[log]![at]!.usecs <= end === isOld),
        })),
      ),
    );
    const { stdout: saved } = await runCommand(['checkpoint', ...Object.keys(older)], older);
    const next = await runCommand(['checkpoint', ...Object.keys(newer), '--previous', 'saved'], {
      ...newer,
      saved,
    });
    assert.equal(next.code, 0, next.stderr);
  });
});

describe('a search that matches no event', () => {
  it('is not reported as “No open incidents”', async () => {
    const files = filesOf(shiftLogs(busyCluster(0.1), () => 0));
    const { stdout } = await auditFiles(files, ['--where', 'routine-stopped']);
    assert.match(stdout, /^No event matches the search/m);
    assert.doesNotMatch(stdout, /No open incidents/);
    assert.doesNotMatch(
      (await auditFiles(files, ['--where', 'user:payments_app'])).stdout,
      /No event matches/,
    );
  });
});

describe('logins whose names cannot be read @slow', () => {
  const cluster = smallCluster(1, false);
  times(9, () => {
    cluster.pass(daySeconds);
    const [key = 0, wrapping = 0] = makeKeys(cluster, 2);
    exportKeys(cluster, [key], wrapping);
  });
  times(12, () => cluster.tryPassword('payments_app', cluster.hsms[0]!));
  const editLogs = (from: RegExp, to: string): Record<string, string> =>
    Object.fromEntries(
      Object.entries(filesOf(shiftLogs(cluster, () => 0))).map(([name, text]) => [
        name,
        text.replace(from, to),
      ]),
    );

  it('are not reported as a problem with session handles', async () => {
    const { stdout } = await auditFiles(editLogs(/^User Name/gm, 'Principal'));
    assert.doesNotMatch(stdout, /Session handles do not tie|masked:/);
  });

  it('have their unknown label shown by check --shapes, unless only one login has it', async () => {
    const shapes = async (files: Record<string, string>) =>
      (await runCommand(['check', '--shapes', ...Object.keys(files)], files)).stdout;
    assert.match(await shapes(editLogs(/^User Name/gm, 'Principal')), /Principal: <text>/);
    const once = await shapes(editLogs(/(CN_LOGIN[^]*?\n)User Name/, '$1Principal'));
    assert.match(once, /<word>: <text>/);
    assert.doesNotMatch(once, /Principal/);
  });

  it('are reported as masked, without treating the asterisks as a user name', async () => {
    const { stdout } = await auditFiles(editLogs(/payments_app/g, '************'));
    assert.match(stdout, /values are masked[^]*logs:Unmask/);
    assert.doesNotMatch(
      stdout,
      /\*\*\*|Session handles do not tie|hsms-differ[^:\n]*\]|Nothing is failing/,
    );
    assert.match(stdout, /exported key/);
  });

  it('are not the only masked values: masked key handles are reported too', async () => {
    const { stdout } = await auditFiles(editLogs(/(Key Handle\s*: )[1-9]\d*/g, '$1******'));
    assert.match(stdout, /values are masked/);
  });
});
