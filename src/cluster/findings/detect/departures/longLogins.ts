/** Finds a login that lasts far longer than any before. */
import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../../log/text/quantities';
import type { RecordFacts } from '../../activity/recordFacts';
import type { LoginRow } from '../../activity/tables/loginTable';
import { describeClause, type Wording } from '../../activity/wording';
import { formatLength, formatName } from '../../../phrases';
import { countDays, eachInSteps } from '../../../series';
import type { Detection, Detector } from '../detector';
import { listClientLogins } from './offHours';
import { findOlderLogins } from './olderLogins';

export const longLogins: Detector<LoginRow> = {
  rules: ['long-login'],
  needs: ['whole log', 'separate HSMs', ({ longLoginLength }) => longLoginLength],
  isCircumstantial: true,
  *find(context) {
    const { facts, thresholds } = context;
    const { longLoginLength, longLoginFactor, longLoginCount, pastDays } = thresholds;
    const older = yield* context.shared(findOlderLogins);
    for (const logins of listClientLogins(context)) {
      const { times } = logins;
      const found: Detection<LoginRow>[] = [];
      let longest = older.get(logins.subject)?.longest ?? 0;
      let ended = 0;
      let lost = 0;
      yield* eachInSteps(times.length, (at) => {
        const time = times[at] ?? 0;
        const { leftUsecs, untilUsecs } = logins.loginOf(at);
        const measured = Math.min(leftUsecs ?? Infinity, facts.endUsecs) - time;
        const limit = Math.max(longLoginLength, longLoginFactor * longest);
        // A login without a logout counts as still open only if the log is complete enough to show a logout.
        if (
          leftUsecs === undefined &&
          (lost++ > 0 || untilUsecs !== undefined || !facts.isComplete(time, time + limit))
        ) {
          longest = Math.max(longest, Math.min(untilUsecs ?? time, facts.endUsecs) - time);
          return;
        }
        if (measured >= limit && mayHaveLeft(facts, time, time + measured, leftUsecs)) return;
        const days =
          measured >= limit && ended >= longLoginCount ? countDays(times.subarray(0, at)) : 0;
        const login = days >= pastDays ? logins.loginRowAt(at) : undefined;
        const earlier = ended;
        const usual = longest;
        if (login !== undefined)
          found.push({
            rule: 'long-login',
            activity: logins,
            question: 'longer',
            repeatKey: logins,
            size: measured,
            rows: [login],
            measure: { unit: 'µs', measured, usual, limit, days },
            describe: () => describeStay(login, measured, (leftUsecs ?? Infinity) > facts.endUsecs),
            why: () => formatUsualStay(earlier, usual),
          });
        // A long login does not raise the usual length until such logins have become a habit.
        if (
          leftUsecs !== undefined &&
          (login === undefined || found.length > thresholds.habitOccasions)
        )
          [longest, ended] = [Math.max(longest, measured), ended + 1];
      });
      yield* found;
    }
  },
};

function describeStay({ user }: LoginRow, length: number, isOpen: boolean): Wording {
  return describeClause(
    formatName(user),
    isOpen
      ? l10n.t('has been logged in for {0}', formatLength(length))
      : l10n.t('stayed logged in for {0}', formatLength(length)),
  );
}

function formatUsualStay(logins: number, longest: number): string {
  return l10n.t(
    'None of its {0} usual logins before lasted longer than {1}.',
    formatInteger(logins),
    formatLength(longest, 'up'),
  );
}

/** Only one HSM logs a logout. But if the log has one, another before it would need a login, which all HSMs log. */
function mayHaveLeft(
  facts: RecordFacts,
  from: number,
  to: number,
  leftUsecs: number | undefined,
): boolean {
  const holes = leftUsecs === undefined ? facts.blind.holes : facts.blind.holesOfAllHsms;
  return facts.gapsBetween(from, to).length > 0 || holes.overlaps(from, to);
}
