import { getOrAdd } from '../../collections/maps';
import type { JsonValue } from './jsonValue';

/** The cells of one row, by the names of their columns. */
type FrameRow = ReadonlyMap<string, JsonValue>;

/**
 * Turns a table that is saved by column into rows; empty for any other value. A column is a list, or an object
 * with a key for each row, as pandas writes it: `{"logStream": {"0": …, "1": …}, "message": {"0": …, "1": …}}`.
 * A scalar beside the columns is in no row.
 */
export function readFrameRows({ members }: JsonValue): readonly FrameRow[] {
  const columns = [...members.values()].filter(({ isLeaf }) => !isLeaf);
  if (columns.length < 2) return [];
  // Lists of different lengths do not line up, and a search engine puts each field of one record into a list.
  const lengths = new Set(columns.map(({ elements }) => elements.length));
  if (lengths.size > 1 || lengths.has(1)) return [];
  const rows = new Map<string | number, Map<string, JsonValue>>();
  for (const [title, column] of members) {
    for (const [key, cell] of column.type === 'array'
      ? column.elements.entries()
      : column.entries) {
      const row = getOrAdd(rows, key, () => new Map<string, JsonValue>());
      // A cell from Logs Insights names its own field.
      const name = cell.members.get('field')?.string ?? title;
      // The key of a row is a number, a time or an id, unlike the members of a record.
      if (!/\d/.test(String(key)) || row.has(name)) return [];
      row.set(name, cell.members.get('value') ?? cell);
    }
  }
  return [...rows.values()];
}
