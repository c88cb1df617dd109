import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { mixedEvents } from '../../../fixtures/namedBelow';
import type { SavedEvent } from '../../../fixtures/savedForms';
import { runCommand } from '../../cli/fakeIo';

const hsms = ['hsm-k3v7q2mxa5d', 'hsm-p6zr4wt2bne', 'hsm-c5hy3ju7fgo'] as const;
const ownCounters = { [hsms[0]]: 0x23, [hsms[1]]: 0x24, [hsms[2]]: 0x25 };
const oneCounter = { [hsms[0]]: 0x23, [hsms[1]]: 0x23, [hsms[2]]: 0x23 };

const formatExport = (events: readonly SavedEvent[]): string =>
  events.map(({ hsm, text }) => `${text}\n\n${hsm}\n`).join('');

const formatLines = (events: readonly SavedEvent[]): string =>
  events
    .map(({ hsm, text }) => `${JSON.stringify({ logStreamName: hsm, message: text })}\n`)
    .join('');

/** The exit code and the sentence that counts the events. */
async function verify(checkpoint: string, log: string): Promise<string> {
  const words = ['verify', 'export.txt', '--against', 'checkpoint'];
  const { code, stdout } = await runCommand(words, { 'export.txt': log, checkpoint });
  return `${code} ${/^Events: .*/m.exec(stdout)?.[0]}`;
}

const relabel = (events: readonly SavedEvent[], row: number, hsm: string) =>
  events.with(row, { ...events[row]!, hsm });

describe('a long export that version 0.16.1 has misread @slow', () => {
  const checkpoint = readFileSync('test/fixtures/released/namesBelow/mixed-0.16.1.json', 'utf8');
  const events = mixedEvents(13_000, 1, ownCounters);

  it('verifies, and so does the checkpoint that renews it', async () => {
    const log = formatExport(events);
    assert.equal(await verify(checkpoint, log), '0 Events: 13,000 same.');
    const words = ['checkpoint', 'export.txt', '--previous', 'checkpoint'];
    const next = await runCommand(words, { 'export.txt': log, checkpoint });
    assert.equal(next.code, 0, next.stderr);
    assert.equal(await verify(next.stdout, log), '0 Events: 13,000 same.');
  });

  it('has changed if either of the two misread events is removed', async () => {
    for (const row of [12_634, 12_635]) {
      const log = formatExport(events.toSpliced(row, 1));
      assert.equal(await verify(checkpoint, log), '1 Events: 12,999 same, 1 missing.');
    }
  });
});

for (const [what, counters] of Object.entries({
  'their own reboot counters': ownCounters,
  'one reboot counter': oneCounter,
}))
  describe(`a checkpoint with the mark of version 0.16.1, of HSMs with ${what} @slow`, () => {
    // Midnight is before row 10.
    const events = mixedEvents(24, 3, counters);

    /** The event of that row has no HSM, and the next one has its HSM. */
    async function misread(row: number): Promise<string> {
      const named = relabel(events, row + 1, events[row]!.hsm).toSpliced(row, 1);
      const files = { 'logs/named.ndjson': formatLines(named), 'logs/edge.txt': events[row]!.text };
      return (await runCommand(['checkpoint', 'logs'], files)).stdout;
    }

    it('verifies the untouched log, wherever the mark is', async () => {
      for (let row = 0; row < 20; row++) {
        const verdict = await verify(await misread(row), formatLines(events));
        assert.equal(verdict, '0 Events: 24 same.', `row ${row}`);
      }
    });

    it('shows that a misread event was removed or edited', async () => {
      for (let mark = 0; mark < 20; mark++) {
        const checkpoint = await misread(mark);
        for (const row of [mark, mark + 1]) {
          const text = events[row]!.text.replace('signer', 'singer');
          for (const some of [
            events.toSpliced(row, 1),
            events.with(row, { ...events[row]!, text }),
          ])
            assert.match(await verify(checkpoint, formatLines(some)), /^1 /, `${mark} ${row}`);
        }
      }
    });

    it('shows that an event with a name was given to another HSM', async () => {
      for (const mark of [5, 9, 14]) {
        const checkpoint = await misread(mark);
        for (const [row, { hsm: own }] of events.entries()) {
          const stored = row === mark + 1 ? events[mark]!.hsm : own;
          const others = [...hsms, 'hsm-aaaaaaaaaaa'].filter(
            (one) => one !== own && one !== stored,
          );
          for (const hsm of row === mark ? [] : others) {
            const verdict = await verify(checkpoint, formatLines(relabel(events, row, hsm)));
            assert.match(verdict, /^1 /, `${mark} ${row} ${hsm}`);
          }
        }
      }
    });
  });
