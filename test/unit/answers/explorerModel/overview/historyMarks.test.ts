import assert from 'node:assert/strict';
import { atOnce } from '../../../../../src/log/collections/slices';
import { scriptedLogs } from '../../../../fixtures/cluster/scriptedLog';
import { exploredLogs } from '../../../../fixtures/exploredCluster';

describe('the timeline of a busy key @slow', () => {
  it('has marks throughout, and draws creation, export, failure and deletion above ordinary use', () => {
    const notable: Readonly<Record<number, string>> = {
      0: 'GENERATE_KEY 7',
      1503: 'WRAP_KEY 7',
      1504: 'NIST_AES_WRAP 7 !168',
      2999: 'DESTROY_OBJECT 7',
    };
    const script = Array.from(
      { length: 3000 },
      (_, at) => `${at * 600} a 1.1 ${notable[at] ?? 'NIST_AES_WRAP 7'}`,
    );
    const { from, to, lanes } = atOnce(
      exploredLogs(scriptedLogs(...script)).search('key:7'),
    ).chart!;
    const { marks } = lanes[0]!;
    assert.ok(marks.length <= 200);
    const parts = marks.map(({ timeMs }) => Math.floor((50 * (timeMs - from)) / (to - from)));
    assert.equal(new Set(parts).size, 50);
    assert.deepEqual(
      marks.slice(-5).map(({ label, isWarning }) => label ?? (isWarning ? 'failed' : 'used')),
      ['used', 'created', 'exported', 'deleted', 'failed'],
    );
  });
});
