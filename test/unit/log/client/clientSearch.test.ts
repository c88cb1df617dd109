import assert from 'node:assert/strict';
import { matchClientRows } from '../../../../src/log/client/clientSearch';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { atOnce } from '../../../../src/log/collections/slices';
import { parseSearch } from '../../../../src/log/search/parseSearch';
import { clockOfNow } from '../../../../src/log/search/searchTimes';
import { clientRecord } from '../../../fixtures/clientLines';

const lines = [
  clientRecord({ thread: 1, message: 'Incorrect authentication credentials' }),
  clientRecord({ thread: 2, message: 'C_Sign failed, returning 0x00000006' }),
  clientRecord({ thread: 3, level: 'INFO', message: 'Requests so far: 0 failed' }),
  clientRecord({ thread: 4, level: 'INFO', message: 'Working' }),
];

describe('a search in a client log', () => {
  for (const [search, rows, what] of [
    ['failed', [0, 1, 2], 'every failure, and other lines with the word'],
    ['FAILED', [0, 1, 2], 'the same in capitals'],
    ['-failed', [3], 'all other lines'],
    ['NOT (failed OR working)', [], 'no failure'],
    ['failed credentials', [0], 'a failure that has only the other word'],
    ['"failed"', [1, 2], 'only the text'],
    ['fail*', [1, 2], 'only the text'],
    ['is:failed', [0, 1], 'only the failures'],
  ] as const) {
    it(`for ${search} finds ${what}`, () => {
      const log = atOnce(indexClientLog(lines.join('\n')));
      const found = atOnce(matchClientRows(log, parseSearch(search, clockOfNow(0)).terms));
      assert.deepEqual(
        [...found.keys()].filter((row) => found[row] === 1),
        rows,
      );
    });
  }
});
