import * as l10n from '@vscode/l10n';
import type { ClusterRecord } from '../audit/record/clusterRecord';
import { printable } from '../audit/text/printable';
import type { Clock } from './clock';
import { shortHsm } from './lineWords';
import type { MissingEvents } from './missingEvents';
import type { SearchedTime } from '../audit/search/searchTimes';
import type { Chart } from './shown';

type Lane = Chart['lanes'][number];

/** A chart lane per HSM, with its restarts, its end, and breaks for missing or unread events. */
export function hsmLanes(
  { hsms }: ClusterRecord,
  missing: readonly MissingEvents[],
  unread: readonly SearchedTime[],
  span: { readonly from: number; readonly to: number },
  clock: Clock,
): readonly Lane[] {
  const inSpan = (usecs: number): number => Math.min(Math.max(usecs / 1000, span.from), span.to);
  const isIn = (usecs: number): boolean => usecs / 1000 >= span.from && usecs / 1000 < span.to;
  return hsms
    .filter(({ first, ended = Infinity }) => ended / 1000 >= span.from && first / 1000 <= span.to)
    .map((hsm) => {
      const spans: [number, number][] = [];
      let from = hsm.first;
      const breaks = [...missing.filter((gap) => gap.hsm === hsm.name), ...unread];
      for (const gap of breaks.sort((one, other) => one.from - other.from)) {
        if (gap.from > (hsm.ended ?? Infinity)) break;
        if (gap.from >= from) spans.push([inSpan(from), inSpan(gap.from)]);
        from = Math.max(from, gap.to);
      }
      // A silent HSM has no gap, so the lane continues until the HSM ends.
      spans.push([inSpan(from), hsm.ended === undefined ? span.to : inSpan(hsm.ended)]);
      const restarts = hsm.restarts.filter(isIn).map((time) => ({
        time: time / 1000,
        title: l10n.t('Restarted at {0}', clock.moment(time)),
        isWarning: false,
      }));
      const end = hsm.ended;
      const ended =
        end === undefined || !isIn(end)
          ? []
          : [{ time: end / 1000, title: l10n.t('Its log ended'), isWarning: false }];
      return {
        name: shortHsm(hsm.name),
        title: printable(hsm.name),
        spans: spans.filter(([start, end_], index) => end_ > start || index === 0),
        ...(ended.length > 0 && { after: l10n.t('HSM ended') }),
        marks: [...restarts, ...ended],
      };
    });
}
