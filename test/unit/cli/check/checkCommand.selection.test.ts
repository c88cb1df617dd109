import assert from 'node:assert/strict';
import { dayMs } from '../../../../src/log/time/units';
import { labEntries } from '../../../fixtures/labStreams';
import { runCommand } from '../fakeIo';

type Files = Record<string, string>;

const oldMs = Date.UTC(2026, 2, 1);
const newMs = oldMs + 10 * dayMs;
const since = ['--since', '2026-03-05'];

/** 100 old events, and then 100 new ones. Every second one is a logout. */
function buildEvents(offsetMs = 0): string[] {
  const old = labEntries(oldMs + offsetMs, 100);
  const recent = labEntries(newMs + offsetMs, 200).slice(100);
  return [...old, ...recent].map(({ message }) => `${message}\n\n`);
}

async function check(files: Files, ...args: string[]) {
  const { code, stdout } = await runCommand(['check', 'logs', '--format', 'json', ...args], files);
  const { findings } = JSON.parse(stdout) as { findings: readonly { code: string }[] };
  return { code, findings, codes: findings.map((one) => one.code) };
}

const inOneFile = (events: readonly string[]): Files => ({ 'logs/all.log': events.join('') });

describe('check with a selection', () => {
  const events = buildEvents();
  /** Each gives the finding's code, and what becomes of an event. */
  const faults: Readonly<Record<string, (event: string, at: number) => string>> = {
    'filtered-log': (event, at) => (at % 4 === 2 ? '' : event),
    'opcode-mismatch': (event) => event.replace('CN_LOGIN (0xd)', 'CN_LOGIN (0xe)'),
    'role-mismatch': (event) => event.replace('CN_CRYPTO_USER (1)', 'CN_CRYPTO_USER (2)'),
  };

  for (const [code, damage] of Object.entries(faults)) {
    it(`shows ${code} unchanged if a later event of it is selected`, async () => {
      const files = inOneFile(events.map(damage));
      const all = await check(files);
      assert.deepEqual([all.code, all.codes], [1, [code]]);
      assert.deepEqual(await check(files, ...since), all);
      assert.deepEqual(await check(files, '--where', 'since:2026-03-05 user:app'), all);
    });

    it(`passes if all events of ${code} are old`, async () => {
      const files = inOneFile(events.map((event, at) => (at < 96 ? damage(event, at) : event)));
      assert.deepEqual((await check(files)).codes, [code]);
      assert.equal((await check(files, ...since)).code, 0);
    });
  }

  it('leaves out a wrong opcode if the search selects other events', async () => {
    const files = inOneFile(events.map(faults['opcode-mismatch']!));
    assert.deepEqual((await check(files, '--where', 'opcode:CN_LOGOUT')).codes, []);
  });

  it('shows a filtered log if only a gap reaches into the period', async () => {
    const files = inOneFile(events.filter((_, at) => at % 4 !== 0 || at === 0));
    const { codes } = await check(files, ...since, '--until', '2026-03-06');
    assert.deepEqual(codes, ['filtered-log']);
  });

  it('shows a run of duplicates that reaches into the period', async () => {
    const repeating = (from: number, to: number) =>
      inOneFile([...events, ...events.slice(from, to)]);
    assert.deepEqual((await check(repeating(90, 110), ...since)).codes, ['duplicate-event']);
    assert.deepEqual((await check(repeating(80, 100), ...since)).codes, []);
  });

  for (const untimed of [[0], [0, 1], [10], [50]]) {
    it(`passes if event ${untimed.join(' and ')} of an old widespread fault has no time`, async () => {
      const cut = events.map((event, at) =>
        at >= 10 && at < 90 ? event.replace(/^Session.*\n/m, '') : event,
      );
      const files = inOneFile(
        cut.map((event, at) => (untimed.includes(at) ? event.replace(/^Time.*\n/, '') : event)),
      );
      assert.deepEqual((await check(files)).codes, ['cut-event']);
      assert.deepEqual((await check(files, ...since)).codes, []);
    });
  }

  it('says that a stream lacks a line if it has a selected event', async () => {
    const cut = events.map((event) => event.replace(/^Sequence No.*\n/m, ''));
    assert.deepEqual((await check(inOneFile(cut), ...since)).codes, ['cut-event']);
    assert.deepEqual((await check(inOneFile(cut), '--where', 'opcode:CN_LOGOUT')).code, 1);
    const replaced = { 'logs/old.log': cut.slice(0, 100).join(''), ...inOneFile(events) };
    assert.equal((await check(replaced, ...since)).code, 0);
  });

  describe('of two HSMs that are mixed', () => {
    const other = buildEvents(500);
    const mixed = events.flatMap((event, at) => [event, other[at]!]);

    it('says so if any event is selected', async () => {
      const { code, codes } = await check(inOneFile(mixed), ...since);
      assert.deepEqual([code, codes], [1, ['mixed-streams']]);
    });

    it('says so if they are in an archive of which one small file is selected', async () => {
      const archive = Object.fromEntries(
        Array.from({ length: 100 }, (_, at) => [
          `logs/${at}.log`,
          mixed.slice(4 * at, 4 * at + 4).join(''),
        ]),
      );
      assert.deepEqual((await check(archive)).codes, ['mixed-streams']);
      const { codes } = await check(archive, '--since', '2026-03-11T00:03:19Z');
      assert.deepEqual(codes, ['mixed-streams']);
    });
  });
});
