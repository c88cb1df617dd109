import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { namesBelow, quietEvents, withoutLastLine } from '../../../fixtures/namedBelow';
import type { SavedEvent } from '../../../fixtures/savedForms';
import { runCommand } from '../../cli/fakeIo';

const readReleased = (name: string): string =>
  readFileSync(`test/fixtures/released/namesBelow/${name}.json`, 'utf8');

const verify = (checkpoint: string, log: string) =>
  runCommand(['verify', 'export.txt', '--against', 'checkpoint'], {
    'export.txt': log,
    checkpoint,
  });

const alter = (events: readonly SavedEvent[], row: number): readonly SavedEvent[] =>
  events.map((one, at) =>
    at === row ? { ...one, text: one.text.replace('signer', 'other') } : one,
  );

async function assertSame(checkpoint: string, log: string, counts: string): Promise<void> {
  const { code, stdout } = await verify(checkpoint, log);
  assert.equal(code, 0, stdout);
  assert.ok(stdout.includes(`Events: ${counts}.`), stdout);
  assert.doesNotMatch(stdout, /lacks/);
}

describe('a released checkpoint of one HSM with its id below each event but the last @slow', () => {
  const events = quietEvents(20);
  for (const version of ['0.16.0', '0.16.1']) {
    for (const [name, form] of Object.entries(namesBelow)) {
      const checkpoint = readReleased(`${name}-${version}`);
      const write = (some: readonly SavedEvent[]) => withoutLastLine(some.map(form).join(''));

      it(`of ${version} verifies the form ${name}, and shows each change or removal`, async () => {
        await assertSame(checkpoint, write(events), '20 same');
        for (const row of [0, 12, 18, 19])
          for (const some of [alter(events, row), events.toSpliced(row, 1)])
            assert.equal((await verify(checkpoint, write(some))).code, 1, `row ${row}`);
      });
    }

    it(`of ${version} verifies a log that has grown, and can be continued`, async () => {
      const checkpoint = readReleased(`bare-${version}`);
      const write = (some: readonly SavedEvent[]) =>
        withoutLastLine(some.map(namesBelow.bare).join(''));
      const grown = quietEvents(30);
      await assertSame(checkpoint, write(grown), '20 same, 10 added');
      await assertSame(checkpoint, grown.map(namesBelow.bare).join(''), '20 same, 10 added');
      const next = await runCommand(['checkpoint', 'export.txt', '--previous', 'checkpoint'], {
        'export.txt': write(grown),
        checkpoint,
      });
      assert.equal(next.code, 0, next.stderr);
      await assertSame(next.stdout, write(grown), '30 same');
      assert.equal((await verify(next.stdout, write(alter(grown, 19)))).code, 1);
    });
  }
});

describe('a checkpoint with an unnamed boot beside a named one @slow', () => {
  it('verifies a long export in which version 0.16.1 lost the name of one event', async () => {
    const checkpoint = readReleased('long-0.16.1');
    const events = quietEvents(14_000, ['hsm-hcb2bzwbil3', 'hsm-64mc6ozue67']);
    const texts = events.map(namesBelow.bare);
    await assertSame(checkpoint, texts.join(''), '14,000 same');
    let rest = 4 << 20;
    const unnamed = texts.findIndex(({ length }) => (rest -= length) < 0);
    const altered = alter(events, unnamed).map(namesBelow.bare).join('');
    assert.equal((await verify(checkpoint, altered)).code, 1);
  });

  it('verifies events of two HSMs with one reboot counter that have since been named', async () => {
    const hsms = ['hsm-hcb2bzwbil3', 'hsm-64mc6ozue67'];
    const events = quietEvents(16, hsms);
    const join = (some: readonly SavedEvent[]) => some.map(({ text }) => `${text}\n\n`).join('');
    const byHsm = (some: readonly SavedEvent[]) =>
      Object.fromEntries(
        hsms.map((hsm) => [`logs/${hsm}.log`, join(some.filter((one) => one.hsm === hsm))]),
      );
    const lost = events.filter((_, at) => at === 2 || at === 5);
    const { stdout: checkpoint } = await runCommand(['checkpoint', 'logs'], {
      ...byHsm(events.filter((one) => !lost.includes(one))),
      'logs/lost.txt': join(lost),
    });
    const verifyNamed = (some: readonly SavedEvent[]) =>
      runCommand(['verify', 'logs', '--against', 'checkpoint'], { ...byHsm(some), checkpoint });
    const { code, stdout } = await verifyNamed(events);
    assert.deepEqual([code, /^Events: 16 same\.$/m.test(stdout)], [0, true]);
    for (const some of [alter(events, 2), events.toSpliced(5, 1)])
      assert.equal((await verifyNamed(some)).code, 1);
  });

  it('verifies a named log that has grown through the numbers of an unnamed excerpt', async () => {
    const texts = quietEvents(16, ['hsm-hcb2bzwbil3', 'hsm-64mc6ozue67']).map(
      ({ text }) => `${text}\n\n`,
    );
    const named = (count: number) => texts.filter((_, at) => at % 2 === 0 && at < count).join('');
    const logsWith = (count: number) => ({
      'logs/hsm-hcb2bzwbil3.log': named(count),
      'logs/excerpt.txt': [texts[7], texts[11], texts[15]].join(''),
    });
    const { stdout: checkpoint } = await runCommand(['checkpoint', 'logs'], logsWith(4));
    const line = ['verify', 'logs', '--against', 'checkpoint'];
    const { stdout } = await runCommand(line, { ...logsWith(16), checkpoint });
    assert.match(stdout, /^Events: 5 same, 6 added\.$/m);
    const whole = await runCommand(line, {
      'logs/hsm-hcb2bzwbil3.log': named(16),
      'logs/hsm-64mc6ozue67.log': texts.filter((_, at) => at % 2 === 1).join(''),
      checkpoint,
    });
    assert.equal(whole.code, 0, whole.stdout);
  });

  it('does not let an unnamed copy make up for an event that the named file has lost', async () => {
    const texts = quietEvents(8).map(({ text }) => `${text}\n\n`);
    const named = 'logs/hsm-hcb2bzwbil3.log';
    const files = { [named]: texts.join(''), 'logs/copy.txt': texts.join('') };
    const { stdout: checkpoint } = await runCommand(['checkpoint', 'logs'], files);
    const { code } = await runCommand(['verify', 'logs', '--against', 'checkpoint'], {
      ...files,
      [named]: texts.toSpliced(3, 1).join(''),
      checkpoint,
    });
    assert.equal(code, 1);
  });

  it('does not let an unnamed file of later events make up for one either', async () => {
    const texts = quietEvents(8).map(({ text }) => `${text}\n\n`);
    const [named, later] = ['logs/hsm-hcb2bzwbil3.log', 'logs/later.txt'];
    const files = { [named]: texts.slice(0, 4).join(''), [later]: texts.slice(4).join('') };
    const { stdout: checkpoint } = await runCommand(['checkpoint', 'logs'], files);
    const { code } = await runCommand(['verify', 'logs', '--against', 'checkpoint'], {
      [named]: texts.slice(0, 4).toSpliced(2, 1).join(''),
      [later]: [texts[0], texts[2], ...texts.slice(4)].join(''),
      checkpoint,
    });
    assert.equal(code, 1);
  });
});
