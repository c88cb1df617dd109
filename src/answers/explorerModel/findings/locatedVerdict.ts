import type { Routine } from '../../../cluster/findings/activity/routine';
import { visitInSteps } from '../../../cluster/series';
import type { Verdict } from '../../../cluster/findings/verdict';
import type { DescribedFinding } from '../../../cluster/findings/wording/describedFinding';
import { logOf, rowOf, type EventRef } from '../../../cluster/record/recordLog';
import { inBatches } from '../../../log/collections/batches';
import { isEmptySearch } from '../../../log/search/search';
import type { Steps } from '../../../log/collections/slices';
import { findRowPosition } from '../columns/eventIds';
import type { ExplorerFacts } from '../explorerFacts';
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

/** Narrows a verdict to a search as `audit --where` does. Looks up each finding's events once for all searches. */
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
    const needsEvents = search.terms.length > 0;
    if (needsEvents) {
      const locate = (finding: DescribedFinding): void => {
        if (!this.positions.has(finding))
          this.positions.set(finding, this.findPositions(finding.allEvents));
      };
      yield* visitInSteps([...whole.changes, ...whole.excepted], locate, 256);
    }
    for (const routine of whole.routine) yield* this.locateRoutine(routine);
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

  /** Converts the record's event references to positions in the explorer's columns. */
  private findPositions(events: Iterable<EventRef>): readonly number[] {
    const { logs, events: columns } = this.facts;
    return [...events].flatMap(
      (event) => findRowPosition(logOf(event), rowOf(event), logs, columns) ?? [],
    );
  }

  private *locateRoutine(routine: Routine): Steps<void> {
    if (this.positions.has(routine)) return;
    const positions: number[] = [];
    const locate = (first: number, end: number): void =>
      void positions.push(...this.findPositions(routine.events.subarray(first, end)));
    yield* inBatches(0, routine.events.length, locate, eventsPerStep);
    this.positions.set(routine, positions);
  }
}
