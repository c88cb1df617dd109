/**
 * Finds clocks that were set back, which shows as time running backwards within one log. A clock
 * that jumps ahead is not reported: in its own log it looks like a pause, and a comparison with the
 * other HSMs cannot tell it from a schedule that repeats.
 */
import * as l10n from '@vscode/l10n';
import type { Hsm } from '../../../record/tables/hsms';
import type { AuditContext } from '../../activity/auditContext';
import type { FactRow } from '../../activity/tables/factRow';
import { describeClause } from '../../activity/wording';
import { formatLength, formatName, formatTimes } from '../../phrases';
import { byTime, lengthOf } from '../../series';
import type { Detection, Detector } from '../detector';
import { absence } from './missing';

/** `size` is how far the time went back, in µs. */
type Setback = FactRow & { readonly size: number };

export const jumpingClocks: Detector<Detection<Setback> & { readonly hsm: string }> = {
  rules: ['clock-jumped'],
  needs: ['separate HSMs'],
  isCircumstantial: true,
  *find(context) {
    for (const hsm of context.facts.record.hsms) {
      for (const rows of context.occasionsOf(setbacksOf(hsm, context))) {
        const measured = largest(rows);
        yield {
          ...{ rule: 'clock-jumped', hsm: hsm.name, joins: 'hsm', repeatKey: hsm.name, rows },
          size: measured,
          measure: { unit: 'µs', measured, limit: context.thresholds.clockJump },
        };
      }
    }
  },
  describe({ hsm }, rows) {
    const clock = { phrase: l10n.t('the clock of {0}', formatName(hsm)) };
    const size = formatLength(largest(rows));
    if (rows.length === 1) return describeClause(clock, l10n.t('went back by {0}', size));
    const [count, length] = [formatTimes(rows.length), formatLength(lengthOf(rows))];
    return describeClause(clock, l10n.t('went back by up to {0}, {1} in {2}', size, count, length));
  },
};

function setbacksOf({ name: hsm, turns }: Hsm, { facts, thresholds }: AuditContext): Setback[] {
  return turns
    .flatMap(({ what, place, time, before }): Setback | [] => {
      if (what !== 'setback' || before === undefined || time >= facts.to) return [];
      const row = absence({ time, last: time, hsm }, [before.place, place]);
      return { ...row, event: place, sure: 'recorded', size: before.time - time };
    })
    .filter(({ size }) => size >= thresholds.clockJump)
    .sort(byTime);
}

function largest(rows: readonly Setback[]): number {
  return rows.reduce((most, { size }) => Math.max(most, size), 0);
}
