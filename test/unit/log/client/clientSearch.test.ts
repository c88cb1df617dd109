import assert from 'node:assert/strict';
import type { ClientLog } from '../../../../src/log/client/clientLog';
import { matchClientRows } from '../../../../src/log/client/clientSearch';
import { indexClientLog } from '../../../../src/log/client/indexing/clientIndex';
import { atOnce } from '../../../../src/log/collections/slices';
import { parseSearch } from '../../../../src/log/search/parseSearch';
import { clockOfNow } from '../../../../src/log/search/searchTimes';
import { clientRecord } from '../../../fixtures/clientLines';
import { recordWrappings } from '../../../fixtures/recordWrappings';
import { requestRecords } from '../../../fixtures/requestRecords';

const lines = [
  clientRecord({ thread: 1, message: 'Incorrect authentication credentials' }),
  clientRecord({ thread: 2, message: 'C_Sign failed, returning 0x00000006' }),
  clientRecord({ thread: 3, level: 'INFO', message: 'Requests so far: 0 failed' }),
  clientRecord({ thread: 4, level: 'INFO', message: 'Working' }),
];

function findRows(log: ClientLog, search: string): number[] {
  const found = atOnce(matchClientRows(log, parseSearch(search, clockOfNow(0)).terms));
  return [...found.keys()].filter((row) => found[row] === 1);
}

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
      assert.deepEqual(findRows(atOnce(indexClientLog(lines.join('\n'))), search), rows);
    });
  }
});

describe('a search for the name of a JSON record’s member', () => {
  const timeMs = Date.UTC(2026, 2, 2);
  const batch = { time: timeMs, level: 'info', msg: 'Batch done' };
  const unset = [false, 0, null, '', [], {}];
  const set = [true, 3, 10, 0.5, 'no', ', ', [0], { count: 0 }];

  for (const [name, wrap] of Object.entries(recordWrappings)) {
    it(`finds one that is false, 0, null or empty only in quotes, saved as ${name}`, () => {
      const records = [...set, ...unset].map((retry) => ({ timeMs, record: { ...batch, retry } }));
      const log = atOnce(indexClientLog(wrap(records)));
      for (const word of ['retry', 'RETR', 'ret*y'])
        assert.deepEqual(findRows(log, word), [...set.keys()], word);
      assert.deepEqual(findRows(log, '"retry"'), [...records.keys()]);
      assert.equal(findRows(log, 'batch -retry').length, unset.length);
    });
  }

  it('skips it in other layouts of JSON, and in JSON within a string', () => {
    const members = [
      '"retry" : [ ]',
      '"retry": 0.0',
      String.raw`"job":"{\"retry\":\"\"}"`,
      String.raw`"job":"{\u0022retry\u0022:false}"`,
    ];
    const text = members.map((member) => `{"level":"info","msg":"Done",${member}}\n`).join('');
    const log = atOnce(indexClientLog(text));
    assert.deepEqual([findRows(log, 'retry'), findRows(log, '"retry"')], [[], [0, 1, 2, 3]]);
  });

  it('still finds the word in the message, and the value', () => {
    const log = atOnce(indexClientLog(JSON.stringify({ ...batch, batch: false })));
    assert.deepEqual(findRows(log, 'batch false'), [0]);
  });

  it('tells 0 from other counts in records that share a pattern @slow', () => {
    const counts = Array.from({ length: 1000 }, (_, row) => row % 3);
    const text = counts.map((failed) => `${JSON.stringify({ ...batch, failed })}\n`).join('');
    const log = atOnce(indexClientLog(text));
    assert.ok(log.pattern(999)?.text !== undefined && log.pattern(999) === log.pattern(998));
    assert.deepEqual(
      findRows(log, 'failed'),
      [...counts.keys()].filter((row) => counts[row] !== 0),
    );
  });
});

describe('a search in records with a secret that share a pattern @slow', () => {
  const records = requestRecords(1);
  const requests = Array.from({ length: 400 }, () => `${records.next().value}\n`);
  const token = /Bearer ([^"]+)/.exec(requests.join())?.[1] ?? '';
  const nested = '{"level":30,"msg":"Ready","credentials":{"user":"Kvwxq"},"slot":1}\n';
  let log: ClientLog;
  before(() => (log = atOnce(indexClientLog(requests.join('') + nested.repeat(400)))));

  it('reads most of them by their pattern', () => {
    const matched = log.kinds.filter((_, row) => log.pattern(row)?.hasSecret === true);
    assert.ok(matched.length > 500, String(matched.length));
  });

  it('never confirms the secret or a part of it', () => {
    for (const part of [token, token.slice(0, 3), 'Kvwxq']) {
      for (const search of [part, `"${part}"`, `${part}*`]) {
        assert.deepEqual(findRows(log, search), [], search);
        assert.equal(findRows(log, `-${search}`).length, 800, search);
      }
    }
  });

  it('finds what the masked record has', () => {
    for (const text of ['/verify', 'completed', 'Bearer ****', '41,', 'slot']) {
      const rows = [...log.kinds.keys()].filter((row) => log.searchedText(row).includes(text));
      assert.ok(rows.length > 100, text);
      assert.deepEqual(findRows(log, `"${text}"`), rows, text);
    }
  });
});
