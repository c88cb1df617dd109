/** Minimum levels for harmful activity. Learning what is routine may fold it into one finding, but never hide it. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { formatInteger } from '../../../log/text/quantities';
import { dayUsecs } from '../../../log/time/units';
import { describeActions } from '../activity/actionWording';
import type { Activity } from '../activity/activity';
import type { AuditContext } from '../activity/auditContext';
import { formatKeys } from '../activity/keyWording';
import { firstPerKey, manyKeys, ruleForAct } from '../activity/actRules';
import { actionsIn, type ActionRow } from '../activity/tables/actionTable';
import type { FactRow } from '../activity/tables/factRow';
import { formatLength } from '../../phrases';
import { gradeFinding } from '../rules/levels';
import { isSerious, rankOf } from '../rules/rule';
import { byTime, distinct, eachInSteps, splitRuns, startUsecsOf, visitInSteps } from '../../series';
import type { Detection } from './detector';
import { describeSpray } from './events/refusalWording';
import { Refusal, findRefusalSeries } from './events/refusals';
import { allRowsOf, isNotable, type Finding } from './finding';
import { explainLack } from './needs';

type Found<Row extends FactRow> = Steps<readonly Omit<Detection<Row>, 'rule'>[]>;
/** Whether no other finding reports a row at the level of the floor. */
type IsUnreported = (row: FactRow) => boolean;

/** A habit gets one medium finding for all its occasions. Other floors give each occasion the rule's level. */
const floors = [
  { id: 'key-exported', isHabit: false, find: findExportsAfterGuesses },
  { id: 'key-exported', isHabit: true, find: findOlderKeyExports },
  { id: 'password-spray', isHabit: true, find: findSprayedNames },
] as const;

/** The time within which refused names add up, in µs. */
const sprayWindowUsecs = 30 * dayUsecs;

const eventsOf = (rows: readonly FactRow[]) => new Set(rows.map(({ event }) => event));
const describe = (rows: readonly FactRow[]) => describeActions(actionsIn(rows));

/** Adds findings for the rows that are reported below their floor, replacing those that begin with such a row. */
export function* applyFloors(
  given: readonly Finding[],
  context: AuditContext,
): Steps<readonly Finding[]> {
  let findings = given;
  for (const { id, isHabit, find } of floors) {
    const rule = context.rule(id);
    if (rule === undefined || explainLack(context.facts, 'whole log') !== undefined) continue;
    const grade = gradeFinding(rule, [isHabit && 'habit']);
    const alike = findings.filter(
      (one) => (one.rule === rule || one.alsoExcusedBy === id) && one.question !== 'stopped',
    );
    const enough = alike.filter(
      (one) => rankOf(one.level) >= rankOf(grade.level) || (isHabit && isNotable(one)),
    );
    const reported = eventsOf(enough.flatMap((one) => (isHabit ? allRowsOf(one) : one.rows)));
    const found = yield* find(context, ({ event }) => !reported.has(event), enough);
    const taken = eventsOf(found.flatMap<FactRow>(({ rows }) => rows));
    const replaced = new Set(
      alike.filter(
        ({ rows, level }) => taken.has(rows[0]?.event) && (isHabit || !isSerious(level)),
      ),
    );
    findings = [
      ...findings.filter((one) => !replaced.has(one)),
      // A habit lasts too long to belong to whatever else happened as it began.
      ...found.map((one): Finding => ({ ...one, ...grade, joins: isHabit ? 'none' : undefined })),
    ];
  }
  return findings;
}

/** The exports of persistent keys that pass a test, by activity. */
function* findExports(context: AuditContext, test: (row: ActionRow) => boolean) {
  const all: { readonly activity: Activity; readonly rows: ActionRow[] }[] = [];
  for (const activity of context.activities.filter((one) => ruleForAct(one) === 'key-exported')) {
    const rows: ActionRow[] = [];
    const visit = (row: ActionRow): unknown => test(row) && rows.push(row);
    yield* eachInSteps(activity.count, (at) => visit(activity.rowAt(at)), 256);
    if (rows.length > 0) all.push({ activity, rows });
  }
  return all;
}

function* findExportsAfterGuesses(
  context: AuditContext,
  isUnreported: IsUnreported,
): Found<ActionRow> {
  const limit = context.thresholds.refusalsBeforeLogin;
  if (context.facts.refusedLogins.total < limit) return [];
  const all = yield* findExports(
    context,
    (row) => row.failures.count() >= limit && isUnreported(row),
  );
  return all.flatMap(({ activity, rows: own }) =>
    Array.from(groupBy(own, ({ login }) => login?.event).values(), (rows) => {
      const measured = rows[0].failures.count();
      const why = () =>
        l10n.t('That login came after {0} wrong passwords.', formatInteger(measured));
      return { activity, rows, measure: { unit: 'logins', measured, limit }, describe, why };
    }),
  );
}

function* findOlderKeyExports(context: AuditContext, isUnreported: IsUnreported): Found<ActionRow> {
  const occasionsOf = (rows: readonly ActionRow[]) =>
    splitRuns(rows, context.thresholds.occasionPause, dayUsecs);
  const all = yield* findExports(context, (row) => !row.isOnKeyOfLogin);
  const unreportedKeys = all.map(({ rows }) => firstPerKey(rows.filter(isUnreported)));
  // Accounts that each stay below the limit are counted together.
  const isSpread =
    firstPerKey(unreportedKeys.filter(({ length }) => length < manyKeys).flat()).length >= manyKeys;
  return all.flatMap(({ activity, rows: own }, at) => {
    const keys = unreportedKeys[at] ?? [];
    if (keys.length < (isSpread ? 1 : manyKeys)) return [];
    const [rows = [], ...later] = occasionsOf(own.filter(isUnreported));
    const why = (): string =>
      l10n.t(
        'In all, this routine has exported {0}, which it did not create in the same login. A patient theft looks the same.',
        formatKeys(keys.flatMap(({ labelledKeys }) => labelledKeys)),
      );
    return {
      ...{ activity, rows, describe, why, question: 'new' },
      measure: { unit: 'keys', measured: keys.length, limit: manyKeys },
      occasions: () =>
        occasionsOf(own.filter(({ timeUsecs }) => timeUsecs >= startUsecsOf(rows))).length,
      laterRows: () => later.flat(),
    };
  });
}

/** Refused names that never logged in and were not created later. */
function* findSprayedNames(
  context: AuditContext,
  isUnreported: IsUnreported,
  sprays: readonly Finding[],
): Found<Refusal> {
  const { facts, thresholds } = context;
  const limit = thresholds.sprayNames;
  const isStrange = ({ user, timeUsecs }: Refusal): boolean =>
    facts.lastLoginOf(user) === undefined &&
    facts.usersNamed(user).every(({ created }) => !created || created.timeUsecs < timeUsecs);
  const all = [...(yield* context.shared(findRefusalSeries)).values()]
    .flatMap((own) =>
      own.flatMap(({ rows }) => rows.filter((row) => isUnreported(row) && isStrange(row))),
    )
    .sort(byTime);
  /** The names in the window that ends with a refusal, each with its latest refusal. */
  const names = new Map<string, Refusal>();
  const sprayed: Refusal[] = [];
  let start = 0;
  let taken = 0;
  yield* visitInSteps(all, (row, at) => {
    names.set(row.user, row);
    for (
      let old = all[start];
      old && row.timeUsecs - old.timeUsecs > sprayWindowUsecs;
      old = all[++start]
    )
      if (names.get(old.user) === old) names.delete(old.user);
    if (names.size < limit) return;
    for (const one of all.slice(Math.max(start, taken), (taken = at + 1))) sprayed.push(one);
  });
  // Merge these refusals with the surges that already report parts of the same slow spray.
  const surges = sprays.flatMap(({ question, rows }) => (question === 'more' ? [rows] : []));
  const slow = surges.flat().filter((row) => row instanceof Refusal);
  const starts = new Set(surges.map(([first]) => first));
  const partsOf = (rows: readonly Refusal[]) => rows.filter((row) => starts.has(row));
  const isCutUp = (rows: readonly Refusal[]): boolean =>
    partsOf(rows).length > 1 && splitRuns(rows, thresholds.spreeWindow).length === 1;
  const runs = splitRuns([...slow, ...sprayed].sort(byTime), sprayWindowUsecs);
  const lasting = runs.filter((rows) => rows.some(isUnreported) || isCutUp(rows));
  return lasting.map((rows) => ({
    rows,
    aliases: partsOf(rows).map(({ timeUsecs }) => ({ rule: 'password-spray', timeUsecs })),
    question: 'more',
    measure: { unit: 'users', measured: distinct(rows.map(({ user }) => user)).length, limit },
    describe: (own) => describeSpray(own, context),
    why: () =>
      l10n.t(
        'At least {0} of these names were refused within {1}, have no login in the log and were not created afterwards.',
        limit,
        formatLength(sprayWindowUsecs),
      ),
  }));
}
