import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { unprintable } from '../../../../src/log/text/printable';
import type { InsightsTable } from '../../../../src/sources/model/insightsTable';
import {
  QueryResultStore,
  type QueryResult,
} from '../../../../src/sources/insights/queryResultStore';
import { formatCost, formatEstimate } from '../../../../src/sources/insights/queryCost';
import { renderQueryResult } from '../../../../src/sources/insights/resultText';
import { resultCsv, resultNdjson } from '../../../../src/sources/insights/tableText';
import { EagerClock } from '../../../fixtures/eagerClock';
import { scratchCache } from '../fetch/scratchCache';

const nowMs = 1_750_000_000_000;
const range = { from: nowMs - 86_400_000, to: nowMs };
const hostile = 'x\u202e\u001b[31m  =cmd|"a"!A1\n# [y](command:z)';

const table: InsightsTable = {
  columns: ['@timestamp', 'userName', 'failures'],
  rows: [
    ['2025-06-15 15:06:40.000', 'bob', '12'],
    ['2025-06-15 15:06:39.000', hostile, undefined],
    ['2025-06-15 15:06:38.000', 'y'.repeat(1000), '=1+1'],
  ],
  pointers: ['p1', undefined, 'p3'],
  statistics: { recordsMatched: 14, recordsScanned: 4000, bytesScanned: 2_500_000 },
  unread: [],
};
const result: QueryResult = {
  title: 'Failed logins by user',
  query: {
    connection: 'prod',
    logGroups: ['/aws/cloudhsm/cluster-a'],
    text: 'fields a',
    range,
    limit: 10_000,
  },
  asked: nowMs,
  table,
};
const render = (changed: Partial<InsightsTable> = {}) =>
  renderQueryResult({ ...result, table: { ...table, ...changed } }, 'en');

describe('the result of a query as text', () => {
  const lines = (text: string): readonly string[] => text.trimEnd().split('\n');

  it('has a header, the scan size and cost, then one aligned line for each row', () => {
    const { text, firstRow, rows } = render({ rows: table.rows.slice(0, 1) });
    const all = lines(text);
    assert.equal(all[0], '@timestamp               userName  failures');
    assert.match(all[1] ?? '', /^! Failed logins by user, of \/aws\/cloudhsm\/cluster-a$/);
    assert.match(all[2] ?? '', /^! 2025-.* to 2025-/);
    assert.match(all[3] ?? '', /^! 1 row\. 14 of 4,000 events matched\.$/);
    assert.match(all[4] ?? '', /^! Scanned 2\.5 MB: less than \$0\.01 \(at the price of us-east-1/);
    assert.equal(all[firstRow], '2025-06-15 15:06:40.000  bob       12');
    assert.equal(all.length, firstRow + rows);
  });

  it('says that the cost is unknown if the service returns no statistics', () => {
    const { text } = render({ statistics: undefined });
    assert.match(text, /^! 3 rows\.$/m);
    assert.match(text, /^! Scan size and cost are unknown/m);
    assert.ok(!text.includes('$'));
  });

  it('shows the range as it was typed, with an inclusive end', () => {
    const note = (to: string): string => {
      const typedRange = { from: Date.parse('2026-03-12T03:00:00Z'), to: Date.parse(to) };
      const query = { ...result.query, range: typedRange };
      return lines(renderQueryResult({ ...result, query }, 'en').text)[2] ?? '';
    };
    const expected = / 2026-03-12T03:00:00\.000Z to 2026-03-12T04:00:00\.000Z$/;
    assert.match(note('2026-03-12T04:00:00.001Z'), expected);
    assert.match(note('2026-03-12T04:00:00.000Z'), expected);
  });

  it('keeps each row on one line, escapes invisible characters and truncates long cells', () => {
    const { text, firstRow } = render();
    const all = lines(text);
    assert.equal(all.length, firstRow + table.rows.length);
    const row = all[firstRow + 1] ?? '';
    assert.deepEqual(row.match(unprintable), null);
    assert.equal(row.split(/ {2,}/).length, 3);
    assert.ok((all[firstRow + 2] ?? '').length < 400);
  });

  it('lists the unread ranges, and suggests a wider range if nothing matches', () => {
    const unread = Array.from({ length: 7 }, () => ({ range, reason: 'It was stopped.' }));
    const missing = render({ unread }).text;
    assert.equal(missing.match(/^! Not fully read: .* It was stopped\.$/gm)?.length, 5);
    assert.match(missing, /^! 2 more parts/m);
    assert.match(render({ unread: unread.slice(1) }).text, /^! 1 more part was /m);
    const empty = render({ columns: [], rows: [], pointers: [] });
    assert.match(empty.text, /^! Nothing matches\. Widen the time range/m);
    assert.equal(empty.rows, 0);
  });
});

describe('the result of a query as a file', () => {
  it('is CSV with every row, in which formulas are escaped', () => {
    const [header, ...rows] = parse(resultCsv(table));
    assert.deepEqual(header, ['timestamp', 'userName', 'failures']);
    assert.equal(rows.length, 3);
    assert.deepEqual(rows[0], table.rows[0]);
    assert.equal(rows[2]?.[2], "'=1+1");
    assert.deepEqual(resultCsv(table).replaceAll('\r\n', '').match(unprintable), null);
  });

  it('is JSON lines with every cell and the pointer to the event', () => {
    const text = resultNdjson(table);
    assert.deepEqual(
      text
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line) as unknown),
      table.rows.map(([time, user, failures], index) => ({
        '@timestamp': time,
        userName: user,
        ...(failures !== undefined && { failures }),
        ...(table.pointers[index] !== undefined && { '@ptr': table.pointers[index] }),
      })),
    );
    assert.deepEqual(text.replaceAll('\n', '').match(unprintable), null);
  });
});

describe('the result of a query on the disk', () => {
  it('is restored in the next window by its key', async () => {
    const scratch = await scratchCache(new EagerClock(nowMs));
    try {
      await new QueryResultStore(scratch.cache).keep('a', result);
      const next = new QueryResultStore(scratch.other());
      assert.deepEqual(await next.result('a'), result);
      assert.equal(await next.result('b'), undefined);
    } finally {
      await scratch.remove();
    }
  });

  it('is restored even if it has no rows', async () => {
    const scratch = await scratchCache(new EagerClock(nowMs));
    try {
      const empty = { ...result, table: { ...table, columns: [], rows: [], pointers: [] } };
      const store = new QueryResultStore(scratch.cache);
      await store.keep('a', empty);
      assert.deepEqual(await store.result('a'), empty);
    } finally {
      await scratch.remove();
    }
  });
});

describe('the cost estimate of a query', () => {
  it('is formatted as a size and a price, or as unknown', () => {
    assert.equal(formatCost(1000), 'less than $0.01');
    assert.equal(formatCost(100 * 2 ** 30), 'about $0.50');
    assert.match(formatEstimate(100 * 2 ** 30), /at most about 107 GB, about \$0\.50/);
    assert.match(formatEstimate(undefined), /unknown/);
  });
});
