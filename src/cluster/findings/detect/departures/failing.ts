/** Finds commands that keep failing. Refused logins have their own detectors in `refusedLogins.ts`. */
import * as l10n from '@vscode/l10n';
import {
  responseByCode,
  responseByText,
  type HsmResponse,
} from '../../../../log/reference/responses';
import { printable } from '../../../../log/text/printable';
import { formatInteger } from '../../../../log/text/quantities';
import { rowOf } from '../../../record/recordLog';
import { formatSenders } from '../../activity/actionWords';
import type { Activity } from '../../activity/activity';
import { formatSubject } from '../../activity/activityWords';
import { isAttempt } from '../../activity/history';
import type { RecordFacts } from '../../activity/recordFacts';
import type { ActionRow } from '../../activity/tables/actionTable';
import type { Wording } from '../../activity/wording';
import { formatKeys } from '../../keyWords';
import { formatLength, formatNames, formatTimes } from '../../phrases';
import type { Guidance } from '../../rules/ruleWords';
import { daysOf, distinct, lengthOf } from '../../series';
import type { Detection, Detector } from '../detector';
import { formatRefusers } from '../events/refusalWords';
import { isStillGoing } from '../events/refusals';

/** Refused attempts to take, change or delete something are serious, as are many new failures. */
export const failing: Detector<Detection<ActionRow> & { readonly activity: Activity }> = {
  rules: ['failed-commands'],
  needs: [],
  *find(context) {
    const { occasionPause, failedCommands, manyFailures, burstFactor } = context.thresholds;
    for (const activity of context.activities) {
      if (activity.verb !== 'fail') continue;
      const first = activity.rowAt(0);
      const isTried = isAttempt(first.opcode, responseOf(first, context.facts).responseCode);
      const isUsual = context.isRoutine(activity);
      const isOld = isUsual && context.isEarly(first.time);
      let peak = 0;
      for (const range of activity.runs(occasionPause)) {
        const measured = range.to - range.from;
        const limit =
          isUsual && peak > 0 ? Math.max(manyFailures, burstFactor * peak) : failedCommands;
        const isNew = measured >= limit && !(isOld && peak === 0);
        const measure = { unit: 'commands', measured, usual: peak, limit } as const;
        peak = Math.max(peak, measured);
        if (measured < failedCommands) continue;
        const rows = activity.rows(range);
        const isOngoing = isNew && isStillGoing(rows, false, context);
        const isFew = !isOngoing && !isTried && measured < manyFailures;
        const lowered = [!isNew && 'repeat', isFew && 'few'] as const;
        const cause = isFew || isTried ? undefined : activity.detail;
        yield {
          cause,
          mergeKey: activity.kind,
          rule: 'failed-commands',
          activity,
          question: 'failing',
          rows,
          measure,
          isOngoing,
          lowered,
          repeatKey: `${activity.kind} ${formatSubject(activity)}`,
        };
      }
      yield;
    }
  },
  describe: (_, rows, { facts }) => describeFailures(rows, facts),
  guidance: ({ rows }, { facts }) => failureGuidance(rows, facts),
  why({ activity }, context) {
    const [length, days] = [formatLength(context.length), daysOf(activity.times)];
    return days === 1
      ? l10n.t('In {0}, this failure occurred on no other day.', length)
      : l10n.t('In {0}, this failure occurred on {1} days.', length, days);
  },
};

function responseOf(
  row: ActionRow | undefined,
  { record }: RecordFacts,
): { readonly responseCode?: number | undefined; readonly responseText?: string | undefined } {
  return (row && record.tableOf(row.event).facts(rowOf(row.event))) ?? {};
}

function knownResponse(rows: readonly ActionRow[], facts: RecordFacts): HsmResponse | undefined {
  const { responseCode: code, responseText = '' } = responseOf(rows[0], facts);
  return (
    (code === undefined ? undefined : responseByCode(BigInt(code))) ?? responseByText(responseText)
  );
}

function describeFailures(rows: readonly ActionRow[], facts: RecordFacts): Wording {
  const { responseText = '' } = responseOf(rows[0], facts);
  const response = knownResponse(rows, facts);
  const reason =
    response === undefined
      ? l10n.t('The response was {0}.', printable(responseText, 100) || '?')
      : l10n.t(response.meaning);
  const opcodes = distinct(rows.map(({ opcode }) => opcode));
  const command = formatNames(opcodes);
  const times = formatTimes(rows.length);
  const failed =
    rows[0]?.by === undefined
      ? l10n.t('{0} failed {1}', command, times)
      : l10n.t('{0} from {1} failed {2}', command, formatSenders(rows), times);
  const keys = rows.flatMap((row) => row.labelledKeys);
  const whole = distinct([
    rows.length === 1 ? failed : l10n.t('{0} in {1}', failed, formatLength(lengthOf(rows))),
    keys.length === 0 ? undefined : l10n.t('for {0}', formatKeys(keys)),
    formatRefusers(rows, facts),
  ]);
  const brief =
    opcodes.length === 1 || rows[0]?.by === undefined
      ? failed
      : l10n.t('{0} commands from {1} failed', formatInteger(rows.length), formatSenders(rows));
  const headline = response?.short ? `${brief} (${l10n.t(response.short)})` : brief;
  return { headline, sentence: `${whole.join(', ')}. ${reason}` };
}

/** The advice comes from the response. For a refused attempt, what matters is who sent it. */
function failureGuidance(rows: readonly ActionRow[], facts: RecordFacts): Guidance {
  const { usualCause, whatToDo } = knownResponse(rows, facts) ?? {};
  const [cause, remedy] = [usualCause, whatToDo].map((text) => text && l10n.t(text));
  if (!isAttempt(rows[0]?.opcode ?? '', responseOf(rows[0], facts).responseCode))
    return { advice: remedy, innocent: cause };
  return {
    advice: l10n.t(
      'Ask the owner of the account whether they sent these commands. If not, change its password and review what the login did.',
    ),
    innocent: cause ?? l10n.t('A mistake, or a faulty script.'),
  };
}
