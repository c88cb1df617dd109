/**
 * Finds clocks that were set back, which shows as time running backwards within one log. A clock
 * that jumps ahead is reported only if the replay does not believe it. Otherwise it looks like a pause, and a
 * comparison with the other HSMs cannot tell it from a schedule that repeats.
 */
import * as l10n from '@vscode/l10n';
import { describeClause, type Wording } from '../../activity/wording';
import { formatLength, formatTimes, formatHsm } from '../../../phrases';
import { lengthOf } from '../../../series';
import type { Detector } from '../detector';
import { listTransitions, type TransitionRow } from './hsmChanges';

export const jumpingClocks: Detector<TransitionRow> = {
  rules: ['clock-jumped'],
  needs: ['sequence numbers', 'separate HSMs'],
  isCircumstantial: true,
  *find(context) {
    const { facts, thresholds } = context;
    for (const hsm of facts.record.hsms) {
      const isLarge = (row: TransitionRow): boolean =>
        largestSetback([row]) >= thresholds.clockJump;
      for (const rows of context.splitOccasions(
        listTransitions(hsm, 'setback', facts).filter(isLarge),
      )) {
        const size = largestSetback(rows);
        yield {
          rule: 'clock-jumped',
          rows,
          joins: 'hsm',
          repeatKey: hsm.name,
          size,
          measure: { unit: 'µs', measured: size, limit: thresholds.clockJump },
          describe: (own) => describeSetbacks(hsm.name, own),
        };
      }
    }
  },
};

function describeSetbacks(hsm: string, rows: readonly TransitionRow[]): Wording {
  const clock = { phrase: l10n.t('the clock of {0}', formatHsm(hsm)) };
  const size = formatLength(largestSetback(rows));
  if (rows.every(({ transition }) => transition.ref === transition.before?.ref)) {
    const wording = describeClause(clock, l10n.t('was {0} ahead', size));
    const handling = l10n.t(
      'Events with such a date are audited at the time of the event before them.',
    );
    return { ...wording, sentence: `${wording.sentence} ${handling}` };
  }
  if (rows.length === 1) return describeClause(clock, l10n.t('went back by {0}', size));
  const [count, length] = [formatTimes(rows.length), formatLength(lengthOf(rows))];
  const most = formatLength(largestSetback(rows), 'up');
  return describeClause(clock, l10n.t('went back by up to {0}, {1} in {2}', most, count, length));
}

/** How far the time went back at most, in µs. */
function largestSetback(rows: readonly TransitionRow[]): number {
  return rows.reduce(
    (most, { transition }) =>
      Math.max(most, (transition.before?.timeUsecs ?? 0) - transition.timeUsecs),
    0,
  );
}
