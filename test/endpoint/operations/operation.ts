import type { Account } from '../account';
import type { LiveSessions } from '../liveSessions';
import type { PageLimits } from '../pageRoom';
import type { InputMembers } from '../inputMembers';
import type { Queries, QueryEnd } from '../insights/queries';
import type { LogStore } from '../store';
import type { Surroundings } from '../surroundings';

export interface OperationContext {
  readonly account: Account;
  readonly store: LogStore;
  readonly surroundings: Surroundings;
  readonly live: LiveSessions;
  readonly queries: Queries;
  /** Unix ms. */
  readonly now: number;
  readonly listLagMs: number;
  readonly movesFirstEvent: boolean;
  readonly pageLimits: PageLimits;
  /** FilterLogEvents returns one stream after another. */
  readonly searchesByStream: boolean;
  /** Return an empty page with a continuation token. */
  readonly emptyPage: boolean;
  /** The outcome of a new query. */
  readonly queryEnd: QueryEnd;
}

/**
 * Executes a request. Returns undefined for an empty body, or an `EventStream` to stream. Throws
 * `ServiceError`.
 */
export type Operation = (input: InputMembers, context: OperationContext) => object | undefined;
