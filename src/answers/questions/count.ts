import { getOrAdd } from '../../log/collections/maps';
import { hsmOfRow } from '../../cluster/record/replay/bootEvents';
import type { ClusterRecords } from '../../cluster/record/clusterRecords';
import { inBatches } from '../../log/collections/batches';
import { categoryOf } from '../../log/event/category';
import type { ShapeFacts } from '../../log/scan/shape';
import type { Search } from '../../log/search/search';
import type { Steps } from '../../log/collections/slices';
import { hourUsecs, msToUsecs, usecsToMs } from '../../log/time/units';
import type { LogSet } from '../logSet/logSet';
import { readCommandKeys } from '../../cluster/record/commands';
import { outcomeValue } from '../../log/search/searchText';

export const countFields = [
  'who',
  'user',
  'opcode',
  'what',
  'key',
  'hsm',
  'response',
  'outcome',
] as const;
export type CountField = (typeof countFields)[number];

export const countPeriods = ['hour', 'day', 'week', 'month'] as const;
export type CountPeriod = (typeof countPeriods)[number];

export interface CountOptions {
  readonly by: readonly CountField[];
  readonly per?: CountPeriod | undefined;
  readonly where?: Search | undefined;
}

export interface CountRow {
  /** One for each field; null where the events have none. Untrusted. */
  readonly values: readonly (string | null)[];
  /** The label of the key, or null. Only with listings and the field `key`. Untrusted. */
  readonly label?: string | null;
  /** The start of the period, Unix µs; null for events without a time, and without `per`. */
  readonly period: number | null;
  events: number;
  /** The events that are not copies of a command on another HSM. */
  commands: number;
}

type Value = string | number | bigint | undefined;
type FieldReader = (row: number) => Value;

const noKeys: readonly never[] = [];

/** A node in the tree of counts, which has one level for the period and one for each field. */
interface Group {
  readonly inside: Map<Value, Group>;
  row?: CountRow;
}

/**
 * Counts events by fields and period, each duplicate once. An event on a key pair counts for both
 * keys, and the keys of a reused handle count separately if their labels differ.
 * Rows are in time order, and within a period the largest come first.
 */
export function* countEventsBy(
  set: LogSet,
  { by, per, where }: CountOptions,
): Steps<readonly CountRow[]> {
  const found = yield* set.findRows({ search: where, duplicates: 'drop' });
  const senders = yield* set.senders();
  const rows: CountRow[] = [];
  const root: Group = { inside: new Map() };
  const periodOf = periodStarts(per);
  const keyField = by.indexOf('key');
  const values: Value[] = [];
  const names = keyField < 0 ? undefined : yield* set.names();
  const isName = by.map((field) => field === 'who' || field === 'user');
  const hidden = senders.hideNames(isName.includes(true) ? yield* set.names() : undefined);
  const show = (value: Value, field: number): string | null => {
    if (value === undefined) return null;
    return isName[field] ? hidden.show(String(value)) : String(value);
  };
  const add = (period: number | undefined, isCopy: boolean, label?: string): void => {
    let group = groupIn(root, period);
    for (const value of values) group = groupIn(group, value);
    if (label !== undefined) group = groupIn(group, label);
    if (group.row === undefined) {
      rows.push(
        (group.row = {
          values: values.map(show),
          period: period ?? null,
          events: 0,
          commands: 0,
          ...(names && { label: label ?? null }),
        }),
      );
    }
    group.row.events++;
    if (!isCopy) group.row.commands++;
  };
  for (const [number, { log }] of set.logs.entries()) {
    const { table } = log;
    const readers = by.map((field) => createFieldReader(field, number, senders));
    const own = found[number] ?? new Uint32Array(0);
    const count = (from: number, to: number): void => {
      for (let at = from; at < to; at++) {
        const row = own[at] ?? 0;
        for (let field = 0; field < readers.length; field++) values[field] = readers[field]?.(row);
        const period = periodOf(table.timeUsecs(row));
        const isCopy = senders.originalOf(number, row) !== undefined;
        const keys = keyField < 0 ? noKeys : readCommandKeys(table, row);
        if (keys.length === 0) add(period, isCopy);
        for (const key of keys) {
          values[keyField] = key;
          add(period, isCopy, names?.label(key, table.timeUsecs(row)));
        }
      }
    };
    yield* inBatches(0, own.length, count, 4096);
  }
  return rows.sort(
    (one, other) =>
      (one.period ?? Infinity) - (other.period ?? Infinity) ||
      other.events - one.events ||
      (one.values.join() < other.values.join() ? -1 : 1),
  );
}

function groupIn({ inside }: Group, value: Value): Group {
  return getOrAdd(inside, value, () => ({ inside: new Map() }));
}

function createFieldReader(
  field: CountField,
  number: number,
  senders: ClusterRecords,
): FieldReader {
  const log = senders.logAt(number);
  const { table } = log;
  const spelled = (name: string | undefined): string | undefined => name && senders.userName(name);
  const ofShape = (valueOf: (facts: ShapeFacts) => string | undefined): FieldReader => {
    const known = new Map<ShapeFacts | undefined, string | undefined>();
    return (row) => {
      const facts = table.facts(row);
      if (!known.has(facts)) known.set(facts, facts && valueOf(facts));
      return known.get(facts);
    };
  };
  switch (field) {
    case 'who':
      return (row) => spelled(senders.senderAt(number, row, false).name);
    case 'user':
      return (row) => spelled(table.targetUser(row) ?? table.user(row));
    case 'opcode':
      return (row) => table.opcode(row);
    case 'what':
      return ofShape(({ opcode }) => (opcode === undefined ? undefined : categoryOf(opcode)));
    case 'key':
      return () => undefined;
    case 'hsm':
      return (row) => hsmOfRow(log, row);
    case 'response':
      return ofShape(({ responseCode, responseText }) =>
        responseCode === undefined ? responseText : `${responseCode}: ${responseText ?? ''}`,
      );
    case 'outcome':
      return (row) => outcomeValue(table.outcome(row));
  }
}

/** Maps a time to the start of its period in UTC. A week starts on Monday. */
function periodStarts(per: CountPeriod | undefined): (usecs: number) => number | undefined {
  let hour = NaN;
  let start = NaN;
  return (usecs) => {
    if (per === undefined || Number.isNaN(usecs)) return undefined;
    if (Math.floor(usecs / hourUsecs) === hour) return start;
    hour = Math.floor(usecs / hourUsecs);
    const date = new Date(usecsToMs(hour * hourUsecs));
    if (per !== 'hour') date.setUTCHours(0);
    if (per === 'week') date.setUTCDate(date.getUTCDate() - ((date.getUTCDay() + 6) % 7));
    if (per === 'month') date.setUTCDate(1);
    return (start = msToUsecs(date.getTime()));
  };
}
