import { groupBy } from '../collections/maps';
import type { EventTable } from './eventTable';
import { toExactNumber, type ExactNumber } from '../text/exactNumber';
import { Postings } from './postings';
import { connectionOfSession } from '../event/sessionHandle';
import { userKey } from './sender';
import { BootOrder } from './bootOrder';

/**
 * Secondary indexes by key, user, connection and sequence number. Each is built on first use
 * and cached until the table grows. Rows are returned in log order.
 */
export class EventLookups {
  private cache = new Map<string, unknown>();
  private length = -1;

  constructor(private readonly table: EventTable) {}

  /** The events with a key or certificate handle in any field; none for handle 0. */
  onKey(handle: bigint): Uint32Array {
    return this.byKey().of(toExactNumber(handle));
  }

  /** The events that name a user, in any case, as the user or as the target. */
  ofUser(name: string): Uint32Array {
    const lists = (this.spellings().get(userKey(name)) ?? []).map((one) => this.byUser().of(one));
    if (lists.length === 1) return lists[0] ?? new Uint32Array();
    return Uint32Array.from(new Set(lists.flatMap((rows) => Array.from(rows)))).sort();
  }

  /** The events of all sessions of a client connection: a session handle without its low 14 bits. */
  ofConnection(connection: bigint): Uint32Array {
    return this.cached('connection', () =>
      Postings.of<ExactNumber>(this.table.length, (row, add) => {
        const session = this.table.exactSession(row);
        if (session !== undefined) add(connectionOfSession(session));
      }),
    ).of(toExactNumber(connection));
  }

  /** The distinct key handles except 0, in order of first appearance. */
  *keys(): Iterable<bigint> {
    for (const handle of this.byKey().values()) yield BigInt(handle);
  }

  /** Each user once, as first printed. */
  users(): Iterable<string> {
    return Array.from(this.spellings().values(), ([first = '']) => first);
  }

  /** The printed names, by `userKey`. */
  private spellings(): ReadonlyMap<string, readonly string[]> {
    return this.cached('spellings', () => groupBy(this.byUser().values(), userKey));
  }

  /** The events by sequence number, for each boot of an HSM. */
  boots(): BootOrder {
    return this.cached('starts', () => new BootOrder(this.table));
  }

  private byKey(): Postings<ExactNumber> {
    return this.cached('key', () =>
      Postings.of(this.table.length, (row, add) =>
        this.table.visitKeys(row, (handle) => handle !== 0 && add(handle)),
      ),
    );
  }

  private byUser(): Postings<string> {
    return this.cached('user', () =>
      Postings.of(this.table.length, (row, add) => {
        const user = this.table.user(row);
        if (user !== undefined) add(user);
        const target = this.table.targetUser(row);
        if (target !== undefined) add(target);
      }),
    );
  }

  /** Whether `cached` has a value under this name for the table as it is now. */
  has(name: string): boolean {
    return this.length === this.table.length && this.cache.has(name);
  }

  /** Keeps something derived from the table until the table grows. */
  cached<Derived>(name: string, make: () => Derived): Derived {
    if (this.length !== this.table.length) {
      this.cache = new Map();
      this.length = this.table.length;
    }
    if (!this.cache.has(name)) this.cache.set(name, make());
    return this.cache.get(name) as Derived;
  }
}
