/** Measures what findings involve, for a review or a baseline to record. */
import type { AuditContext } from '../activity/auditContext';
import { handleOfId, mentionId } from '../activity/keyWording';
import { isOnOwnNewKeys } from '../activity/actRules';
import { ActionRow } from '../activity/tables/actionTable';
import type { FactRow } from '../activity/tables/factRow';
import { hasActs, isState, laterRowsOf, type Finding } from '../detect/finding';
import type { ReviewCounts } from '../rules/rule';
import { distinct } from '../../series';

export type FootprintKind = 'keys' | 'wrappingKeys' | 'users' | 'hsms' | 'roles' | 'quorum';
type RowValues = readonly (readonly [FootprintKind, readonly (string | undefined)[]])[];

interface RowOptions {
  /** Whether the row repeats a habit, for which all of the sender's new keys count as one. */
  readonly isHabit?: boolean;
  readonly ignored?: readonly FootprintKind[];
}

/** A stand-in for any key that its user has just created. */
const ownKey = 'own';

/** The keys, users and so on that some rows involve. A further one reopens an incident. */
export class Footprint {
  readonly keys = new Set<string>();
  readonly wrappingKeys = new Set<string>();
  readonly users = new Set<string>();
  readonly hsms = new Set<string>();
  readonly roles = new Set<string>();
  readonly quorum = new Set<string>();

  constructor(private readonly context: AuditContext) {}

  add(finding: Finding, row: FactRow, { isHabit = false, ignored = [] }: RowOptions = {}): void {
    for (const [kind, values] of this.readRow(finding, row, isHabit))
      if (!ignored.includes(kind)) for (const value of distinct(values)) this[kind].add(value);
  }

  private readRow(finding: Finding, row: FactRow, isHabit: boolean): RowValues {
    if (finding.joins === 'hsm') {
      const hsm = row.value('hsm');
      return typeof hsm === 'string' ? [['hsms', [hsm]]] : [];
    }
    if (row instanceof ActionRow && hasActs(finding))
      return this.readCommand(finding, row, isHabit);
    const { users = [], keys = [], hsms = [] } = row.involved;
    return [
      ['users', finding.isCircumstantial === true ? [] : users.map((name) => this.userId(name))],
      ['keys', row.event === undefined ? keys : []],
      ['hsms', row.event === undefined ? hsms : []],
    ];
  }

  private readCommand({ rule }: Finding, row: ActionRow, isHabit: boolean): RowValues {
    const verb = rule.amountsTo ?? row.verb;
    // New keys are harmless, unless the rules file asks for each.
    if (verb === undefined || (verb === 'create' && rule.isLevelSet !== true)) return [];
    const isOnKey = row.user === undefined && verb !== 'changeQuorum' && row.keyKind !== 'session';
    return [
      ['users', [this.userId(row.by), this.userId(row.user)]],
      ['roles', row.createsAdmin ? ['admin'] : []],
      // The log does not show the new value, so every change of the quorum is new.
      ['quorum', verb === 'changeQuorum' ? [String(row.timeUsecs)] : []],
      ['wrappingKeys', [this.wrappingKeyId(row)]],
      ['keys', isOnKey ? [this.keyId(row, isHabit)] : []],
    ];
  }

  /** All accounts of a family count as one user. */
  private userId(name: string | undefined): string | undefined {
    const subject = this.context.subjectOf(name);
    return typeof subject === 'object' ? subject.label : name;
  }

  private keyId(row: ActionRow, isHabit: boolean): string {
    if (isHabit && isOnOwnNewKeys([row], this.context)) return ownKey;
    // The event of a share may name no key.
    return row.labelledKeys.map(mentionId)[0] ?? (isHabit ? ownKey : `at ${row.timeUsecs}`);
  }

  private wrappingKeyId(row: ActionRow): string | undefined {
    if (row.wrappingKey === undefined) return undefined;
    const { origin, created } = row.wrappingEntry ?? {};
    const isNew = row.timeUsecs - (created?.timeUsecs ?? 0) < this.context.thresholds.newKeyAge;
    const isFamily = typeof this.context.subjectOf(row.by) === 'object';
    return isFamily && isNew && origin === 'generated' ? ownKey : String(row.wrappingKey);
  }
}

/** The rows of a finding, with those before the audited period. */
export function uncutRowsOf(finding: Finding): readonly FactRow[] {
  return (finding.whole ?? finding).rows;
}

/** When each row of a finding ended, with the repeats of its habit. Unix µs; none for a state. */
export function listRowEndsUsecs(finding: Finding): readonly number[] {
  const rows = isState(finding) ? [] : [...uncutRowsOf(finding), ...laterRowsOf(finding)];
  return rows.map(({ timeUsecs, lastUsecs = timeUsecs }) => lastUsecs);
}

/** What a row adds to the counts of a review. A command that failed counts as a refusal. */
export function amountsOf({ question }: Finding, row: FactRow): NonNullable<FactRow['amounts']> {
  return row.amounts ?? (question === 'failing' && row instanceof ActionRow ? { refusals: 1 } : {});
}

/** Whether a finding consists of refusals. Those reopen an incident by their number, not by their occasions. */
export function isOfRefusals(finding: Finding): boolean {
  const [first] = uncutRowsOf(finding);
  return first !== undefined && amountsOf(finding, first).refusals !== undefined;
}

export function collectFootprint(findings: readonly Finding[], context: AuditContext): Footprint {
  const footprint = new Footprint(context);
  for (const finding of findings)
    for (const row of uncutRowsOf(finding)) footprint.add(finding, row);
  return footprint;
}

/** The counts that a review records for some findings, including the repeats of their habits. */
export function countCovered(findings: readonly Finding[], context: AuditContext): ReviewCounts {
  const covers = { refusals: 0, missing: 0, retentionDays: 0 };
  for (const finding of findings) {
    for (const row of [...uncutRowsOf(finding), ...laterRowsOf(finding)]) {
      const { refusals = 0, missing = 0, retentionDays } = amountsOf(finding, row);
      covers.refusals += refusals;
      covers.missing += missing;
      covers.retentionDays = retentionDays ?? covers.retentionDays;
    }
  }
  const { keys, users, hsms } = collectFootprint(findings, context);
  // Reviews count handles rather than keys, because released versions wrote them that way.
  const handles = new Set([...keys].map(handleOfId));
  const all = { keys: handles.size, users: users.size, hsms: hsms.size, ...covers };
  return Object.fromEntries(Object.entries(all).filter(([, count]) => count > 0));
}
