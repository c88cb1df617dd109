import { userKey } from '../../log/table/sender';
import { findMatchingRows } from '../../log/search/matchingRows';
import { needsLabels, type Search, leavesOf } from '../../log/search/search';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { logOf, rowOf, type EventRef } from '../../cluster/record/recordLog';
import { hsmOfRow } from '../../cluster/record/replay/bootEvents';
import type { RecordRow, RecordTable } from '../../cluster/report/recordTable';
import { asksForNames } from '../input/searchedNames';
import type { LogSet } from '../logSet/logSet';
import { toSearchedLog } from '../input/namedLog';
import type { LabelledKey } from '../../log/event/keyLabel';
import { labelledTest } from '../../log/search/valueMatching';
import { toExactNumber } from '../../log/text/exactNumber';
import { withLabels } from '../logSet/labelSearch';

/** The record's events that match a search, and the users, keys and HSMs they involve. */
export class RecordMatches {
  private readonly found: readonly Uint8Array[];
  /** The keys that the search asks for by label alone. */
  private readonly labelled: readonly LabelledKey[];

  constructor(
    { logs }: LogSet,
    private readonly record: ClusterRecord,
    asked: Search,
  ) {
    const search = needsLabels(asked) ? withLabels(asked, record.names) : asked;
    this.labelled = leavesOf(search.terms).flatMap(({ wanted, isNot }) =>
      wanted.kind === 'key' && !isNot && wanted.numbers.length === 0 ? (wanted.labelled ?? []) : [],
    );
    const asksWho = asksForNames(search);
    const { formerNames } = record;
    this.found = logs.map((named, index) => {
      const log = { ...toSearchedLog(named, index, record.logs[index]), formerNames };
      const found = new Uint8Array(log.table.length);
      const by = (row: number): string | undefined => record.senderAt(index, row, false).name;
      for (const row of findMatchingRows(search, { ...log, ...(asksWho && { by }) }))
        found[row] = 1;
      return found;
    });
  }

  get isEmpty(): boolean {
    return !this.found.some((rows) => rows.includes(1));
  }

  has(event: EventRef): boolean {
    return this.found[logOf(event)]?.[rowOf(event)] === 1;
  }

  /** Filters tables to the users, keys and HSMs of the matching events. */
  filterTables(tables: readonly RecordTable[]): readonly RecordTable[] {
    const { users, keys, hsms } = this.findInvolved();
    const hasUser = (name: unknown): boolean =>
      typeof name === 'string' && users.has(userKey(name));
    const isLabelled = labelledTest(this.labelled);
    const byLabel = new Set<unknown>(this.labelled.map(({ handle }) => String(handle)));
    const isOtherKey = ({ handle, made, time = made }: RecordRow): boolean =>
      byLabel.has(handle) &&
      !isLabelled(toExactNumber(BigInt(handle as string)), Number(time ?? -Infinity));
    return tables.map((table) => ({
      ...table,
      rows: table.rows.filter((row) => {
        switch (table.name) {
          case 'users':
            return hasUser(row.name);
          case 'keys':
            return keys.has(row.handle) && !isOtherKey(row);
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

  private findInvolved(): Readonly<Record<'users' | 'keys' | 'hsms', ReadonlySet<unknown>>> {
    const { record, found } = this;
    const users = new Set();
    const keys = new Set();
    const hsms = new Set();
    for (const [index, log] of record.logs.entries()) {
      const { table } = log;
      for (let row = 0; row < table.length; row++) {
        if (found[index]?.[row] !== 1) continue;
        const { name } = record.senderAt(index, row, false);
        for (const user of [name, table.user(row), table.targetUser(row)]) {
          if (user !== undefined) users.add(userKey(user));
        }
        table.visitKeys(row, (key) => keys.add(String(key)));
        hsms.add(hsmOfRow(log, row));
      }
    }
    return { users, keys, hsms };
  }
}
