import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../../log/collections/slices';
import type { AuditContext } from '../../activity/auditContext';
import type { RecordFacts } from '../../activity/recordFacts';
import { formatLength, formatTimes, joinSentences } from '../../../phrases';
import { byTime, endUsecsOf, startUsecsOf, itemTimesUsecs, type Timed } from '../../../series';
import { surgeMeasure, findSurges, type Surge } from '../departures/surges';
import type { Detection, Detector } from '../detector';
import { linkRefusals } from './refusalCauses';
import { describeSpray, formatAbsentUser, refusalGuidance } from './refusalWording';
import { findLastReadLoginUsecs, isStillGoing, type Refusal, type RefusalSeries } from './refusals';
import { classifyRefusals, claimRefusals, endsInLogin } from './refusedLogins';

/** Finds a few guesses every few hours, at one name or at many, which stay below the threshold for one series. */
export const slowRefusals: Detector<Refusal> = {
  rules: ['password-spray', 'refused-logins'],
  needs: ['whole log'],
  *find(context) {
    const { sprayNames, spreeOccasions } = context.thresholds;
    const { unreported } = yield* context.shared(classifyRefusals);
    const reported = new Set<RefusalSeries>();
    if (context.rule('password-spray') !== undefined) {
      const failed = unreported
        .flat()
        .filter((one) => !endsInLogin(one, context))
        .sort(byTime);
      const numbers = new Map(unreported.map(([first], at) => [first?.user, at]));
      const users = Int32Array.from(failed, ({ user }) => numbers.get(user) ?? -1);
      for (const surge of yield* findSlowSurges(failed, users, sprayNames, context)) {
        const rows = claimRefusals(failed.slice(surge.from, surge.to), reported);
        yield { ...reportSlowSurge('password-spray', rows, surge, context), lowered: ['several'] };
      }
    }
    for (const own of unreported) {
      const all = own.flatMap((one) => (reported.has(one) ? [] : one.rows));
      const lastReadLogin = findLastReadLoginUsecs(own[0]?.user ?? '', context);
      for (const surge of yield* findSlowSurges(all, undefined, spreeOccasions, context)) {
        const rows = all.slice(surge.from, surge.to);
        const hasSucceeded = lastReadLogin > startUsecsOf(rows);
        yield {
          ...reportSlowSurge('refused-logins', rows, surge, context),
          ...linkRefusals('refused-logins', rows, context),
          // Slow refusals are too spread out to share a cause with those of another admin.
          cause: undefined,
          isOngoing: !hasSucceeded && isStillGoing(rows, false, context),
          alsoExcusedBy: 'login-after-failures',
        };
      }
    }
  },
};

function reportSlowSurge(
  rule: 'password-spray' | 'refused-logins',
  rows: readonly Refusal[],
  surge: Surge,
  context: AuditContext,
): Detection<Refusal> {
  const { facts, thresholds } = context;
  const [unit, sentence] =
    rule === 'password-spray'
      ? (['users', 'That is {0} names within {1}.'] as const)
      : (['logins', 'That is {0} refusals within {1}.'] as const);
  const amount = l10n.t(sentence, surge.size, formatLength(thresholds.spreeWindow));
  const usual = surge.peak > 0 && l10n.t('The usual peak is {0}.', surge.peak);
  return {
    rule,
    question: 'more',
    rows,
    measure: surgeMeasure(surge, unit),
    describe: (own) => ({ ...describeSpray(own, context), guidance: refusalGuidance(rows, facts) }),
    why: (own) =>
      joinSentences(
        formatAbsentUser(own, facts),
        amount,
        usual,
        rule === 'refused-logins' && formatOthers(rows, facts),
      ),
  };
}

/** Counts the user's other refusals in the same time. They belong to series that are findings of their own. */
function formatOthers(rows: readonly Refusal[], { refusedLogins }: RecordFacts): string | false {
  const { from, to } = refusedLogins.during(rows[0]?.user, startUsecsOf(rows), endUsecsOf(rows));
  const others = to - from - rows.length;
  return others > 0 && l10n.t('The user was also refused {0} between them.', formatTimes(others));
}

/** Ignores surges that began early in the log and then became routine. */
function* findSlowSurges(
  items: readonly Timed[],
  values: Int32Array | undefined,
  least: number,
  context: AuditContext,
): Steps<readonly Surge[]> {
  const { spreeWindow: window, spreeFactor: factor } = context.thresholds;
  const times = Float64Array.from(itemTimesUsecs(items));
  const all = yield* findSurges(times, values, { window, least, factor }, context);
  return all.filter(({ laterDays, from }) => laterDays === 0 || !context.isEarly(times[from] ?? 0));
}
