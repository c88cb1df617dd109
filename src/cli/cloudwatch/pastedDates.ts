import * as l10n from '@vscode/l10n';
import { leavesOf } from '../../log/search/search';
import { withTime } from '../../log/search/searchEdits';
import { isoTime } from '../../log/time/moments';
import { dayMs, type MsRange } from '../../log/time/units';
import { enclosingRange, subtractRanges, toMsRange } from '../../sources/model/timeRange';
import type { CommandArgs } from '../command';
import { parseWhere } from '../options/whereOption';
import { withSuggestion } from '../terminal/suggestion';

/** The command that covers the dates in `--where`, if the searched range does not. */
export function suggestCoveringSearch(
  args: CommandArgs,
  searched: MsRange,
  nowMs: number,
): string | undefined {
  const search = parseWhere(args, nowMs);
  const dates = leavesOf(search?.terms ?? [])
    .flatMap(({ wanted, isNot }) =>
      wanted.kind === 'time' && !isNot ? toMsRange(wanted.time) : [],
    )
    .filter(({ from }) => from <= nowMs);
  if (dates.every((date) => subtractRanges(date, [searched]).length === 0)) return undefined;
  // Whole days, because CloudWatch's timestamp of an event is not the time that it prints.
  const { from, to } = enclosingRange(dates);
  const since = isoTime(from).slice(0, 10);
  const until = isoTime(Math.ceil(to / dayMs) * dayMs).slice(0, 10);
  return withSuggestion(
    l10n.t('The time range does not cover the date in --where. To search that date, run:'),
    'search',
    { ...args, values: { ...args.values, where: withTime(search?.text ?? '', ''), since, until } },
  );
}
