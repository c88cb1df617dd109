import type { ClusterRecord } from '../record/clusterRecord';
import type { Gap } from '../record/hsms';
import { placeOf, type Place } from '../record/recordLog';
import { atOnce } from '../slices';
import type { Finding } from './finding';
import { RecordFacts } from './recordFacts';
import type { Exception, Level, Rule, RuleSet, Where } from './rule';
import type { FactRow } from './tables/factTable';
import { factTables } from './tables/factTables';
import { literal, meets } from './values';

/** So many rows are tested between two steps. */
const rowsOfStep = 256;

/**
 * What the rules find in a record, in the order of time.
 *
 * @param from Unix µs, the first moment that is looked at; left out: all
 * @param to Unix µs, the first one behind it
 */
export function findingsOf(
  record: ClusterRecord,
  rules: RuleSet,
  from?: number,
  to?: number,
): readonly Finding[] {
  return atOnce(findingsInSteps(record, rules, from, to));
}

/**
 * The same in steps of about a millisecond.
 *
 * @param isPart whether the logs are just those that are open, and not meant to be all of the cluster
 */
export function* findingsInSteps(
  record: ClusterRecord,
  { rules, exceptions }: RuleSet,
  from = -Infinity,
  to = Infinity,
  isPart = false,
): Generator<undefined, readonly Finding[], undefined> {
  const isAction = (opcode: string): boolean =>
    rules.some(
      ({ table, where }) =>
        table === 'actions' && (where.opcode === undefined || meets(opcode, where.opcode)),
    );
  const facts = yield* RecordFacts.read(record, from, to, isAction, isPart);
  const findings: Finding[] = [];
  let tested = 0;
  for (const [name, table] of Object.entries(factTables)) {
    const own = rules.filter((rule) => rule.table === name);
    if (own.length === 0) continue;
    for (const row of table.rows(facts)) {
      if (++tested % rowsOfStep === 0) yield;
      for (const rule of own) {
        if (!meetsAll(row, rule.where)) continue;
        const exception = exceptions.find((one) => excuses(one, rule, row));
        findings.push(new RowFinding(rule, row, exception));
      }
    }
  }
  return findings.sort((one, other) => one.time - other.time);
}

function meetsAll(row: FactRow, where: Where): boolean {
  for (const column in where) {
    const condition = where[column];
    if (condition !== undefined && !meets(row.value(column), condition)) return false;
  }
  return true;
}

function excuses({ rule, where, since, until }: Exception, { id }: Rule, row: FactRow): boolean {
  return (
    rule === id && row.time >= (since ?? -Infinity) && row.time < until && meetsAll(row, where)
  );
}

/** There may be very many: what they say is made when somebody reads it. */
class RowFinding implements Finding {
  readonly level: Level;
  private readonly shown: FactRow;

  constructor(
    readonly rule: Rule,
    row: FactRow,
    readonly exception: Exception | undefined,
  ) {
    const { raise, level } = rule;
    this.shown = row.shownFor?.(rule.where) ?? row;
    this.level = raise !== undefined && meetsAll(row, raise.where) ? raise.level : level;
  }

  get time(): number {
    return this.shown.time;
  }

  get sure(): 'recorded' | 'inferred' {
    return this.shown.sure;
  }

  get events(): readonly Place[] {
    return this.shown.events;
  }

  get event(): Place {
    return this.events.at(-1) ?? placeOf(0, 0);
  }

  get subject(): Where {
    const where: Record<string, string> = {};
    for (const column of factTables[this.rule.table]?.subject ?? []) {
      const value = this.shown.value(column);
      if (typeof value === 'string') where[column] = literal(value);
    }
    return where;
  }

  get gaps(): readonly Gap[] {
    return this.shown.gaps;
  }

  get sentence(): string {
    return this.shown.sentence;
  }
}
