import assert from 'node:assert/strict';
import { scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { runCommand } from '../fakeIo';

type Files = Record<string, string>;
/** The events of each day, from 2 March 2026. */
type Days = readonly (readonly string[])[];

const eventsPerDay = 4;
/** The last three of 40 days. */
const nightly = ['--since', '2026-04-08', '--partial'];

interface Life {
  readonly from?: number;
  readonly to?: number;
  readonly counter?: string;
  readonly hasEnded?: boolean;
}

function buildDays(
  hsm: string,
  { from = 0, to = 40, counter = '0x10', hasEnded }: Life = {},
): Days {
  const count = (to - from) * eventsPerDay;
  const script = Array.from({ length: count }, (_, at) => {
    const day = from + Math.floor(at / eventsPerDay);
    const second = day * 86_400 + (at % eventsPerDay) * 3600 + parseInt(hsm, 16);
    const opcode = hasEnded === true && at === count - 1 ? 'END_MARKER_OPCODE' : 'FIPS_RAND';
    return `${second} ${hsm} 1.1 ${opcode}`;
  });
  const [text = ''] = scriptedTexts(script).values();
  const events = text
    .replaceAll('counter : 0x10', `counter : ${counter}`)
    .replace(/(?<=END_MARKER_OPCODE\nSession Handle : )\w+/, '0x0')
    .split(/(?=^Time:)/m);
  return Array.from({ length: to }, (_, day) =>
    day < from ? [] : events.slice((day - from) * eventsPerDay).slice(0, eventsPerDay),
  );
}

/** Gives each HSM a file for each day. */
function inOwnFiles(...hsms: readonly Days[]): Files {
  const files = hsms.flatMap((days, hsm) =>
    days.flatMap((events, day) =>
      events.length === 0 ? [] : [[`logs/${hsm}-${100 + day}.log`, events.join('')] as const],
    ),
  );
  return Object.fromEntries(files);
}

/** Puts all events of a day in one file, in time order. */
function inSharedFiles(...hsms: readonly Days[]): Files {
  const days = Array.from({ length: 40 }, (_, day) => hsms.flatMap((own) => own[day] ?? []).sort());
  return inOwnFiles(days);
}

/** Names files as a browser names repeated downloads. */
function asDownloads(...parts: readonly (readonly string[])[]): Files {
  return Object.fromEntries(
    parts.map((events, at) => [
      `logs/result${at === 0 ? '' : ` (${at})`}.csv`,
      `timestamp,message\n${events.map((event) => `${/usecs:(\d{13})/.exec(event)?.[1]},"${event.trim()}"\n`).join('')}`,
    ]),
  );
}

async function findWarnings(files: Files, ...args: string[]): Promise<readonly string[]> {
  const { code, stdout } = await runCommand(['check', 'logs', '--format', 'json', ...args], files);
  const { findings } = JSON.parse(stdout) as { findings: { code: string; severity: string }[] };
  const warnings = findings.filter(({ severity }) => severity !== 'information');
  assert.equal(code, Number(warnings.length > 0));
  return warnings.map((one) => one.code);
}

describe('check of files that name no HSM', () => {
  const kept = buildDays('a');
  const ended = buildDays('b', { to: 20, hasEnded: true });
  const successor = buildDays('c', { from: 19, counter: '0x5' });

  for (const [layout, toFiles] of Object.entries({ own: inOwnFiles, shared: inSharedFiles })) {
    describe(`with ${layout} daily files of three HSMs`, () => {
      const check = (days: Days) => findWarnings(toFiles(days, ended, successor), ...nightly);

      it('passes a period in which nothing is missing', async () => {
        assert.deepEqual(await check(kept), []);
      });

      it('passes although a day before the period is lost', async () => {
        assert.deepEqual(await check(kept.with(10, [])), []);
      });

      it('reports a day that is lost in the period', async () => {
        assert.deepEqual(await check(kept.with(38, [])), ['sequence-gap']);
      });

      it('reports it although the later events have the handles of another HSM', async () => {
        const rewritten = (kept[39] ?? []).map((one) =>
          one.replace('Handle : 0xa', 'Handle : 0xe'),
        );
        assert.deepEqual(await check(kept.with(38, []).with(39, rewritten)), ['sequence-gap']);
      });

      it('reports it although the later events have a lower reboot counter', async () => {
        const rewritten = (kept[39] ?? []).map((one) =>
          one.replace('counter : 0x10', 'counter : 0x1'),
        );
        assert.deepEqual(await check(kept.with(38, []).with(39, rewritten)), ['reboot-decrease']);
      });

      for (const count of [5, 30]) {
        it(`reports only a lost day if just the last ${count} days are kept`, async () => {
          const checkLast = (...hsms: readonly Days[]) => {
            const last = hsms.map((days) => days.map((one, day) => (day < 40 - count ? [] : one)));
            return findWarnings(toFiles(...last), ...nightly);
          };
          assert.deepEqual(await checkLast(kept, ended, successor), []);
          assert.deepEqual(await checkLast(kept.with(38, []), ended, successor), ['sequence-gap']);
        });
      }
    });
  }

  it('says that daily files are mixed only if they are, when there is no period', async () => {
    assert.deepEqual(await findWarnings(inOwnFiles(kept, ended, successor)), []);
    assert.ok((await findWarnings(inSharedFiles(kept, ended))).includes('mixed-streams'));
  });

  it('passes the daily files of an HSM and of its successor, whose reboot counter is lower', async () => {
    assert.deepEqual(await findWarnings(inSharedFiles(ended, successor), ...nightly), []);
  });

  it('does not take the successor of a deleted HSM for its restart', async () => {
    const replaced = buildDays('b', { to: 38, hasEnded: true });
    const next = buildDays('b', { from: 38, counter: '0x20' });
    const files = {
      'logs/old.log': replaced.flat().join(''),
      'logs/new.log': next.flat().join(''),
    };
    assert.deepEqual(await findWarnings(files), []);
  });

  it('does not take files apart whose handles differ, but whose numbers fit one HSM', async () => {
    const days = kept.map((events) => events.with(1, events[1]!.replace(': 0xa00', ': 0xe00')));
    assert.deepEqual(await findWarnings(inOwnFiles(days), ...nightly), []);
  });

  describe('that a browser has numbered', () => {
    const events = kept.flat();
    const parts = [events.slice(0, 50), events.slice(50, 100), events.slice(100)];

    it('passes the parts of one HSM’s log, whichever event comes first', async () => {
      assert.deepEqual(await findWarnings(asDownloads(...parts)), []);
      const newestFirst = parts.map((part) => part.toReversed()).reverse();
      assert.deepEqual(await findWarnings(asDownloads(...newestFirst)), []);
    });

    it('passes the parts of two HSMs that have one reboot counter', async () => {
      const other = ended.flat();
      const files = asDownloads(...parts, other.slice(0, 50), other.slice(50));
      assert.deepEqual(await findWarnings(files), []);
    });

    it('reports the events between two parts as missing, even with --partial', async () => {
      const files = asDownloads(events.slice(0, 50), events.slice(51));
      assert.deepEqual(await findWarnings(files, '--partial'), ['sequence-gap']);
    });

    it('reports a late start of another HSM whose numbers happen to follow', async () => {
      const files = asDownloads(events.slice(0, 50), ended.flat().slice(50));
      assert.deepEqual(await findWarnings(files), ['late-start']);
    });

    it('keeps two HSMs apart that only their numbers distinguish', async () => {
      const alike = ended.flat().map((one) => one.replace('Handle : 0xb', 'Handle : 0xa'));
      assert.deepEqual(await findWarnings(asDownloads(events, alike)), []);
      assert.deepEqual(await findWarnings(asDownloads(events, alike.slice(0, 2))), []);
    });
  });
});
