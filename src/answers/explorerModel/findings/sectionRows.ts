/** The rows of the sections below the incidents. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import { capitalised } from '../../../log/text/printable';
import type { RecordFacts } from '../../../cluster/findings/activity/recordFacts';
import type { Routine } from '../../../cluster/findings/activity/routine';
import {
  formatHeldCount,
  type Assumption,
} from '../../../cluster/findings/detect/assumptions/assumptions';
import type { NotTested } from '../../../cluster/findings/detect/needs';
import { ruleText } from '../../../cluster/findings/rules/ruleWording';
import { dayOf } from '../../../cluster/series';
import type { DescribedFinding } from '../../../cluster/findings/wording/describedFinding';
import { formatTerm } from '../../../log/search/searchTerms';
import { timeTerms } from '../../../log/search/searchText';
import type { TimeFormatter } from '../timeFormatter';
import { createLinker } from './linkedSentence';
import type { ChangeView, RoutineView, UntestedView } from './findingsViewModel';

/** The most bars in a routine's chart. */
const maxBars = 120;

/** @param count how many changes of its rule it stands for */
export function buildChangeRow(
  finding: DescribedFinding,
  count: number,
  format: TimeFormatter,
): ChangeView {
  const { timeUsecs, lastUsecs, sentence, sure, exception, events } = finding;
  const remark =
    exception === undefined
      ? count > 1 && l10n.t('({0} more like it)', format.count(count - 1))
      : l10n.t('Reason: {0}', ruleText(exception.reason));
  return {
    day: format.date(timeUsecs),
    fullTime: format.full(timeUsecs),
    search: events.length === 0 ? undefined : timeTerms(timeUsecs, lastUsecs).join(' '),
    content: [
      ...createLinker(finding)(sentence, sure === 'inferred'),
      ...(remark === false ? [] : [{ text: ` ${remark}`, look: 'quiet' } as const]),
    ],
    isInferred: sure === 'inferred',
  };
}

/** The charts of all routines share an axis, from the log's first event to its last. */
export function buildRoutineRow(
  { user, who, what, howOften, count, firstUsecs, lastUsecs, perDay }: Routine,
  { record: log, unread }: RecordFacts,
  format: TimeFormatter,
): RoutineView {
  // A narrow column breaks between the dates, not within one.
  const span = format.span(firstUsecs, lastUsecs).replace(/(?<!–) /g, '\u00a0');
  const start = dayOf(Math.min(log.firstUsecs, firstUsecs));
  const days = dayOf(Math.max(log.lastUsecs, lastUsecs)) - start + 1;
  const daysPerBar = Math.ceil(days / maxBars);
  const bars = Array.from({ length: Math.ceil(days / daysPerBar) }, () => 0);
  for (const one of perDay) {
    const bar = Math.floor((dayOf(one.dayStartUsecs) - start) / daysPerBar);
    bars[bar] = (bars[bar] ?? 0) + one.count;
  }
  return {
    who: [{ text: who, ...(user !== undefined && { term: formatTerm('user', user) }) }],
    what: capitalised(what),
    howOften: capitalised(howOften),
    when: capitalised(unread.atLeast(span)),
    // What was not read would look like a silence.
    perDay: unread.overlaps(log.firstUsecs, log.lastUsecs) ? [] : bars,
    perDayText: l10n.t(
      unread.isEmpty
        ? '{0} times on {1} days, at most {2} a day, last on {3}'
        : 'In the loaded part, {0} times on {1} days, at most {2} a day, last on {3}',
      format.count(count),
      format.count(perDay.length),
      format.count(perDay.reduce((most, one) => Math.max(most, one.count), 0)),
      format.date(lastUsecs),
    ),
  };
}

export function buildUntestedRows(notTested: readonly NotTested[]): readonly UntestedView[] {
  const byReason = groupBy(notTested, ({ reason }) => reason);
  return Array.from(byReason, ([reason, own]) => ({
    titles: own.map(({ rule }) => ruleText(rule.title)),
    reason,
    isWarning: own.some(({ cause }) => cause !== 'log'),
  }));
}

export function buildAssumptionRow(assumption: Assumption): UntestedView {
  const { claim, result, occasions } = assumption;
  const counts = formatHeldCount(assumption);
  const reasons = {
    holds: l10n.t('Holds for {0}.', counts),
    fails: l10n.t('Fails: it holds for only {0}.', counts),
    'not-seen':
      occasions === 0 ? l10n.t('Could not be seen.') : l10n.t('Too little to tell: {0}.', counts),
  };
  return { titles: [capitalised(claim)], reason: reasons[result], isWarning: result === 'fails' };
}
