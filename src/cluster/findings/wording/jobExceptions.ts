/** A job that works all the time reopens every review until it is routine, so its incident names an exception. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import { indentedJson } from '../../../log/export/jsonText';
import { formatUtcDay } from '../../../log/time/moments';
import { dayUsecs, hourUsecs } from '../../../log/time/units';
import { formatLength, joinSentences } from '../../phrases';
import {
  byTime,
  endUsecsOf,
  firstOfEach,
  itemTimesUsecs,
  lengthOf,
  startUsecsOf,
} from '../../series';
import type { AuditContext } from '../activity/auditContext';
import type { ActionRow } from '../activity/tables/actionTable';
import { listRepeatable } from '../incidents/repeatedCommands';
import { isSerious } from '../rules/rule';
import type { Where } from '../rules/values';
import { buildWhere, type DescribedFinding } from './describedFinding';

/** Fewer commands are no job. */
const minCommands = 10;
/** An exception for a job with more keys or users than this does not name them. */
const maxValues = 100;
const exceptionDays = 90;

/** Says which exceptions accept the commands that look like a new job; empty if none do. */
export function describeJobExceptions(
  findings: readonly DescribedFinding[],
  context: AuditContext,
): string {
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
    const where = isNewJob(rows, context) ? buildJobWhere(rows) : {};
    // Without either, it would excuse everyone's work on every key.
    if (!('by' in where || 'key' in where)) return [];
    const since = formatUtcDay(startUsecsOf(rows));
    const until = formatUtcDay(endUsecsOf(rows) + exceptionDays * dayUsecs);
    return { rule: job[0].rule, where, reason: l10n.t('Planned'), since, until };
  });
  if (exceptions.length === 0) return '';
  const isWide = exceptions.some(
    ({ where }) => !['key', 'keyAge', 'user'].some((name) => name in where),
  );
  return joinSentences(
    l10n.t(
      'It reopens every review until it has run for {0}.',
      formatLength(context.thresholds.routineSpan),
    ),
    isWide
      ? l10n.t(
          'Its targets keep changing, so an exception would also accept a misuse of its account.',
        )
      : '',
    l10n.t(
      'To accept it, add this to the exceptions in the rules file: {0}',
      // One line, with spaces at which a terminal can wrap it.
      exceptions.map((one) => indentedJson(one).replace(/\n */g, ' ')).join(', '),
    ),
  );
}

/** Whether commands have gone on for a while, have not stopped, and are not yet routine. */
function isNewJob(rows: readonly ActionRow[], context: AuditContext): boolean {
  const { occasionPause } = context.thresholds;
  if (rows.length < minCommands || lengthOf(rows) < occasionPause / 2) return false;
  const longestPause = Math.max(occasionPause, (2 * lengthOf(rows)) / rows.length);
  const isGoingOn = context.facts.endUsecs - endUsecsOf(rows) <= longestPause;
  return isGoingOn && !context.isRegular(itemTimesUsecs(rows));
}

/** Names what a job uses again and again. A key that was used only briefly may be a theft among its work, and stays open. */
function buildJobWhere(rows: readonly ActionRow[]): Where {
  const steady = (['key', 'wrappingKey', 'user'] as const).flatMap((column) => {
    const uses = [...groupBy(rows, (row) => row.value(column)).values()];
    const repeated = uses.filter((own) => 4 * lengthOf(own) > lengthOf(rows)).flat();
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
