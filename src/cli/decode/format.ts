import type { EventDoubt } from '../../audit/event/eventDoubt';
import type { PrintedCell, PrintWho } from '../../audit/print/textTemplate';
import type { EventBatch, PlacedClientLine } from '../input/eventBatch';

/** An output format for events. A batch's rows are requested in ascending runs. */
export interface Format {
  /** The header, given the first rows to be printed. */
  head(batch: EventBatch, from: number, to: number): string;
  /** Formats an event, including the newline. */
  cells(batch: EventBatch, row: number): readonly PrintedCell[];
  /** Formats a client line, including the newline. For `ahead`, see `localClock`. */
  client(line: PlacedClientLine, ahead?: number): string;
  /** Whether it prints local time. */
  readonly isLocal?: boolean;
  /** Whether it prints who sent each command. */
  readonly needsWho: boolean;
  /** Whether it also prints the login behind that name, and the original of a replicated event. */
  readonly needsEvidence?: true;
  /**
   * Formats the sender. Undefined if that cannot be printed independently of the rest of the line.
   */
  readonly printWho?: PrintWho | undefined;
  /** The irregularities that are visible in the output and need no warning. */
  readonly shows: readonly EventDoubt[];
  /** Formats stray text as a line. Undefined if the format cannot show it. */
  readonly between: ((text: string, line: number | undefined) => string) | undefined;
}
