import assert from 'node:assert/strict';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { ExpiringGroup, hsms } from '../audit/expiringGroup';
import { runOnDisk } from '../fakeIo';

type Days = readonly [from: number, to: number];

describe('a cache that has missed the days 5 to 15, beside other logs @slow', () => {
  const [first, second] = hsms;
  const whole: Days = [0, 25];
  let group: ExpiringGroup;
  let rules: readonly string[];

  beforeEach(async () => {
    group = await ExpiringGroup.start();
    group.streams.delete(hsms[2]);
    rules = ['--rules', group.pathOf('rules.json')];
    writeFileSync(group.pathOf('rules.json'), '{}');
  });
  afterEach(() => group.stop());

  const fillCache = () => group.fillCache([5, 25]);

  /** Replaces an HSM's files with one for each range of days. */
  function save(hsm: string, ...ranges: readonly Days[]): void {
    const folder = group.pathOf('cache', 'files', hsm);
    rmSync(folder, { recursive: true, force: true });
    for (const [from, to] of ranges) {
      const events = group.streams.get(hsm)!.slice(2 * from, 2 * to);
      mkdirSync(`${folder}/${from}`, { recursive: true });
      writeFileSync(`${folder}/${from}/${hsm}.log`, events.map((one) => one.message).join('\n'));
    }
  }

  async function audit(...more: readonly string[]) {
    const options = [...rules, '--format', 'json', '--fail-on', 'high'];
    const { code, stdout } = await runOnDisk(['audit', group.pathOf('cache'), ...more, ...options]);
    type Printed = Record<'rule' | 'level' | 'incident' | 'sentence', string> & { hsms: string[] };
    const { findings } = JSON.parse(stdout) as { findings: Printed[] };
    const high = findings.filter(({ level }) => level === 'high');
    const summaries = high.map(
      ({ rule, hsms, sentence }) =>
        `${rule} ${hsms.join()} ${/\d+(?= events)/.exec(sentence)?.[0]}`,
    );
    return { code, found: summaries.sort(), ids: high.map(({ incident }) => incident) };
  }

  async function reviewAll(): Promise<void> {
    const incidents = (await audit()).ids.flatMap((id) => ['--incident', id]);
    await runOnDisk([
      'review',
      group.pathOf('cache'),
      ...incidents,
      '--reason',
      'Outage',
      ...rules,
    ]);
    assert.equal((await audit()).code, 0);
  }

  it('reports nothing if files have those days, in one piece or in one for each day', async () => {
    await fillCache();
    save(first, whole);
    save(second, ...Array.from({ length: 12 }, (_, at): Days => [4 + at, 5 + at]));
    assert.deepEqual(await audit(), { code: 0, found: [], ids: [] });
  });

  it('reports nothing if another cache has them, but does beside its own copy', async () => {
    await group.fillCache([8, 16, 25]);
    cpSync(group.pathOf('cache'), group.pathOf('other'), { recursive: true });
    rmSync(group.pathOf('cache'), { recursive: true });
    await fillCache();
    cpSync(group.pathOf('cache'), group.pathOf('copy'), { recursive: true });
    assert.deepEqual((await audit(group.pathOf('other'))).found, []);
    assert.deepEqual(await audit(group.pathOf('copy')), await audit());
  });

  const remainders: Readonly<Record<string, readonly [readonly Days[], number]>> = {
    'no file': [[], 20],
    'a file that begins after them': [[[17, 25]], 20],
    'a file that begins in them': [[[8, 25]], 6],
    'a file that ends in them': [[[0, 11]], 8],
    'two files that leave some out': [
      [
        [0, 7],
        [12, 25],
      ],
      10,
    ],
  };
  for (const [files, [ranges, events]] of Object.entries(remainders))
    it(`reports what an HSM with ${files} still lacks, which an earlier review closes`, async () => {
      await fillCache();
      await reviewAll();
      save(first, whole);
      save(second, ...ranges);
      assert.equal((await audit()).code, 0);
      writeFileSync(group.pathOf('rules.json'), '{}');
      assert.deepEqual((await audit()).found, [`not-audited ${second} ${events}`]);
    });

  it('fails for days that are cut from the middle of a file, although the lapse was reviewed', async () => {
    await fillCache();
    await reviewAll();
    group.remove(second, 8, 11);
    for (const hsm of [first, second]) save(hsm, [0, 20]);
    const { code, found } = await audit();
    assert.deepEqual([code, found], [1, [`events-missing ${second} 6`]]);
  });

  for (const [edge, cut] of Object.entries<Days>({ start: [10, 13], end: [7, 10] }))
    it(`fails for days that are cut from the ${edge} of a file, although the rest was reviewed`, async () => {
      await fillCache();
      save(first, whole);
      save(second, [7, 13]);
      await reviewAll();
      save(second, cut);
      assert.equal((await audit()).code, 1);
    });

  it('reports nothing for an HSM whose file has its end marker before those days', async () => {
    const events = group.streams.get(second)!.slice(0, 8);
    const { timestamp, message } = events.pop()!;
    group.streams.set(second, events);
    await group.fillCache([5]);
    group.streams.delete(second);
    group.endpoint.store.deleteStream(logGroup, second);
    await group.fillCache([25]);
    const marker = message
      .replace('CN_LOGIN (0xd)', 'END_MARKER_OPCODE (0xffff)')
      .replace(/Log type[^]*/, 'Log type : MINIMAL_LOG_ENTRY (0)\n');
    save(first, whole);
    assert.match((await audit()).found.join(), /^not-audited hsm-b+ /);
    group.streams.set(second, [...events, { timestamp, message: marker }]);
    save(second, [0, 4]);
    assert.deepEqual((await audit()).found, []);
  });

  it('keeps the time before a restart, whose events no number counts', async () => {
    const events = group.streams.get(second)!;
    for (const [at, { timestamp, message }] of events.slice(24).entries()) {
      const restarted = message
        .replace(/(?<=Sequence No : 0x)\w+/, at.toString(16))
        .replace('Reboot counter : 0x2', 'Reboot counter : 0x3');
      events[24 + at] = { timestamp, message: restarted };
    }
    await fillCache();
    save(first, whole);
    save(second, [0, 8], [12, 25]);
    assert.deepEqual((await audit()).found, [`not-audited ${second} undefined`]);
  });
});
