import { findEventById } from '../columns/eventIds';
import type { ExplorerFacts } from '../explorerFacts';
import type { SearchSelection } from '../selection';
import type { SideFold } from './mergedFolds';

/** The fold that has a certain event or client row. */
export interface FoundFold extends SideFold {
  /** The number of its events or client rows. */
  readonly size: number;
  /** Whether its line shows another of them. Slow for a large fold. */
  readonly showsAnother: () => boolean;
}

/** Finds the fold of an event or a client row by its id. Undefined for any other id, and if the search leaves it out. */
export function findFold(
  { logs, events, clients }: ExplorerFacts,
  { folds, clientFolds }: SearchSelection,
  id: string,
): FoundFold | undefined {
  const clientPosition = clients.rows.findById(id);
  if (clientPosition !== undefined) {
    const fold = clientFolds.foldOf(clientPosition);
    if (fold === undefined) return undefined;
    const { count, representative } = clientFolds.at(fold);
    const showsAnother = (): boolean => representative !== clients.rows.leads[clientPosition];
    return { side: 'client', fold, size: count, showsAnother };
  }
  const position = findEventById(id, logs, events);
  const event = position === undefined ? undefined : folds.indexOf(position);
  if (event === undefined) return undefined;
  const fold = folds.foldOf(event);
  const [from, to] = folds.rangeOf(fold);
  const showsAnother = (): boolean => folds.summarise(fold).representative !== position;
  return { side: 'audit', fold, size: to - from, showsAnother };
}
