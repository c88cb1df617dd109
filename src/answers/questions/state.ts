import { RecordFacts } from '../../cluster/findings/activity/recordFacts';
import {
  type ClusterInventory,
  buildInventory,
} from '../../cluster/findings/activity/inventory/inventory';
import { buildNamedState } from '../../cluster/record/names/namedState';
import { buildInventoryTables } from '../../cluster/report/namedTables';
import type { RecordTable } from '../../cluster/report/recordTable';
import type { Search } from '../../log/search/search';
import type { Steps } from '../../log/collections/slices';
import type { LogSet } from '../logSet/logSet';
import { RecordMatches } from './recordMatches';

export interface StateOptions {
  /** Unix µs, inclusive. By default, the end of the log. */
  readonly atUsecs?: number | undefined;
  /** Limits the `tables` to the users, keys and HSMs of the matching events. */
  readonly where?: Search | undefined;
}

export interface StateAnswer {
  /** The members that come from listings are null if there are none. */
  readonly state: ClusterInventory;
  /** The version of `schemas/state-N.schema.json` for JSON and CSV: 2 with listings. See `restrictToSchema`. */
  readonly version: 1 | 2;
  readonly tables: readonly RecordTable[];
}

/**
 * The users, keys, logins and HSMs of a cluster at a time. See `LogSet.recordNotes` for what it lacks.
 * @throws HumanError if the logs have no record
 */
export function* buildStateAnswer(
  set: LogSet,
  { atUsecs, where }: StateOptions = {},
): Steps<StateAnswer> {
  const record = yield* set.record();
  const time = atUsecs ?? record.lastUsecs;
  const facts = yield* RecordFacts.read(record, -Infinity, time + 1);
  const state = yield* buildInventory(facts, buildNamedState(record, time));
  const version = state.listings.length === 0 ? 1 : 2;
  const all = buildInventoryTables(state);
  const tables =
    where === undefined ? all : new RecordMatches(set, record, where).filterTables(all);
  return { state, version, tables };
}
