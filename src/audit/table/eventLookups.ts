import { ClusterRecord } from '../record/clusterRecord';
import type { RecordLog } from '../record/recordLog';
import { HsmStarts } from '../subjects/hsmStarts';
import type { EventTable } from './eventTable';
import { exactOf, type ExactNumber } from '../text/exactNumber';
import { Postings } from './postings';
import { connectionOf } from '../event/sessionHandle';
import { StartOrder } from './startOrder';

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
    return this.byKey().of(exactOf(handle));
  }

  /** The events that name a user, as the user or as the target. */
  ofUser(name: string): Uint32Array {
    return this.byUser().of(name);
  }

  /** The events of all sessions of a client connection: a session handle without its low 14 bits. */
  ofConnection(connection: bigint): Uint32Array {
    return this.once('connection', () =>
      Postings.of<ExactNumber>(this.table.length, (row, add) => {
        const session = this.table.exactSession(row);
        if (session !== undefined) add(connectionOf(session));
      }),
    ).of(exactOf(connection));
  }

  /** The distinct key handles except 0, in order of first appearance. */
  *keys(): Iterable<bigint> {
    for (const handle of this.byKey().values()) yield BigInt(handle);
  }

  users(): Iterable<string> {
    return this.byUser().values();
  }

  /** The events by sequence number, for each start of an HSM. */
  starts(): StartOrder {
    return this.once('starts', () => new StartOrder(this.table));
  }

  /** Which starts belong to a single HSM. */
  hsmStarts(): HsmStarts {
    return this.once('hsmStarts', () => new HsmStarts(this.table, this.starts()));
  }

  /** Who did what, based on this log alone. For a long log, run `recordSteps` first. */
  record(): ClusterRecord {
    return this.once('record', () => new ClusterRecord([this.recordLog]));
  }

  /** Builds the record in steps of about 1 ms. */
  *recordSteps(): Generator<undefined, void, undefined> {
    if (this.has('record')) return;
    const { length } = this.table;
    const record = yield* ClusterRecord.inSteps([this.recordLog]);
    if (length === this.table.length) this.once('record', () => record);
  }

  private get recordLog(): RecordLog {
    return { table: this.table, name: '' };
  }

  private byKey(): Postings<ExactNumber> {
    return this.once('key', () => Postings.of(this.table.length, this.visitKeys));
  }

  private readonly visitKeys = (row: number, add: (handle: ExactNumber) => void): void => {
    this.table.visitKeys(row, (handle) => {
      if (handle !== 0) add(handle);
    });
  };

  private byUser(): Postings<string> {
    return this.once('user', () => Postings.of(this.table.length, this.visitUsers));
  }

  private readonly visitUsers = (row: number, add: (name: string) => void): void => {
    const user = this.table.user(row);
    if (user !== undefined) add(user);
    const target = this.table.targetUser(row);
    if (target !== undefined) add(target);
  };

  private has(name: string): boolean {
    return this.length === this.table.length && this.cache.has(name);
  }

  private once<Order>(name: string, make: () => Order): Order {
    if (this.length !== this.table.length) {
      this.cache = new Map();
      this.length = this.table.length;
    }
    if (!this.cache.has(name)) this.cache.set(name, make());
    return this.cache.get(name) as Order;
  }
}
