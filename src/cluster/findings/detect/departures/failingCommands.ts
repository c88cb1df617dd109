/** Finds commands that keep failing. Refused logins have their own detectors in `refusedLogins.ts`. */
import * as l10n from '@vscode/l10n';
import type { ReplayCommand, Verb } from '../../../../log/reference/opcode';
import { knownResponse } from '../../../../log/search/searchableTexts';
import { printable } from '../../../../log/text/printable';
import { formatInteger } from '../../../../log/text/quantities';
import { minuteUsecs } from '../../../../log/time/units';
import { commandOf, verbOf } from '../../../record/commands';
import { rowOf } from '../../../record/recordLog';
import { busyResponses } from '../../../record/tables/eventLists';
import { formatSenders, nameSenders } from '../../activity/actionWording';
import type { Activity } from '../../activity/activity';
import { formatSubject } from '../../activity/activityWording';
import type { AuditContext } from '../../activity/auditContext';
import { formatKeys } from '../../activity/keyWording';
import type { RecordFacts } from '../../activity/recordFacts';
import type { ActionRow } from '../../activity/tables/actionTable';
import { describeClause, type Wording } from '../../activity/wording';
import { formatLength, formatNames, formatTimes } from '../../../phrases';
import type { Guidance } from '../../rules/ruleWording';
import { countDays, distinct, endUsecsOf, lengthOf } from '../../../series';
import type { Detector } from '../detector';
import { formatRefusers, formatSeriesAmount } from '../events/refusalWording';
import { isStillGoing } from '../events/refusals';

/** Routine failures count as new at this many times their earlier peak. */
const worseFactor = 3;
/** An hourly job may start a little late, which must not split its failures. In µs. */
const jitterUsecs = minuteUsecs;

export const failingCommands: Detector<ActionRow> = {
  rules: ['failed-commands'],
  needs: [],
  *find(context) {
    const { facts, thresholds } = context;
    const { occasionPause, failedCommands, manyFailures } = thresholds;
    for (const activity of context.activities) {
      if (activity.verb !== 'fail') continue;
      const isUsual = context.isRoutine(activity);
      const isOld = isUsual && context.isEarly(activity.firstUsecs);
      let peak = 0;
      for (const range of activity.runs(occasionPause + jitterUsecs)) {
        const measured = range.to - range.from;
        const limit =
          isUsual && peak > 0 ? Math.max(manyFailures, worseFactor * peak) : failedCommands;
        const isNew = measured >= limit && !(isOld && peak === 0);
        const measure = { unit: 'commands', measured, usual: peak, limit } as const;
        peak = Math.max(peak, measured);
        if (measured < failedCommands) continue;
        const rows = activity.rows(range);
        const isTried = areAttempts(rows, facts);
        const isLast = range.to === activity.count;
        const isOngoing = isNew && isStillGoing(rows, false, context, isLast);
        // Refused attempts to take, change or delete something are serious even without `manyFailures`.
        const isFew = !isOngoing && !isTried && measured < manyFailures;
        const lowered = [!isNew && 'repeat', isFew && 'few'] as const;
        const cause = { key: activity.kind, untilUsecs: endUsecsOf(rows) };
        yield {
          cause: isFew || isTried ? undefined : cause,
          // Do not link a refused attempt to a deletion: guessing handles also hits deleted keys.
          causedBy: isTried ? undefined : rows[0]?.keyDeletion,
          mergeKey: activity.kind,
          rule: 'failed-commands',
          activity,
          question: 'failing',
          rows,
          measure,
          isOngoing,
          lowered,
          repeatKey: `${activity.kind} ${formatSubject(activity)}`,
          describe: (own) => ({
            ...describeFailures(own, context),
            guidance: failureGuidance(rows, facts),
          }),
          why: () => formatFailingDays(activity, context),
        };
      }
      yield;
    }
  },
};

function formatFailingDays(activity: Activity, context: AuditContext): string {
  const length = formatLength(context.length);
  const days = countDays(activity.times);
  if (!context.facts.showsTotals)
    return days === 1 ? '' : l10n.t('This failure occurred on at least {0} days.', days);
  return days === 1
    ? l10n.t('In {0}, this failure occurred on no other day.', length)
    : l10n.t('In {0}, this failure occurred on {1} days.', length, days);
}

function responseOf(
  row: ActionRow | undefined,
  { record }: RecordFacts,
): { readonly responseCode?: number | undefined; readonly responseText?: string | undefined } {
  return (row && record.tableOf(row.event).facts(rowOf(row.event))) ?? {};
}

/** Whether a failed command tried to take, change or delete something, and was turned down. */
export function isAttempt(opcode: string, response: number | undefined): boolean {
  const verb = verbOf(opcode);
  return verb !== undefined && verb !== 'create' && !busyResponses.has(response);
}

/** Whether at least half of some failures are attempts. They share a response, but not an opcode. */
function areAttempts(rows: readonly ActionRow[], facts: RecordFacts): boolean {
  const { responseCode } = responseOf(rows[0], facts);
  return 2 * rows.filter(({ opcode }) => isAttempt(opcode, responseCode)).length >= rows.length;
}

/** What a headline calls several commands, by their verb or command. */
const nouns: Partial<Record<Verb | ReplayCommand, string>> = {
  create: 'key creations',
  import: 'key imports',
  export: 'key exports',
  delete: 'key deletions',
  share: 'changes to keys',
  modify: 'changes to keys',
  createUser: 'changes to users',
  deleteUser: 'changes to users',
  resetPassword: 'changes to users',
  changeQuorum: 'changes to the quorum',
  login: 'logins',
};

function describeFailures(rows: readonly ActionRow[], context: AuditContext): Wording {
  const { facts } = context;
  const { responseText = '' } = responseOf(rows[0], facts);
  const response = knownResponse(responseOf(rows[0], facts));
  const printed = printable(responseText, 100);
  const unknown = printed
    ? l10n.t('The response was {0}.', printed)
    : l10n.t('The log gives no reason.');
  const reason = response === undefined ? unknown : l10n.t(response.meaning);
  const command = formatNames(distinct(rows.map(({ opcode }) => opcode)));
  const times = formatSeriesAmount(formatTimes(rows.length), rows, context);
  const failed =
    rows[0]?.sender === undefined
      ? l10n.t('{0} failed {1}', command, times)
      : l10n.t('{0} from {1} failed {2}', command, formatSenders(rows), times);
  const keys = rows.flatMap((row) => row.labelledKeys);
  const whole = distinct([
    rows.length === 1 ? failed : l10n.t('{0} in {1}', failed, formatLength(lengthOf(rows))),
    keys.length === 0 ? undefined : l10n.t('for {0}', formatKeys(keys)),
    formatRefusers(rows, facts),
  ]);
  const [noun, ...others] = distinct(
    rows.map((row) => nouns[row.verb ?? commandOf(row)] ?? 'commands'),
  );
  const kind = l10n.t(noun === undefined || others.length > 0 ? 'commands' : noun);
  const count = formatSeriesAmount(formatInteger(rows.length), rows, context);
  const counted = [count, rows.length === 1 ? l10n.t('command') : kind];
  const action =
    areAttempts(rows, facts) && rows.every(({ shownBy }) => shownBy === rows[0]?.shownBy)
      ? l10n.t('was refused {0} {1}', ...counted)
      : l10n.t('had {0} failed {1}', ...counted);
  return {
    ...describeClause(
      nameSenders(rows),
      response?.short ? `${action} (${l10n.t(response.short)})` : action,
    ),
    sentence: `${whole.join(', ')}. ${reason}`,
  };
}

/** Builds advice from the response. For a refused attempt, it advises asking who sent the commands. */
function failureGuidance(rows: readonly ActionRow[], facts: RecordFacts): Guidance {
  const { usualCause, whatToDo } = knownResponse(responseOf(rows[0], facts)) ?? {};
  const [cause, remedy] = [usualCause, whatToDo].map((text) => text && l10n.t(text));
  if (!areAttempts(rows, facts))
    return { advice: remedy && distinct([cause, remedy]).join(' '), isOutage: true };
  const question = l10n.t(
    'Ask the owner of the account whether they sent these commands. If not, stop its clients, change its password and review what the login did.',
  );
  return {
    advice: distinct([cause, question]).join(' '),
    innocent: l10n.t('A mistake, or a test of the account’s rights.'),
  };
}
