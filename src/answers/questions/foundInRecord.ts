import { userKey } from '../../log/event/who';
import { matchingRows } from '../../log/search/matchingRows';
import type { Search } from '../../log/search/search';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { logOf, rowOf, type Place } from '../../cluster/record/recordLog';
import { hsmOf } from '../../cluster/record/replay/startEvents';
import type { RecordTable } from '../../cluster/report/recordTable';
import { asksForNames } from '../input/searchedNames';
import type { LogSet } from '../logSet';

/** The record's events that match a search, and the users, keys and HSMs they involve. */
export class FoundInRecord {
  private readonly found: readonly Uint8Array[];
  private readonly about = {
    users: new Set<unknown>(),
    keys: new Set<unknown>(),
    hsms: new Set<unknown>(),
  };

  constructor({ logs }: LogSet, record: ClusterRecord, search: Search) {
    const asksWho = asksForNames(search);
    this.found = record.logs.map((log, index) => {
      const { table } = log;
      const found = new Uint8Array(table.length);
      const by = (row: number): string | undefined => record.by(index, row).name;
      const textOf = (row: number): string => logs[index]?.log.eventText(row) ?? '';
      for (const row of matchingRows(search, { ...log, textOf, ...(asksWho && { by }) })) {
        found[row] = 1;
        for (const user of [by(row), table.user(row), table.targetUser(row)]) {
          if (user !== undefined) this.about.users.add(userKey(user));
        }
        table.visitKeys(row, (key) => this.about.keys.add(String(key)));
        this.about.hsms.add(hsmOf(log, row));
      }
      return found;
    });
  }

  has(event: Place): boolean {
    return this.found[logOf(event)]?.[rowOf(event)] === 1;
  }

  /** Filters tables to the users, keys and HSMs of the matching events. */
  in(tables: readonly RecordTable[]): readonly RecordTable[] {
    const { users, keys, hsms } = this.about;
    const hasUser = (name: unknown): boolean =>
      typeof name === 'string' && users.has(userKey(name));
    return tables.map((table) => ({
      ...table,
      rows: table.rows.filter((row) => {
        switch (table.name) {
          case 'users':
            return hasUser(row.name);
          case 'keys':
            return keys.has(row.handle);
          case 'logins':
            return hasUser(row.user);
          case 'hsms':
            return hsms.has(row.name);
          case 'quorum':
            return hasUser(row.by);
          case 'listings':
            return true;
          default:
            return hsms.has(row.hsm);
        }
      }),
    }));
  }
}
