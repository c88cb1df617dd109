import type { Routine } from '../../../cluster/findings/activity/routine';
import type { Verdict } from '../../../cluster/findings/verdict';
import type { DescribedFinding } from '../../../cluster/findings/wording/describedFinding';
import { logOf, rowOf, type EventRef } from '../../../cluster/record/recordLog';
import { isEmptySearch } from '../../../log/search/search';
import type { Steps } from '../../../log/collections/slices';
import { findRowPosition } from '../columns/eventIds';
import type { ExplorerFacts } from '../explorerFacts';
import { addCopies } from '../overview/incidentEvents';
import { matchesFinding, type LocatedIncident } from '../overview/locatedIncidents';
import type { SearchSelection } from '../selection';

/** The parts of a verdict that a search touches, in the verdict's order. */
export interface SearchedVerdict {
  readonly open: readonly LocatedIncident[];
  readonly reviewed: readonly LocatedIncident[];
  readonly changes: readonly DescribedFinding[];
  readonly excepted: readonly DescribedFinding[];
  readonly routine: readonly Routine[];
}

/** About a millisecond of work. */
const eventsPerStep = 2048;

/** Narrows a verdict to a search. Looks up each finding's events once for all searches. */
export class LocatedVerdict {
  private readonly positions = new Map<DescribedFinding | Routine, readonly number[]>();

  constructor(
    private readonly verdict: Verdict,
    readonly facts: Pick<ExplorerFacts, 'logs' | 'events' | 'incidents' | 'reviewed'>,
  ) {}

  *filter({ search, found }: Pick<SearchSelection, 'search' | 'found'>): Steps<SearchedVerdict> {
    const { verdict, facts } = this;
    const whole = {
      open: facts.incidents,
      reviewed: facts.reviewed,
      changes: verdict.changes,
      excepted: verdict.findings.filter(({ exception }) => exception !== undefined),
      routine: verdict.routine,
    };
    if (isEmptySearch(search)) return whole;
    if (search.terms.length > 0) {
      for (const finding of [...whole.changes, ...whole.excepted])
        yield* this.locate(finding, () => finding.allEvents, finding.plain.joins !== 'hsm');
    }
    for (const routine of whole.routine) yield* this.locate(routine, () => routine.events, true);
    const isTouched = (one: LocatedIncident): boolean => matchesFinding(search, found, one);
    const isFound = (finding: DescribedFinding): boolean =>
      matchesFinding(search, found, {
        incident: finding,
        positions: this.positions.get(finding) ?? [],
        fromUsecs: finding.timeUsecs,
        toUsecs: finding.lastUsecs,
      });
    return {
      open: whole.open.filter(isTouched),
      reviewed: whole.reviewed.filter(isTouched),
      changes: whole.changes.filter(isFound),
      excepted: whole.excepted.filter(isFound),
      routine: whole.routine.filter((one) =>
        this.positions.get(one)?.some((position) => found.has(position)),
      ),
    };
  }

  /**
   * Converts the record's event references to positions in the explorer's columns.
   * @param hasCopies whether the same commands on other HSMs count too, unlike those beside a gap
   */
  private *locate(
    owner: DescribedFinding | Routine,
    listEvents: () => readonly EventRef[] | Routine['events'],
    hasCopies: boolean,
  ): Steps<void> {
    if (this.positions.has(owner)) return;
    const { logs, events: columns } = this.facts;
    const events = listEvents();
    const positions: number[] = [];
    for (let first = 0; first < events.length; first += eventsPerStep) {
      const batch = new Set(
        [...events.slice(first, first + eventsPerStep)].flatMap(
          (event) => findRowPosition(logOf(event), rowOf(event), logs, columns) ?? [],
        ),
      );
      if (hasCopies) yield* addCopies(batch, columns);
      for (const position of batch) positions.push(position);
      yield;
    }
    this.positions.set(owner, positions);
  }
}
