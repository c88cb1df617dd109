import { type NamedState, namedStateAt } from '../../cluster/names/namedState';
import { namedStateTables } from '../../cluster/names/namedTables';
import type { RecordTable } from '../../cluster/report/recordTable';
import { stateTables } from '../../cluster/report/stateTables';
import type { Search } from '../../log/search/search';
import type { Steps } from '../../log/slices';
import type { LogSet } from '../logSet';
import { FoundInRecord } from './foundInRecord';

export interface StateOptions {
  /** Unix µs, inclusive. By default, the end of the log. */
  readonly at?: number | undefined;
  /** Limits the `tables` to the users, keys and HSMs of the matching events. */
  readonly where?: Search | undefined;
}

export interface StateAnswer {
  /** Without listings, what they would add is null. */
  readonly state: NamedState;
  /** The version of `schemas/state-N.schema.json` that the tables follow: 2 with listings. */
  readonly version: 1 | 2;
  readonly tables: readonly RecordTable[];
}

/**
 * The users, keys, logins and HSMs of a cluster at a time. See `LogSet.recordNotes` for what it lacks.
 * @throws HumanError if the logs have no record
 */
export function* stateOf(set: LogSet, { at, where }: StateOptions = {}): Steps<StateAnswer> {
  const record = yield* set.record();
  const state = namedStateAt(record, at ?? record.last);
  const version = state.listings.length === 0 ? 1 : 2;
  const all = version === 1 ? stateTables(state) : namedStateTables(state);
  const tables = where === undefined ? all : new FoundInRecord(set, record, where).in(all);
  return { state, version, tables };
}
