/** Freezes the rows, because all views share a reference table. */
export function freezeRows<Row extends object>(rows: readonly Row[]): readonly Row[] {
  return Object.freeze(rows.map((row) => Object.freeze(row)));
}

/** Like `freezeRows`, for rows keyed by id. */
export function freezeById<Id extends string, Row extends object>(
  rows: Readonly<Record<Id, Row>>,
): Readonly<Record<Id, Row>> {
  for (const row of Object.values(rows)) Object.freeze(row);
  return Object.freeze(rows);
}

/** Builds an exact lookup by key. Rows without a key are skipped; for duplicates the first row wins. */
export function createLookup<Row, Key extends string | bigint>(
  rows: readonly Row[],
  keyOf: (row: Row) => Key | undefined,
): (key: Key) => Row | undefined {
  const index = new Map<Key, Row>();
  for (const row of rows) {
    const key = keyOf(row);
    if (key !== undefined && !index.has(key)) index.set(key, row);
  }
  return (key) => index.get(key);
}
