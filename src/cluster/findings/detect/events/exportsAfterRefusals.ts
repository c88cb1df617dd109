import * as l10n from '@vscode/l10n';
import { lastNotAbove } from '../../../../log/ordering/binarySearch';
import { formatInteger } from '../../../../log/text/quantities';
import { describeActions } from '../../activity/actionWords';
import type { Activity } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import { ruleOf } from '../../activity/stakes';
import type { ActionRow } from '../../activity/tables/actionTable';
import { formatLength } from '../../phrases';
import { day, eachInSteps, startOf } from '../../series';
import type { Detection, Detector, Search } from '../detector';
import { refusalSeries, type Series } from './refusals';

/** An export in a login that followed several refusals is a finding, routine or not. */
export const exportsAfterRefusals: Detector<Detection<ActionRow>> = {
  rules: ['key-exported'],
  needs: [],
  *find(context) {
    const series = yield* context.shared(refusalSeries);
    for (const activity of context.activities)
      if (series.size > 0 && ruleOf(activity) === 'key-exported')
        yield* suspectExports(activity, series, context);
  },
  describe: (_, rows) => describeActions(rows),
  why: ({ measure }, { thresholds }) =>
    l10n.t(
      'Its login came within {0} of {1} refused logins.',
      formatLength(thresholds.occasionPause),
      formatInteger(measure?.measured ?? 0),
    ),
};

function* suspectExports(
  activity: Activity,
  series: ReadonlyMap<string, readonly Series[]>,
  context: AuditContext,
): Search<Detection<ActionRow>> {
  const { refusalsBeforeLogin: limit, occasionPause } = context.thresholds;
  const refusalsBefore = (row: ActionRow | undefined): number => {
    const all = series.get(row?.by ?? '');
    const login = all && row?.login;
    if (all === undefined || login === undefined) return 0;
    const own = all[lastNotAbove(all.length, (at) => all[at]?.time ?? 0, login.time)];
    if (own === undefined || login.time - own.last > occasionPause) return 0;
    return lastNotAbove(own.rows.length, (at) => own.rows[at]?.time ?? 0, login.time) + 1;
  };
  const suspect: ActionRow[] = [];
  yield* eachInSteps(
    activity.tally.count,
    (at) => {
      const row = activity.rowAt(at);
      if (refusalsBefore(row) >= limit) suspect.push(row);
    },
    512,
  );
  for (const rows of context.occasionsOf(suspect)) {
    const measured = refusalsBefore(rows[0]);
    // Someone who often mistypes a password will sometimes do so three times.
    const slips =
      series.get(rows[0]?.by ?? '')?.filter(({ last }) => last < startOf(rows) - day) ?? [];
    const isSlip =
      measured === limit &&
      context.isRoutine(activity) &&
      slips.length >= context.thresholds.routineDays;
    yield {
      rule: 'key-exported',
      activity,
      rows,
      measure: { unit: 'logins', measured, limit },
      lowered: [isSlip && 'few'],
    };
  }
}
