import assert from 'node:assert/strict';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { labEntries, labHsm } from '../../../../fixtures/labStreams';
import { explorerWithListings } from '../../../../fixtures/shownInventory';

const dayStartMs = (number: number): number => Date.UTC(2026, 0, 1 + number);

/** Each of 20 HSMs logs on one day. Number 5 has a gap, and only number 18 still exists. */
function chartOf(search: string) {
  const model = explorerWithListings(
    Array.from({ length: 20 }, (_, number) => {
      const entries = labEntries(dayStartMs(number)).toSpliced(2, number === 5 ? 2 : 0);
      return {
        name: labHsm(number),
        log: AuditLog.of(entries.map(({ message }) => message).join('\n')),
      };
    }),
  );
  model.setState({ ...model.facts.state, currentHsms: [labHsm(18)] });
  return atOnce(model.search(search)).chart!;
}

describe('the chart of one stream', () => {
  it('spans that stream’s events, whatever else is searched for @slow', () => {
    for (const more of ['', 'opcode:CN_LOGOUT', 'since:2020-01-01']) {
      const { from, to, lanes } = chartOf(`hsm:"${labHsm(19)}" ${more}`);
      assert.deepEqual([from, to], [dayStartMs(19), dayStartMs(19) + 5001]);
      assert.deepEqual(
        lanes.map(({ name }) => name),
        ['0019'],
      );
    }
    assert.equal(chartOf(`hsm:${labHsm(2)}`).to, dayStartMs(2) + 5001);
  });
});

describe('the lanes of many HSMs', () => {
  it('show the searched HSMs, those with gaps and the latest, and merge the rest into one', () => {
    const { lanes } = chartOf(`hsm:${labHsm(0)},${labHsm(19)}`);
    assert.deepEqual(
      lanes.map(({ name }) => name),
      ['0000', '0005', '0015', '0016', '0017', '0018', '0019', '13 more'],
    );
    assert.equal(lanes.at(-1)?.spans.length, 13);
  });

  it('are limited to eight in a search for a user too', () => {
    assert.equal(chartOf('user:app').lanes.length, 8);
  });

  it('end at the last event, unless the HSM still exists', () => {
    for (const search of ['', 'user:app']) {
      const { lanes, to } = chartOf(search);
      const spansOf = (number: number) =>
        lanes.find(({ title }) => title === labHsm(number))?.spans;
      assert.deepEqual(spansOf(17), [[dayStartMs(17), dayStartMs(17) + 5000]]);
      assert.deepEqual(spansOf(18), [[dayStartMs(18), to]]);
    }
  });
});
