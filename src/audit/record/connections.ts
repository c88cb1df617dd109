import type { ExactNumber } from '../text/exactNumber';
import type { StayColumns } from './loginColumns';
import { none, Timeline } from './numberList';

/** A client connection of one start of an HSM. */
export class Connection {
  /** By their first sequence numbers. */
  readonly stays = new Timeline<number>();
  /** The last of them. */
  last = none;
  /** The last event that has nothing to do with whoever comes next. */
  free = -1;

  /** @param index among all connections of the cluster */
  constructor(
    readonly start: LoginStart,
    readonly index: number,
  ) {}

  /** The stay that is open on it, or `none`. */
  get open(): number {
    return this.last !== none && this.start.stays.isOpen(this.last) ? this.last : none;
  }

  /** Up to where it is known who was there, or that nobody was. */
  get settled(): number {
    const { last, free } = this;
    if (last === none) return free;
    const { from, to } = this.start.stays;
    return Math.max(free, to.at(last) === Infinity ? from.at(last) : to.at(last));
  }
}

/** Events on a connection that belong together. */
export interface ConnectionSession {
  readonly start: LoginStart;
  readonly connection: ExactNumber;
  /** Another one for each session on the connection. */
  readonly number: number;
  /** Whether no event that is still to come can belong to it. */
  readonly isOver: boolean;
}

/** What is known of the connections of one start of an HSM. */
export class LoginStart {
  readonly connections = new Map<ExactNumber, Connection>();
  /** The last sequence number so far. */
  sequence = -1;
  /** The first number behind the last gap, and its time; -1 where no gap is. */
  gapEnd = -1;
  gapEndTime = NaN;
  /** The time of the last event before that gap. */
  gapStartTime = -Infinity;
  /** The same of each gap in which somebody may have come whom no other HSM has recorded. */
  private readonly doubts = new Timeline<number>();
  readonly hsmNumber: number;

  /** @param stays those of the whole cluster */
  constructor(
    readonly hsm: string,
    readonly stays: StayColumns,
  ) {
    this.hsmNumber = stays.logins.hsmNumber(hsm);
  }

  /** @param isDoubtful whether somebody may have come in it unseen */
  addGap(end: number, from: number, time: number, isDoubtful: boolean): void {
    this.gapEnd = end;
    this.gapStartTime = from;
    this.gapEndTime = time;
    if (isDoubtful) this.doubts.add(end, end);
  }

  /**
   * The stay on a connection when an event comes; `none` where nobody is known to be logged in.
   *
   * @param time of the event, Unix µs: where the login ended on another HSM, no number tells it
   */
  stayAt(connection: ExactNumber, sequence: number, time: number): number {
    const known = this.connections.get(connection)?.stays;
    if (known === undefined) return none;
    const index = known.indexAt(sequence);
    if (index === none) return none;
    const stay = known.values[index] ?? none;
    const { stays } = this;
    const to = stays.to.at(stay);
    const isOver =
      to === Infinity ? time > stays.logins.until.at(stays.login.at(stay)) : sequence > to;
    return isOver ? none : stay;
  }

  /** The session on a connection that an event belongs to: a login, or what is before, between or behind them. */
  sessionAt(connection: ExactNumber, sequence: number, time: number): ConnectionSession {
    // An event without a sequence number cannot be placed among the logins.
    if (Number.isNaN(sequence)) return { start: this, connection, number: -2, isOver: false };
    const known = this.connections.get(connection)?.stays;
    const at = known?.indexAt(sequence) ?? none;
    const stay = this.stayAt(connection, sequence, time);
    const isOver =
      at + 1 < (known?.values.length ?? 0) || (stay !== none && !this.stays.isOpen(stay));
    return { start: this, connection, number: 2 * at + (stay === none ? 1 : 0), isOver };
  }

  /** Whether another one may have come on the connection between the login and an event, in a gap. */
  isDoubtful(stay: number, sequence: number): boolean {
    const index = this.doubts.indexAt(sequence);
    return index !== none && (this.doubts.values[index] ?? 0) > this.stays.named.at(stay);
  }
}
