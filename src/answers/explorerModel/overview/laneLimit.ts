import * as l10n from '@vscode/l10n';
import { type Search, leavesOf } from '../../../log/search/search';
import type { ExplorerFacts } from '../explorerFacts';
import type { EventChart } from '../viewModel';

type Lane = EventChart['lanes'][number];

/** A lane, and the full name of its HSM. */
export type HsmLane = Lane & { readonly hsm: string };

/** More lanes would leave no room for the table. */
const maxLanes = 8;

/**
 * Merges surplus lanes into one. The searched HSMs keep theirs, then those with a gap or a warning,
 * then the latest.
 */
export function limitLanes(
  lanes: readonly HsmLane[],
  { terms }: Search,
  { events, missing, format }: ExplorerFacts,
): readonly Lane[] {
  if (lanes.length <= maxLanes) return lanes;
  const isSearched = events.kinds.hsmTest(
    leavesOf(terms).flatMap(({ wanted, isNot }) =>
      wanted.kind === 'hsm' && !isNot ? wanted.values : [],
    ),
  );
  const withGaps = new Set(missing.map(({ hsm }) => hsm));
  const rank = ({ hsm, marks }: HsmLane): number =>
    isSearched(hsm) ? 2 : Number(withGaps.has(hsm) || marks.some(({ isWarning }) => isWarning));
  const end = ({ spans }: Lane): number => spans.at(-1)?.[1] ?? 0;
  const ranked = lanes.toSorted((one, other) => rank(one) - rank(other) || end(one) - end(other));
  const kept = ranked.slice(1 - maxLanes);
  const others = ranked.slice(0, -kept.length);
  const count = format.count(others.length);
  const shared: Lane = {
    name: l10n.t('{0} more', count),
    title: l10n.t('{0} more HSMs. Search for one with hsm: to see its lane.', count),
    isShared: true,
    isLifetime: others.some(({ isLifetime }) => isLifetime),
    spans: others.flatMap(({ spans }) => spans),
    marks: others.flatMap(({ marks }) => marks.filter((mark) => mark.isWarning || mark.label)),
  };
  return [...lanes.filter((lane) => kept.includes(lane)), shared];
}
