import assert from 'node:assert/strict';
import { ClientDecoder } from '../../../src/client/clientDecoder';
import { ClientFailures } from '../../../src/client/clientFailures';
import { clientJson } from '../../../src/client/clientJson';
import { decodeClientLines } from '../../../src/client/decodeClientLine';
import { clientLogLines, clientRecord } from '../../fixtures/clientLines';
import { seededRandom } from '../../fixtures/sample/random';

describe('a long client log', () => {
  it('decodes as each of its lines does alone, also when they are cut or merged', () => {
    const decoder = new ClientDecoder();
    const random = seededRandom(1);
    const log = clientLogLines(1);
    let repeated = 0;
    for (let count = 0; count < 4000; count++) {
      const whole = log.next().value.replace('Z', random.pick(['Z', '+02:00', '-03:30']));
      const cut = random.integer(0, whole.length);
      const text = random.pick([
        whole,
        whole,
        whole.slice(cut),
        whole.slice(0, cut) + log.next().value,
      ]);
      const lines = decoder.decode(text, '');
      if (lines[0]?.repeats !== undefined) repeated++;
      assert.deepEqual(
        lines.map((line) => [line.time, clientJson(line)]),
        decodeClientLines(text).map((line) => [line.time, clientJson(line)]),
      );
    }
    assert.ok(repeated > 1000);
  });

  it('has every failure counted when there are too many kinds to list', () => {
    const failures = new ClientFailures();
    for (let at = 0; at < 2000; at++) {
      failures.add(clientRecord({ module: `part${at}`, thread: at, message: 'Unknown' }), '', at);
    }
    assert.ok(failures.all.length < 1000);
    assert.equal(
      failures.all.reduce((sum, { count }) => sum + count, 0),
      2000,
    );
  });
});
