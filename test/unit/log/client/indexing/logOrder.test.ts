import assert from 'node:assert/strict';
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
  return { early, lines, doubt: order.doubt };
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
