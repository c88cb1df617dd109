import assert from 'node:assert/strict';
import { readBytes } from '../../../../fixtures/containers/readBytes';
import { sampleEvents } from '../../../../fixtures/containers/storedEvents';

describe('a Logs Insights result as text', () => {
  const events = sampleEvents(1, 2);
  const rows = events
    .map(({ message }) => `RESULTS\t@message\t${message}\nRESULTS\t@ptr\tCmAK\n`)
    .join('');
  const statistics = `STATISTICS\t2900.0\t${events.length}.0\t99.0\n`;

  for (const [title, text, expected] of [
    ['is complete if it ends with its statistics', `CWLI\tComplete\n${rows}${statistics}`, []],
    ['is complete if --query has left only its rows', rows, []],
    [
      'is reported as truncated if it has a status and no statistics',
      `CWLI\tComplete\n${rows}`,
      ['cut'],
    ],
  ] as const) {
    it(title, () => {
      const { records, reading } = readBytes(text);
      assert.equal(records.length, events.length);
      assert.deepEqual(
        reading.damaged.map(({ damage }) => damage),
        expected,
      );
    });
  }
});
