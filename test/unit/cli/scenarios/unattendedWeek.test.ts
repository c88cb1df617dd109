import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import type { KnownEvent } from '../../../fixtures/cluster/simulatedHsm';
import type { Outcome } from '../fakeIo';
import { asUser } from '../../cluster/findings/scenarios/scenario';
import { assertQuiet, logGroup, toStoredEvent, useNightlyJob } from './nightlyJob';

/** The tests are consecutive days of one cluster, which the nightly and the frequent job watch together. */
describe('a week of unattended nightly and frequent jobs @slow', () => {
  const job = useNightlyJob((cluster) => asUser(cluster, 'archive_app'));
  const { cluster, commands, deliver, hooks, state, steal, work } = job;
  /** The headline of each incident that has been mailed. */
  const mailed: string[] = [];
  const run = async (...mode: string[]): Promise<Outcome> => {
    const result = await job.night(mode);
    mailed.push(...(result.stderr.match(/^(?:medium|high|critical)\b.*/gm) ?? []));
    return result;
  };
  const runFrequent = (): Promise<Outcome> => run('--frequent');
  const nextNight = (): Promise<Outcome> => {
    work(1);
    deliver();
    return run();
  };
  /** Cuts the logouts of archive_app before their opcode. */
  const cut = ({ text, by, opcode }: KnownEvent): string =>
    by === 'archive_app' && opcode === 'CN_LOGOUT' ? text.slice(0, text.indexOf('Opcode')) : text;

  it('fails the first night for a truncated event from weeks before, and writes all its files', async () => {
    deliver(cut);
    const { code, stderr, stdout } = await run('--first');
    assert.equal(code, 1);
    assert.match(stderr, /^high: 1 event of hsm-\w+ could not be audited: the command/m);
    assert.match(stdout, /The report on the time[^]*The new checkpoint/);
    assertQuiet(await runFrequent());
    assertQuiet(await nextNight());
  });

  it('mails an export within minutes, without asking CloudTrail, and not again at night', async () => {
    steal(7);
    deliver();
    const { code, stderr } = await runFrequent();
    assert.equal(code, 1);
    assert.match(stderr, /exported key 7/);
    assert.ok(commands.every((args) => args.includes('--no-cloudtrail')));
    assertQuiet(await runFrequent());
    assertQuiet(await nextNight());
  });

  it('mails a growing fault once a day', async () => {
    const codes = [];
    for (let count = 0; count < 2; count++) {
      asUser(cluster, 'archive_app');
      deliver(cut);
      codes.push((await runFrequent()).code);
    }
    assert.deepEqual(codes, [1, 0]);
    assertQuiet(await nextNight());
  });

  it('mails other faults once, and keeps writing checkpoints', async () => {
    asUser(cluster, 'archive_app');
    deliver(({ text, opcode }) => (opcode === 'CN_LOGOUT' ? text.replace(/^Time.*\n/, '') : text));
    const unknown = toStoredEvent({ usecs: cluster.now, text: '{"opcode":"wrap","key":7}' });
    job.endpoint().store.seed(logGroup, cluster.hsms[1]!.name, [unknown]);
    const { code, stdout } = await nextNight();
    assert.equal(code, 1);
    assert.match(stdout, /The new checkpoint/);
    assertQuiet(await nextNight());
  });

  it('skips a frequent run, and delays a nightly run, while another run is active', async () => {
    steal(8, 'payments_app');
    deliver();
    let others: Promise<Outcome>[] = [];
    hooks.afterCommand = async () => {
      hooks.afterCommand = undefined;
      others = [runFrequent(), run()];
      await others[0];
    };
    const first = await runFrequent();
    const [skipped, night] = await Promise.all(others);
    assert.deepEqual([first.code, skipped?.code, night?.code], [1, 0, 0]);
    assert.match(skipped!.stdout, /is skipped/);
    assert.match(night!.stdout, /The new checkpoint/);
  });

  it('reports the incident of a killed run in the next run, and leaves no lock', async () => {
    work(1);
    steal(9, 'archive_app');
    deliver();
    for (const [mode, last] of [
      [[], 'checkpoint'],
      [['--frequent'], 'audit'],
    ] as const) {
      hooks.afterCommand = ([command]) => (command === last ? job.kill() : undefined);
      assert.deepEqual([(await run(...mode)).code, commands.at(-1)?.[0]], [NaN, last]);
    }
    hooks.afterCommand = undefined;
    assert.match((await runFrequent()).stderr, /exported key 9/);
    assertQuiet(await nextNight());
  });

  it('keeps the baseline while a mistake in the rules file fails every run', async () => {
    const where = { opcode: 'CN_WRAP_KYE' };
    const rules = [{ id: 'own', level: 'high', title: 'Own', table: 'actions', where }];
    await writeFile((hooks.rules = state('rules.json')), JSON.stringify({ rules }));
    const { code, stderr } = await runFrequent();
    assert.equal(code, 2);
    assert.match(stderr, /the rule own was not tested.*CN_WRAP_KYE/);
    await writeFile(hooks.rules, '{}');
    assertQuiet(await runFrequent());
  });

  it('mails a deleted stream once, while every night says that the log has changed', async () => {
    job.endpoint().store.deleteStream(logGroup, cluster.hsms[2]!.name);
    assert.match((await runFrequent()).stderr, /the log stream was deleted/);
    assertQuiet(await runFrequent());
    const { code, stderr } = await run();
    assert.equal(code, 1);
    assert.match(stderr, /has changed since the last checkpoint/);
    assert.doesNotMatch(stderr, /new incident/);
  });

  it('has mailed each incident exactly once', () => {
    const expected = [
      /1 event .* the command cannot be read/,
      /exported key 7/,
      /2 events .* the command cannot be read/,
      /hsm-b+ .* some text may be events/,
      /the time cannot be read/,
      /exported key 8/,
      /exported key 9/,
      /the log stream was deleted/,
    ];
    const counts = expected.map((one) => mailed.filter((headline) => one.test(headline)).length);
    assert.deepEqual([counts, mailed.length], [expected.map(() => 1), 8], mailed.join('\n'));
  });
});
