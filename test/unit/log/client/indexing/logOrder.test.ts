import assert from 'node:assert/strict';
import { formatFailureTitle } from '../../../../../src/log/client/describeClientFailure';
import { indexClientLog } from '../../../../../src/log/client/indexing/clientIndex';
import { LogOrder } from '../../../../../src/log/client/indexing/logOrder';
import { atOnce } from '../../../../../src/log/collections/slices';
import { piecesIn } from '../../../../fixtures/clientFailures';
import { clientRecord } from '../../../../fixtures/clientLines';

/** Reads a record for each minute, and lists the line numbers that are passed on before the end and in all. */
function readMinutes(minutes: readonly number[], maxBytes?: number) {
  const lines: number[] = [];
  const order = new LogOrder((piece) => lines.push(piece.lineNumber(0)), maxBytes);
  const records = minutes.map((minute) =>
    clientRecord({ time: `2026-03-02T09:0${minute}:00.000Z` }),
  );
  for (const piece of piecesIn(records)) order.add(piece, undefined);
  const early = [...lines];
  atOnce(order.end());
  return { early, lines, doubt: order.findDoubt([]) };
}

describe('the order of a client log', () => {
  it('is reversed if its times fall and never rise', () => {
    assert.deepEqual(readMinutes([3, 3, 1]), { early: [], lines: [3, 2, 1], doubt: undefined });
  });

  it('is that of the file if all times are equal', () => {
    assert.deepEqual(readMinutes([3, 3]).lines, [1, 2]);
  });

  it('is that of the file as soon as a time rises, so that nothing is kept', () => {
    assert.deepEqual(readMinutes([3, 1, 2]), {
      early: [1, 2, 3],
      lines: [1, 2, 3],
      doubt: undefined,
    });
  });

  it('is that of the file, with a note, if it is newest first and too large', () => {
    const { early, doubt } = readMinutes([4, 3, 2, 1], 300);
    assert.deepEqual(early, [1, 2, 3, 4]);
    assert.match(
      doubt!.sentence,
      /too large to be reversed \(over 300 B\).* Export it oldest first/,
    );
    assert.equal(doubt!.isRefusal, false);
  });
});

const sdk = (time: string, text: string, thread = 2): string =>
  `${time.includes('T') ? '' : '2026-03-02T'}${time}Z INFO  [42] ThreadId(${thread}) [cloudhsm_provider::hsm1] ${text}`;
const connecting = (time: string): string => sdk(time, 'HSM 10.9.1.7:2223 is connecting');
const connected = (time: string): string =>
  sdk(
    time,
    'Adding HSM connection to connection pool: HsmConnection { hsm_info: HSM { IP: "10.9.1.7", Port: 2223 } }',
  );
const journal = (time: string, text: string): string => `${time} web1 web[42]: ${text}`;
const read = (lines: readonly string[]) => atOnce(indexClientLog(`${lines.join('\n')}\n`));
const titlesOf = (lines: readonly string[]): string[] =>
  read(lines).failures.map((failure) => formatFailureTitle(failure));

function assertBothDirections(oldestFirst: readonly string[]): void {
  assert.equal(read(oldestFirst).isReversed, false);
  assert.equal(read(oldestFirst.toReversed()).isReversed, true);
}

describe('the order of a journal', () => {
  for (const hour of ['Mar 02 09', 'Mar 02 14', 'Mar  2 04', '2026-03-02T09']) {
    it(`follows its own times, such as ${hour}:00:01, around boots, continued lines and threads`, () => {
      const records = [
        journal(`${hour}:00:01`, connecting('09:00:01.100')),
        journal(`${hour}:00:01`, connected('09:00:01.200')),
        journal(`${hour}:00:01`, sdk('09:00:01.150', 'Overtaken', 3)),
        journal(`${hour}:00:01`, `Last start:\n${' '.repeat(30)}${sdk('11:00:00.000', 'Up')}`),
        '-- Boot 0123456789abcdef0123456789abcdef --',
        journal(`${hour}:30:00`, connecting('09:30:00.250')),
        journal(`${hour}:30:00`, 'health check slow'),
        journal(`${hour}:35:00`, connecting('09:35:00.250')),
      ];
      for (const lines of [records, records.toReversed()]) {
        assert.deepEqual(titlesOf(lines), ['10.9.1.7: connecting since 09:30, 2 attempts']);
        assert.equal(read(lines).orderDoubt, undefined);
      }
    });
  }

  it('rises from December to January', () => {
    assertBothDirections([journal('Dec 31 23:58:00', 'Up'), journal('Jan 01 00:01:00', 'Down')]);
  });

  it('follows the printed times when summer time ends, or after a pause of almost a year', () => {
    const first = journal('Oct 26 02:50:00', connecting('2025-10-26T00:50:00.000'));
    assertBothDirections([first, journal('Oct 26 02:10:00', connected('2025-10-26T01:10:00.000'))]);
    assertBothDirections([first, journal('Oct 20 02:10:00', connected('2026-10-20T00:10:00.000'))]);
  });
});

describe('the order of a journal whose time falls once', () => {
  const first = journal('Mar 02 09:00:01', connecting('09:00:01.100'));
  const setBack = journal('Mar 02 08:55:01', connected('08:55:01.500'));
  const byThread = (time: string, thread: number): string =>
    journal('Mar 02 09:00:01', sdk(`09:00:01.${time}`, 'Up', thread));

  it('is that of the file if the times of one thread rise within a second', () => {
    const between = journal('Mar 02 09:00:01', 'health check slow');
    const lines = [first, between, journal('Mar 02 09:00:01', connecting('09:00:01.300')), setBack];
    const { isReversed, orderDoubt } = read(lines);
    assert.equal(isReversed, false);
    assert.match(orderDoubt!.sentence, /connection is older than every attempt/);
  });

  it('is that of the file if the times of several threads rise twice', () => {
    assert.equal(read([first, byThread('200', 3), byThread('300', 4), setBack]).isReversed, false);
  });

  it("is that of the file if the journal's own fractions rise", () => {
    const lines = [
      journal('Mar 02 09:00:01.100000', connecting('09:00:01.100')),
      journal('Mar 02 09:00:01.102000', sdk('09:00:01.099', 'Overtaken', 3)),
      journal('Mar 02 08:55:01.500000', connected('08:55:01.500')),
    ];
    assert.equal(read(lines).isReversed, false);
  });

  it('is reversed if nothing rises, or one thread may have overtaken another', () => {
    assert.equal(read([first, setBack]).isReversed, true);
    assert.equal(read([first, byThread('200', 3), setBack]).isReversed, true);
  });
});

describe('a time without a fraction', () => {
  it('is not before another time in its second, unlike one with a fraction of zero', () => {
    const isReversed = (time: string): boolean =>
      read(['2026-03-02T09:02:03.055Z ERROR no key', `2026-03-02T${time}Z ERROR cannot sign`])
        .isReversed;
    assert.deepEqual(['09:02:03', '09:02:03.000', '09:02:02'].map(isReversed), [false, true, true]);
  });
});

describe('the attempts to connect in a log that is out of order', () => {
  const late = [connecting('09:10:00.000'), connecting('09:11:00.000')];
  const early = [connecting('08:00:00.000'), connecting('08:01:00.000')];

  it('have their earliest time, their latest time and their latest connection', () => {
    const lines = [...late, connected('09:12:00.000'), ...early, connected('08:02:00.000')];
    assert.deepEqual(titlesOf(lines), [
      '10.9.1.7: connected at 09:12, after 4 attempts since 08:00',
    ]);
    const { failures, orderDoubt } = read(lines);
    assert.deepEqual(failures[0]!.last, { at: 1, timeMs: Date.parse('2026-03-02T09:11Z') });
    assert.equal(orderDoubt, undefined);
  });

  it('have not succeeded if some are below the last connection', () => {
    assert.deepEqual(titlesOf([...late, connected('09:12:00.000'), ...early]), [
      '10.9.1.7: connecting since 08:00, 4 attempts',
    ]);
  });

  it('get a note if their connection is older than all of them', () => {
    const { orderDoubt } = read([...late, connecting('08:00:00.000'), connected('08:00:01.000')]);
    assert.match(orderDoubt!.sentence, /order of this log is in doubt/);
    assert.equal(orderDoubt!.isRefusal, false);
  });

  it('keep their connection after an ordinary restart', () => {
    const restart = [connecting('15:00:00.000'), connected('15:00:01.000')];
    assert.match(
      titlesOf([...late, connected('09:12:00.000'), ...restart])[0]!,
      /connected at 09:12/,
    );
  });
});
