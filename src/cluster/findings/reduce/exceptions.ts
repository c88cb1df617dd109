import * as l10n from '@vscode/l10n';
import { addTo, getOrAdd, groupBy } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { dayUsecs } from '../../../log/time/units';
import type { AuditContext } from '../activity/auditContext';
import type { RecordFacts } from '../activity/recordFacts';
import { resolveWhere } from '../activity/ruleValues';
import type { FactRow } from '../activity/tables/factRow';
import {
  allRowsOf,
  isOpen,
  laterRowsOf,
  listReasons,
  withRows,
  type ExceptionLookup,
  type Finding,
} from '../detect/finding';
import type { Exception, RuleSet } from '../rules/rule';
import { exactForm, exactValues, compileWhere } from '../rules/values';
import { distinct, endUsecsOf, flatMapInSteps, once, splitRuns } from '../../series';

/** Splits each finding into the rows that each exception covers, and the rest. */
export function applyExceptions(
  findings: readonly Finding[],
  exceptionOf: ExceptionLookup,
  { thresholds }: AuditContext,
): Steps<readonly Finding[]> {
  return flatMapInSteps(findings, (finding) => {
    const isOpenRow = (row: FactRow): boolean => exceptionOf(finding, row) === undefined;
    const laterRows = finding.laterRows && once(() => laterRowsOf(finding).filter(isOpenRow));
    const parts = Array.from(
      groupBy(finding.rows, (row) => exceptionOf(finding, row)),
      ([exception, rows]): Finding => ({
        ...withRows(finding, rows),
        exception,
        laterRows,
        why: () => listReasons(finding),
      }),
    );
    if (parts.some(isOpen)) return parts;
    // If an exception covers a routine's first occasion, report the first one that it does not cover.
    const [rows, ...later] = splitRuns(laterRows?.() ?? [], thresholds.occasionPause, dayUsecs);
    if (rows === undefined) return parts;
    const why = (): string => l10n.t('An exception covers how this routine began, but not this.');
    const rest = { rows, why, occasions: () => later.length + 1, laterRows: () => later.flat() };
    return [...parts, { ...finding, ...rest, aliases: undefined }];
  });
}

/** Notes on each open finding which exceptions had ended before its rows. If several cover a row, the last to end counts. */
export function* markEndedExceptions(
  findings: readonly Finding[],
  rules: RuleSet,
  facts: RecordFacts,
): Steps<readonly Finding[]> {
  if (rules.exceptions.length === 0) return findings;
  const lastUsecs = findings.reduce(
    (last, one) => Math.max(last, endUsecsOf(allRowsOf(one))),
    -Infinity,
  );
  const ended = rules.exceptions
    .filter(({ until }) => until <= lastUsecs)
    .sort((one, other) => other.until - one.until);
  if (ended.length === 0) return findings;
  const extended = new Map<Exception | undefined, Exception>(
    ended.map((one) => [{ ...one, since: one.until, until: Infinity }, one]),
  );
  const extensionOf = indexExceptions(
    { ...rules, exceptions: distinct(extended.keys()) },
    facts,
    [],
  );
  return yield* flatMapInSteps(findings, (finding) => {
    const rows = isOpen(finding) ? allRowsOf(finding) : [];
    const endedExceptions = distinct(rows.map((row) => extended.get(extensionOf(finding, row))));
    return [endedExceptions.length === 0 ? finding : { ...finding, endedExceptions }];
  });
}

interface IndexedException {
  /** Its position in the rules. The first exception that covers a row is the one that is named. */
  readonly position: number;
  readonly exception: Exception;
  readonly covers: (row: FactRow) => boolean;
}

/** A rule's exceptions by a column and an exact value of it. Those without one are under undefined. */
type Index = Map<string | undefined, Map<unknown, IndexedException[]>>;

/**
 * Indexes the exceptions. A rules file can have one for each of thousands of keys, so a row is tested
 * only against those that name one of its values.
 * @param notes gets a sentence for each value that can never match
 */
export function indexExceptions(
  { rules, exceptions }: RuleSet,
  facts: RecordFacts,
  notes: string[],
): ExceptionLookup {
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
    const test = compileWhere(where);
    const covers = (row: FactRow): boolean =>
      row.timeUsecs >= since && row.timeUsecs < until && test(row);
    const index = getOrAdd(indexes, rule, () => new Map());
    const columns = Object.entries(where).flatMap(([column, condition]) => {
      const values = exactValues(condition);
      const sharers = index.get(column)?.get(values?.[0])?.length ?? 0;
      return values === undefined ? [] : { column, values, sharers };
    });
    const [rarest] = columns.sort((one, other) => one.sharers - other.sharers);
    const byValue = getOrAdd(index, rarest?.column, () => new Map());
    for (const value of rarest?.values ?? [undefined])
      addTo(byValue, value, { position, exception, covers });
  }
  return ({ rule, alsoExcusedBy }, row) => {
    let first: IndexedException | undefined;
    for (const id of [rule.id, alsoExcusedBy])
      for (const [column, byValue] of indexes.get(id) ?? []) {
        const named = byValue.get(column === undefined ? undefined : exactForm(row.value(column)));
        const found = named?.find(({ covers }) => covers(row));
        if (found !== undefined && found.position < (first?.position ?? Infinity)) first = found;
      }
    return first?.exception;
  };
}
