import * as l10n from '@vscode/l10n';
import type { RecordFacts } from '../activity/recordFacts';
import { resolveWhere } from '../activity/ruleValues';
import type { FactRow } from '../activity/tables/factTable';
import type { Match } from '../detect/match';
import type { Exception, RuleSet } from '../rules/rule';
import { exactForm, exactValues, rowTest } from '../rules/values';
import { addTo } from '../series';

interface Excuse {
  /** Its position in the rules. The first exception that covers a row is the one that is named. */
  readonly position: number;
  readonly exception: Exception;
  readonly covers: (row: FactRow) => boolean;
}

/** A rule's exceptions by a column and an exact value of it. Those without one are under undefined. */
type Index = Map<string | undefined, Map<unknown, Excuse[]>>;

/**
 * Returns a function that finds the exception for one row of a match. A rules file can have an
 * exception for each of thousands of keys, so a row is tested only by those that name a value of it.
 * @param notes gets a sentence for each value that can never match
 */
export function excuser(
  { rules, exceptions }: RuleSet,
  facts: RecordFacts,
  notes: string[],
): (match: Match, row: FactRow) => Exception | undefined {
  const indexes = new Map<string | undefined, Index>();
  for (const [position, exception] of exceptions.entries()) {
    const { rule, since = -Infinity, until } = exception;
    const table = rules.find(({ id }) => id === rule)?.table;
    if (table === undefined) continue;
    const { where, mistakes } = resolveWhere(exception.where, table, facts);
    for (const mistake of mistakes)
      notes.push(
        l10n.t('An exception to {0} has a value that matches nothing. {1}', rule, mistake),
      );
    const test = rowTest(where);
    const covers = (row: FactRow): boolean => row.time >= since && row.time < until && test(row);
    const index: Index = indexes.get(rule) ?? new Map();
    indexes.set(rule, index);
    const columns = Object.entries(where).flatMap(([column, condition]) => {
      const values = exactValues(condition);
      const sharers = index.get(column)?.get(values?.[0])?.length ?? 0;
      return values === undefined ? [] : { column, values, sharers };
    });
    const [rarest] = columns.sort((one, other) => one.sharers - other.sharers);
    const byValue = index.get(rarest?.column) ?? new Map<unknown, Excuse[]>();
    index.set(rarest?.column, byValue);
    for (const value of rarest?.values ?? [undefined])
      addTo(byValue, value, { position, exception, covers });
  }
  return ({ rule, alsoExcusedBy }, row) => {
    let first: Excuse | undefined;
    for (const id of [rule.id, alsoExcusedBy])
      for (const [column, byValue] of indexes.get(id) ?? []) {
        const named = byValue.get(column === undefined ? undefined : exactForm(row.value(column)));
        const found = named?.find(({ covers }) => covers(row));
        if (found !== undefined && found.position < (first?.position ?? Infinity)) first = found;
      }
    return first?.exception;
  };
}
