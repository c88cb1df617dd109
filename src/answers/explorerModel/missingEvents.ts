import * as l10n from '@vscode/l10n';
import { shortHsm } from '../../log/syntax/hsmId';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import type { HsmGap } from '../../cluster/record/tables/hsms';
import { type InclusiveUsecsRange, type UsecsRange, usecsToMs } from '../../log/time/units';
import type { TimeFormatter } from './timeFormatter';
import type { Search } from '../../log/search/search';
import { timeTerms } from '../../log/search/searchText';
import { mayMatchStream } from '../../log/search/termPredicates';
import type { PageAction, GapLine } from './viewModel';
import { formatHex } from '../../log/text/exactNumber';

/** A gap in an HSM's sequence numbers, between the times of the events on either side. */
export interface MissingEvents extends InclusiveUsecsRange, Pick<HsmGap, 'hsm' | 'first' | 'last'> {
  readonly count: number;
}

/**
 * The gaps of all HSMs, sorted by time. Events before an HSM's first one, or in an unread range, do
 * not count as missing. Nor do those of a guessed HSM, whose log may be an excerpt.
 */
export function findMissingEvents(
  { gaps, hsms }: ClusterRecord,
  unreadOf: (hsm: string) => readonly UsecsRange[] = () => [],
): readonly MissingEvents[] {
  const began = new Map(hsms.map(({ name, firstUsecs }) => [name, firstUsecs]));
  const certain = gaps.filter(({ isGuessed }) => isGuessed !== true);
  const missing = certain.flatMap(({ hsm, first, last, from, to }): MissingEvents[] => {
    // If the first events after a reboot are missing, the gap may start at any earlier event.
    const since = Number.isFinite(from) ? from : (began.get(hsm) ?? to);
    return since < to && !unreadOf(hsm).some((time) => time.from <= to && time.to > since)
      ? [{ hsm, first, last, count: Number(last - first) + 1, from: since, to }]
      : [];
  });
  return missing.sort((one, other) => one.from - other.from);
}

/** The gaps that match a search's HSMs and overlap its time range. */
export function filterGaps(
  missing: readonly MissingEvents[],
  search: Search,
): readonly MissingEvents[] {
  const { from, to } = search.time;
  return missing.filter(
    (one) => one.to >= from && one.from < to && mayMatchStream(search, one.hsm),
  );
}

/** An action that fetches the gaps. */
export function fetchGapsAction(...missing: readonly MissingEvents[]): PageAction {
  const gaps = missing.map(({ hsm, from, to }) => ({
    hsm,
    from: Math.floor(usecsToMs(from)),
    to: Math.ceil(usecsToMs(to)),
  }));
  return { kind: 'fetchGaps', gaps, label: l10n.t('Fetch again') };
}

/** The id of a gap's line. Sequence numbers recur after a reboot, so it has the time too. */
export function gapId({ first, to, hsm }: MissingEvents, isEnd = true): string {
  return `gap ${isEnd ? 'end' : 'start'} ${first} ${to} ${hsm}`;
}

/**
 * The newest of a search's gaps or, if one is selected, the one before it.
 * @returns the id of its line, and a search that has that line
 */
export function nextGap(
  missing: readonly MissingEvents[],
  search: Search,
  selected: string | undefined,
): { readonly id: string; readonly search: string } | undefined {
  const gaps = filterGaps(missing, search);
  const at = gaps.findIndex((one) => gapId(one) === selected);
  const gap = gaps.at(Math.max(0, at) - 1);
  return gap && { id: gapId(gap), search: timeTerms(gap.from, gap.to).join(' ') };
}

/** The table line for the start or the end of a gap. */
export function buildGapLine(
  missing: MissingEvents,
  isEnd: boolean,
  format: TimeFormatter,
  canFetch: boolean,
): GapLine {
  const { hsm, count, first, last, from } = missing;
  const name = shortHsm(hsm);
  const numbers = [first, last].map((number) => formatHex(number));
  const text = !isEnd
    ? l10n.t('Gap starts: events from {1} are missing after {0}', format.time(from), name)
    : count === 1
      ? l10n.t('Gap ends: 1 event missing from {0}, number {1}', name, numbers[0] ?? '')
      : l10n.t(
          'Gap ends: {0} events missing from {1}, numbers {2} to {3}',
          format.count(count),
          name,
          ...numbers,
        );
  return {
    kind: 'gap',
    fullTime: format.full(isEnd ? missing.to : from),
    id: gapId(missing, isEnd),
    content: [{ text }],
    actions: isEnd && canFetch ? [fetchGapsAction(missing)] : [],
  };
}
