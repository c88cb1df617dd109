/** A new job reopens every review until it is routine, so its incident names an exception. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import { indentedJson } from '../../../log/export/jsonText';
import { formatUtcDay } from '../../../log/time/moments';
import { dayUsecs, hourUsecs, minuteUsecs } from '../../../log/time/units';
import { formatLength, joinSentences } from '../../phrases';
import {
  byTime,
  countDays,
  endUsecsOf,
  firstOfEach,
  itemTimesUsecs,
  lengthOf,
  longestPause,
  splitRuns,
  startUsecsOf,
} from '../../series';
import type { AuditContext } from '../activity/auditContext';
import type { ActionRow } from '../activity/tables/actionTable';
import { actsOf } from '../detect/finding';
import { listRepeatable } from '../incidents/repeatedCommands';
import { isRule, isSerious } from '../rules/rule';
import type { Where } from '../rules/values';
import { buildWhere, type DescribedFinding } from './describedFinding';

/** A job that works all the time has worked in this many spells of this length. A dump of many keys is only one. */
const minSpells = { count: 10, lengthUsecs: 3 * minuteUsecs };
/** Once it has worked in this many separate hours, a pause of up to half its time is taken for an outage. */
const minHoursWithOutage = 12;
/** A job that rests between its runs has run on this many days, and for this long. Anything less may be a theft in instalments. */
const minRecurrence = { days: 3, lengthUsecs: 48 * hourUsecs };
/** An exception for a job with more keys or users than this does not name them. */
const maxValues = 100;
const exceptionDays = 90;

/** Says which exceptions accept the commands that look like a new job; empty if none do. */
export function describeJobExceptions(
  findings: readonly DescribedFinding[],
  context: AuditContext,
): string {
  const isBreakIn = findings.some(({ rule }) =>
    isRule(rule, 'login-after-failures', 'refused-logins', 'password-spray', 'deleted-user-login'),
  );
  if (isBreakIn) return '';
  // An admin can take over an account, with its keys, by resetting its password.
  const resetUsers = new Set(
    findings
      .flatMap(({ plain }) => actsOf(plain))
      .flatMap((row) => (row.verb === 'resetPassword' && !row.isOnOwnNewUser ? row.user : [])),
  );
  const commands = findings
    .filter(({ level }) => isSerious(level))
    .flatMap(({ rule, plain }) =>
      listRepeatable(plain).map((row) => ({
        rule: plain.alsoExcusedBy ?? rule.id,
        row,
      })),
    );
  const jobs = groupBy(commands, ({ rule, row }) => `${rule} ${row.opcode} ${row.by}`);
  const exceptions = [...jobs.values()].flatMap((job) => {
    const rows = firstOfEach(
      job.map(({ row }) => row),
      ({ event }) => event,
    ).toSorted(byTime);
    if (resetUsers.has(job[0].row.by) || context.isRegular(itemTimesUsecs(rows))) return [];
    const where = matchConstantJob(rows, context) ?? matchRecurringJob(rows, context);
    if (where === undefined || !namesSenderAndTargets(where, rows)) return [];
    const since = formatUtcDay(startUsecsOf(rows));
    const until = formatUtcDay(endUsecsOf(rows) + exceptionDays * dayUsecs);
    return { rule: job[0].rule, where, reason: l10n.t('Planned'), since, until };
  });
  if (exceptions.length === 0) return '';
  return joinSentences(
    l10n.t(
      'It reopens every review until it has run for {0}.',
      formatLength(context.thresholds.routineSpan),
    ),
    l10n.t(
      'To accept it, add this to the exceptions in the rules file: {0}',
      // One line, with spaces at which a terminal can wrap it.
      exceptions.map((one) => indentedJson(one).replace(/\n */g, ' ')).join(', '),
    ),
  );
}

/** The conditions that accept a job which works all the time; undefined unless the commands look like one that is still running. */
function matchConstantJob(rows: readonly ActionRow[], context: AuditContext): Where | undefined {
  const { occasionPause } = context.thresholds;
  const length = lengthOf(rows);
  const spells = splitRuns(rows, Infinity, minSpells.lengthUsecs);
  if (spells.length < minSpells.count || length < occasionPause / 2) return undefined;
  const hours = splitRuns(rows, Infinity, hourUsecs);
  const maxPause = length / (hours.length >= minHoursWithOutage ? 2 : 4);
  const isEven = longestPause(itemTimesUsecs(rows)) <= maxPause;
  const usualPause = Math.max(occasionPause, (2 * length) / rows.length);
  if (!isEven || context.facts.endUsecs - endUsecsOf(rows) > usualPause) return undefined;
  return buildJobWhere(rows, (uses) => 4 * lengthOf(uses) > length);
}

/** The same for a job that rests between its runs, as a nightly one does. */
function matchRecurringJob(rows: readonly ActionRow[], context: AuditContext): Where | undefined {
  const usualPause = Math.max(dayUsecs, longestPause(itemTimesUsecs(rows)));
  const nextRunUsecs = endUsecsOf(rows) + usualPause + context.thresholds.occasionPause;
  if (!recurs(rows) || nextRunUsecs < context.facts.endUsecs) return undefined;
  return buildJobWhere(rows, recurs);
}

/** An exception without both would also accept another user's commands, or a misuse of the job's account. */
function namesSenderAndTargets(where: Where, rows: readonly ActionRow[]): boolean {
  const isOnKeys = rows.some((row) => row.value('key') !== undefined);
  const namesTargets = isOnKeys ? 'key' in where || 'keyAge' in where : 'user' in where;
  return 'by' in where && namesTargets;
}

function recurs(rows: readonly ActionRow[]): boolean {
  const { days, lengthUsecs } = minRecurrence;
  return lengthOf(rows) >= lengthUsecs && countDays(itemTimesUsecs(rows), days) >= days;
}

/**
 * Names what a job uses again and again. A key that was used only briefly may be a theft among its work, and stays open.
 * @param isRepeated tests the commands that use one key or user
 */
function buildJobWhere(
  rows: readonly ActionRow[],
  isRepeated: (uses: readonly ActionRow[]) => boolean,
): Where {
  const steady = (['key', 'wrappingKey', 'user'] as const).flatMap((column) => {
    const uses = [...groupBy(rows, (row) => row.value(column)).values()];
    const repeated = uses.filter(isRepeated).flat();
    const isSteady = 2 * repeated.length >= rows.length;
    return isSteady ? Object.entries(buildWhere(repeated, [column], maxValues)) : [];
  });
  const where = { ...buildWhere(rows, ['by', 'opcode'], 1), ...Object.fromEntries(steady) };
  return 'key' in where ? where : { ...where, ...buildAgeWhere(rows) };
}

/** If a job works on ever new keys, older ones stay open. */
function buildAgeWhere(rows: readonly ActionRow[]): Where {
  const ages = rows.flatMap(({ key, keyAge = Infinity }) =>
    key?.created && keyAge < dayUsecs ? keyAge : [],
  );
  if (2 * ages.length < rows.length) return {};
  return { keyAge: { lessThan: ages.every((age) => age < hourUsecs) ? '1h' : '1d' } };
}
