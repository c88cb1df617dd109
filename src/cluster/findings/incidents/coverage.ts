/** Compares findings with what a review or a baseline has seen of them. */
import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import { formatUsers } from '../activity/actionWords';
import type { AuditContext } from '../activity/auditContext';
import { formatKeys, handleOfId, idOf } from '../activity/keyWords';
import { furtherKeys, isOnOwnNewKeys, manyKeys } from '../activity/stakes';
import { ActionRow, actionsIn } from '../activity/tables/actionTable';
import type { FactRow } from '../activity/tables/factRow';
import { actsOf, hasActs, isState, laterRowsOf, type Finding } from '../detect/finding';
import { formatNames } from '../phrases';
import { isRule, type Covers } from '../rules/rule';
import { byTime, distinct, lengthOf, runsOf, shortestSpan, timesOf, week } from '../series';

/** Work follows the week, so a rate is measured over at least this long. */
const rateWindow = week;

export interface Seen {
  /** The end of the time that was seen, Unix µs, exclusive. */
  readonly through: number;
  /** The counts at that time. They reveal events that arrived late, and findings without a time. */
  readonly covers?: Covers | undefined;
  /** Whether `through` is only the start of the last occasion, as version 0.1.0 wrote it. */
  readonly isStart?: boolean | undefined;
  readonly isBaseline?: boolean;
}

/** The kinds of things that a row involves. A further one reopens an incident. */
const kinds = ['keys', 'wrappingKeys', 'users', 'hsms', 'roles', 'quorum'] as const;
type Kind = (typeof kinds)[number];
type Marks = Record<Kind, Set<string>>;

function noMarks(): Marks {
  return Object.fromEntries(kinds.map((kind) => [kind, new Set<string>()])) as Marks;
}

/** A stand-in for any key that its user has just created. */
const ownKey = 'own';

/** @param isHabit whether the row repeats a habit, for which all of the sender's new keys count as one */
function mark(
  marks: Marks,
  { rule, isCircumstantial, joins, activity, question }: Finding,
  row: FactRow,
  isHabit: boolean,
  context: AuditContext,
): void {
  const add = (kind: Kind, values: readonly (string | undefined)[] = []): void => {
    for (const value of distinct(values)) marks[kind].add(value);
  };
  const subjectOf = (name: string | undefined): string | undefined => {
    const subject = context.subjectOf(name);
    return typeof subject === 'object' ? subject.label : name;
  };
  if (joins === 'hsm') {
    const hsm = row.value('hsm');
    if (typeof hsm === 'string') marks.hsms.add(hsm);
    return;
  }
  if (!(row instanceof ActionRow && hasActs({ activity, question }))) {
    const { users = [], keys, hsms } = row.involved;
    if (isCircumstantial !== true) add('users', users.map(subjectOf));
    if (row.event !== undefined) return;
    add('keys', keys);
    add('hsms', hsms);
    return;
  }
  const verb = rule.amountsTo ?? row.verb;
  // New keys are harmless, unless the rules file asks for each.
  if (verb === undefined || (verb === 'create' && rule.isLevelSet !== true)) return;
  add('users', [subjectOf(row.by), subjectOf(row.user)]);
  if (row.createsAdmin) add('roles', ['admin']);
  const { wrappingKey, time, user } = row;
  // The log does not show the new value, so every change of the quorum is new.
  if (verb === 'changeQuorum') add('quorum', [String(time)]);
  if (wrappingKey !== undefined) {
    const { origin, made } = row.wrappingLife ?? {};
    const isOwn = origin === 'generated' && time - (made?.time ?? 0) < context.thresholds.newKeyAge;
    const isFamily = typeof context.subjectOf(row.by) === 'object';
    add('wrappingKeys', [isFamily && isOwn ? ownKey : String(wrappingKey)]);
  }
  if (user !== undefined || verb === 'changeQuorum' || row.keyKind === 'session') return;
  // The event of a share may name no key.
  const [key = isHabit ? ownKey : `at ${time}`] = row.labelledKeys.map(idOf);
  add('keys', [isHabit && isOnOwnNewKeys([row], context) ? ownKey : key]);
}

/** The rows of a finding, with those before the audited period. */
function allRowsOf(finding: Finding): readonly FactRow[] {
  return (finding.whole ?? finding).rows;
}

/** When each row of a finding ended, with the repeats of its habit. Unix µs; none for a state. */
export function eventTimesOf(finding: Finding): readonly number[] {
  const rows = isState(finding) ? [] : [...allRowsOf(finding), ...laterRowsOf(finding)];
  return rows.map(({ time, last = time }) => last);
}

/** What a row adds to the sums. A command that failed counts as a refusal. */
function amountsOf({ question }: Finding, row: FactRow): NonNullable<FactRow['amounts']> {
  return row.amounts ?? (question === 'failing' && row instanceof ActionRow ? { refusals: 1 } : {});
}

/** Whether a finding consists of refusals. Those reopen an incident by their number, not by their occasions. */
export function isOfRefusals(finding: Finding): boolean {
  const [first] = allRowsOf(finding);
  return first !== undefined && amountsOf(finding, first).refusals !== undefined;
}

/** The keys, users and so on that some findings involve. */
export function marksOf(findings: readonly Finding[], context: AuditContext): Marks {
  const marks = noMarks();
  for (const finding of findings)
    for (const row of allRowsOf(finding)) mark(marks, finding, row, false, context);
  return marks;
}

/** The counts that a review records for some findings, including the repeats of their habits. */
export function coversOf(findings: readonly Finding[], context: AuditContext): Covers {
  const covers = { refusals: 0, missing: 0, retentionDays: 0 };
  for (const finding of findings) {
    for (const row of [...allRowsOf(finding), ...laterRowsOf(finding)]) {
      const { refusals = 0, missing = 0, retentionDays } = amountsOf(finding, row);
      covers.refusals += refusals;
      covers.missing += missing;
      covers.retentionDays = retentionDays ?? covers.retentionDays;
    }
  }
  const { keys, users, hsms } = marksOf(findings, context);
  // Reviews count handles, whichever keys had them.
  const handles = new Set([...keys].map(handleOfId));
  const all = { keys: handles.size, users: users.size, hsms: hsms.size, ...covers };
  return Object.fromEntries(Object.entries(all).filter(([, count]) => count > 0));
}

/** What is new in some findings since they were seen, in phrases such as `keys 7 and 8`. */
export function newsSince(
  seen: Seen,
  findings: readonly Finding[],
  context: AuditContext,
): readonly string[] {
  const before = noMarks();
  const after = noMarks();
  const sums = { refusals: 0, missing: 0 };
  const seenSums = { ...sums };
  const lockouts: (string | undefined)[] = [];
  for (const finding of findings) {
    const through =
      seen.isStart === true ? endOfLegacyReview(finding, seen.through, context) : seen.through;
    const isSeen = ({ event, since = -Infinity, time }: FactRow): boolean =>
      (event === undefined ? since : time) < through;
    const { rule } = finding;
    const allRows = allRowsOf(finding);
    const laterRows = laterRowsOf(finding);
    const count = (row: FactRow, name: keyof typeof sums, isKnown: boolean): void => {
      const amount = amountsOf(finding, row)[name] ?? 0;
      sums[name] += amount;
      if (isKnown) seenSums[name] += amount;
    };
    for (const row of allRows) {
      const isKnown = isSeen(row) && !isWiderGap(row, seen, context);
      mark(isKnown ? before : after, finding, row, false, context);
      if (isKnown && laterRows.length > 0) mark(before, finding, row, true, context);
      if (!isKnown && row.amounts?.lockouts !== undefined) lockouts.push(row.involved.users?.[0]);
      count(row, 'refusals', isKnown);
      count(row, 'missing', isKnown);
    }
    if (laterRows.length === 0) continue;
    // For a reviewed routine, ignore new HSMs, and new keys unless their export is news.
    const wasRoutine =
      seen.isStart === true ||
      context.isRegular(timesOf([...allRows, ...laterRows].filter(isSeen).sort(byTime)));
    const isExport = (rule.amountsTo ?? actsOf(finding)[0]?.verb) === 'export';
    const spare = noMarks();
    const isAsBefore = !isExport || keepsItsPace(finding, { ...seen, through }, context);
    const ignored = wasRoutine && { hsms: spare.hsms, ...(isAsBefore && { keys: spare.keys }) };
    for (const row of laterRows) {
      mark(isSeen(row) ? before : { ...after, ...ignored }, finding, row, true, context);
      count(row, 'missing', isSeen(row));
      if (seen.isStart !== true) count(row, 'refusals', isSeen(row));
    }
  }
  const { covers } = seen;
  const now = covers && coversOf(findings, context);
  const further = (kind: Kind): readonly string[] =>
    [...after[kind]].filter((value) => !before[kind].has(value));
  /** Names the values that came after the review. If there are none, counts those that arrived late. */
  const phrase = (
    kind: 'keys' | 'users' | 'hsms',
    name: (values: readonly string[]) => string,
    count: (more: string) => string,
  ): string | false => {
    const values = further(kind);
    const more = (now?.[kind] ?? 0) - (covers?.[kind] ?? 0);
    return values.length > 0 ? name(values) : more > 0 && count(formatInteger(more));
  };
  const nameKeys = (values: readonly string[]): string => {
    const handles = values.map(handleOfId).filter((value) => /^\d+$/.test(value));
    return handles.length === 0
      ? l10n.t('further keys')
      : formatKeys(handles.map((handle) => ({ handle, label: undefined })));
  };
  // A slow spray has further names every night. Only their number is news, unless it goes on as before.
  const isSpray =
    seen.isBaseline === true &&
    findings.every((one) => one.question === 'more' && isRule(one.rule, 'password-spray'));
  const isSteady = (one: Finding): boolean =>
    runsOf(allRowsOf(one), context.thresholds.spreeWindow).length === 1 &&
    keepsItsPace(one, seen, context);
  const refusals = covers?.refusals ?? seenSums.refusals;
  const moreRefusals = sums.refusals - refusals;
  // Take the smaller count, so that gaps that have expired cannot hide new ones.
  const missing =
    sums.missing - Math.min(seenSums.missing, covers ? (covers.missing ?? 0) : Infinity);
  const days = now?.retentionDays ?? Infinity;
  const daysBefore = covers?.retentionDays ?? 0;
  return [
    phrase('keys', nameKeys, (more) => l10n.t('further keys ({0})', more)),
    further('wrappingKeys').length > 0 &&
      l10n.t('wrapping with {0}', nameKeys(further('wrappingKeys'))),
    lockouts.length > 0
      ? l10n.t('another lockout of {0}', formatUsers(distinct(lockouts), false))
      : !isSpray &&
        phrase(
          'users',
          (names) =>
            names.length === 1 ? l10n.t('user {0}', formatNames(names)) : formatUsers(names, false),
          (more) => l10n.t('further users ({0})', more),
        ),
    further('roles').length > 0 && l10n.t('the admin role'),
    further('quorum').length > 0 && l10n.t('another change of the quorum'),
    missing > 0 &&
      (findings[0]?.fault !== undefined
        ? l10n.t('more that could not be audited')
        : missing === 1
          ? l10n.t('1 more missing event')
          : l10n.t('{0} more missing events', formatInteger(missing))),
    missing <= 0 && phrase('hsms', formatNames, (more) => l10n.t('further HSMs ({0})', more)),
    refusals > 0 &&
      !(isSpray && findings.every(isSteady)) &&
      sums.refusals >= context.thresholds.reopenFactor * refusals &&
      (moreRefusals === 1
        ? l10n.t('1 more refusal')
        : l10n.t('{0} more refusals', formatInteger(moreRefusals))),
    days < daysBefore && l10n.t('a retention of {0} days instead of {1}', days, daysBefore),
  ].filter((one) => one !== false);
}

/** Whether a habit's exports or refusals were seen to have a rate, and stay below `burstFactor` times that. */
function keepsItsPace(habit: Finding, { through, isBaseline }: Seen, context: AuditContext) {
  const { burstFactor } = context.thresholds;
  const all = [...allRowsOf(habit), ...laterRowsOf(habit)];
  const exports = actionsIn(all).filter((row) => !row.isOnKeyOfLogin);
  const [rows, counted] = isOfRefusals(habit) ? [all, all] : [exports, furtherKeys(exports)];
  const holdsSince = (end: number): boolean | undefined => {
    const seen = rows.filter(({ time }) => time < end);
    const { length: count } = counted.filter(({ time }) => time < end);
    const occasions = isOfRefusals(habit) ? count : context.occasionsOf(seen).length;
    if (count < manyKeys || occasions < 2) return undefined;
    // A window holds at least one occasion, so that a monthly batch is not taken for a faster rate.
    const pause = lengthOf(seen) / (occasions - 1);
    const window = Math.max(rateWindow, pause);
    const limit = Math.ceil((burstFactor * count * window) / (occasions * pause));
    return shortestSpan(Float64Array.from(timesOf(counted.slice(count))), limit) >= window;
  };
  // A baseline is renewed every night, and one night is too short to show a rate.
  if (isBaseline === true && holdsSince(through - rateWindow) === false) return false;
  return holdsSince(through) === true;
}

/**
 * A review of version 0.1.0 gives only the start of its last occasion. It is taken to cover what
 * followed, up to the first pause that is long both in itself and compared with those before it.
 */
function endOfLegacyReview(
  finding: Finding,
  through: number,
  { thresholds }: AuditContext,
): number {
  let end = -Infinity;
  let longest = 0;
  for (const { time } of allRowsOf(finding)) {
    const limit = Math.max(thresholds.oneGoPause, thresholds.pauseFactor * longest);
    if (time >= through && time - Math.max(end, through - 1e6) > limit) break;
    const pause = time - end;
    [end, longest] = [time, pause > thresholds.occasionPause ? 0 : Math.max(longest, pause)];
  }
  return Math.max(through, end + 1);
}

/**
 * Whether a gap of several events extends past a review. Only for reviews without `covers`: the others
 * count the missing events.
 */
function isWiderGap(
  { amounts, last = -Infinity }: FactRow,
  { through, covers, isStart }: Seen,
  { thresholds }: AuditContext,
): boolean {
  if (covers !== undefined || (amounts?.missing ?? 0) <= 1) return false;
  return last >= through + (isStart === true ? thresholds.reviewedGap : 0);
}
