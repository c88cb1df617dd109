import type { StoredEvent } from '../model/logGroup';
import type { EventCache } from '../cache/eventCache';
import type { RunnableQuery } from './queryDocument';
import type { InsightsTable } from '../model/insightsTable';
import { allTime } from '../model/timeRange';

export interface QueryResult {
  readonly title: string;
  readonly query: RunnableQuery;
  /** When the query ran, in Unix ms. */
  readonly asked: number;
  readonly table: InsightsTable;
}

/** Everything but the rows. */
type Head = Omit<QueryResult, 'table'> & {
  readonly table: Omit<InsightsTable, 'rows' | 'pointers'>;
};

/** Stores query results in the cache, one folder each: a header, then the rows. */
export class QueryResultStore {
  constructor(private readonly cache: EventCache) {}

  /** @param id must be unique */
  async keep(id: string, { table, ...rest }: QueryResult): Promise<void> {
    const { rows, pointers, ...tableHead } = table;
    const head: Head = { ...rest, table: tableHead };
    const texts = [
      JSON.stringify(head),
      ...rows.map((cells, index) => JSON.stringify([pointers[index], ...cells])),
    ];
    await this.cache.makeRoom(texts.reduce((sum, { length }) => sum + length, 0));
    const lines: StoredEvent[] = texts.map((message, timestamp) => ({ timestamp, message }));
    await this.cache.use(keyOf(id), (cache) =>
      cache.add(lines, { from: 0, to: lines.length }, rest.asked),
    );
  }

  /** Returns undefined if the result was never stored or has been evicted. */
  async result(id: string): Promise<QueryResult | undefined> {
    return this.cache.use(keyOf(id), async (cache) => {
      const [first, ...lines] = await cache.collect(allTime);
      if (first === undefined) return undefined;
      const head = JSON.parse(first.message) as Head;
      const rows: (readonly (string | undefined)[])[] = [];
      const pointers: (string | undefined)[] = [];
      for (const { message } of lines) {
        // JSON turns undefined into null.
        const [pointer, ...cells] = JSON.parse(message) as (string | null)[];
        pointers.push(pointer ?? undefined);
        rows.push(cells.map((cell) => cell ?? undefined));
      }
      return { ...head, table: { ...head.table, rows, pointers } };
    });
  }
}

function keyOf(id: string): readonly string[] {
  return ['query', id];
}
