import type { EventDoubt } from '../../audit/event/eventDoubt';
import type { PrintedCell, PrintWho } from '../../audit/print/textTemplate';
import type { EventBatch, PlacedClientLine } from '../input/eventBatch';

/** How events are printed. A batch's rows are asked for in ascending runs. */
export interface Format {
  /** What comes before everything else, for the first events to come. */
  head(batch: EventBatch, from: number, to: number): string;
  /** An event, with its line end. */
  cells(batch: EventBatch, row: number): readonly PrintedCell[];
  /** A line of a log of the client, with its line end. For `ahead`, see `localClock`. */
  client(line: PlacedClientLine, ahead?: number): string;
  /** Whether times are on this machine's clock. */
  readonly isLocal?: boolean;
  /** Whether events have to say who sent their command. */
  readonly needsWho: boolean;
  /** Whether it prints the login and the original of an event too, beside the name. */
  readonly needsEvidence?: true;
  /** What is printed of that; undefined where it is not a piece of its own. */
  readonly printWho?: PrintWho | undefined;
  /** What it shows itself of events that are not as an HSM prints them. */
  readonly shows: readonly EventDoubt[];
  /** Text of no event as its own line; undefined for a format that has no place for it. */
  readonly between: ((text: string, line: number | undefined) => string) | undefined;
}
