import type { ClusterRecord } from '../record/clusterRecord';
import { keysOf } from '../record/commands';
import type { Gap, Hsm } from '../record/hsms';
import type { KeyLife } from '../record/keys';
import type { Login } from '../record/loginColumns';
import { logOf, rowOf, type Place } from '../record/recordLog';
import { hsmOf } from '../record/startEvents';
import type { UserLife } from '../record/users';
import type { ExactNumber } from '../text/exactNumber';
import { scanEvents, type EventScan } from './eventScan';
import { WrongPasswords, type Failures } from './wrongPasswords';

const officerType = 'CN_CRYPTO_OFFICER';
const copyOut = 'CN_EXTRACT_MASKED_OBJECT_USER';

/** So much later, in µs, all HSMs have done and written down what a client told them. */
export const settled = 5_000_000;

interface LastLogin {
  /** Unix µs. */
  readonly until: number;
  readonly event: Place | undefined;
}

/** What rules ask of a record beside its tables. What is asked for once is remembered. */
export class RecordFacts {
  private readonly wrongPasswords: WrongPasswords;
  /** Of each start but the last one of an HSM. */
  private readonly lastEvents = new Map<string, number>();
  private takenIn: Set<Place> | undefined;
  private othersUnseen: boolean | undefined;
  private wholeFrom: number | undefined;
  private officers: readonly UserLife[] | undefined;
  private lastLogins: ReadonlyMap<string, Login> | undefined;

  private constructor(
    readonly record: ClusterRecord,
    readonly from: number,
    readonly to: number,
    private readonly scan: EventScan,
    readonly isPart: boolean,
  ) {
    this.wrongPasswords = new WrongPasswords(record, scan.refusedLogins);
  }

  /**
   * @param from Unix µs, the first moment that is looked at
   * @param to Unix µs, the first one behind it
   * @param isAction whether a rule asks for a command, by its documented name
   * @param isPart whether the logs are just those that are open, and not meant to be all of the cluster
   */
  static *read(
    record: ClusterRecord,
    from: number,
    to: number,
    isAction: (opcode: string) => boolean,
    isPart = false,
  ): Generator<undefined, RecordFacts, undefined> {
    return new RecordFacts(record, from, to, yield* scanEvents(record, isAction), isPart);
  }

  /** The last moment of the time that is looked at: what is said of a state is said of then. */
  get end(): number {
    return Math.min(this.to - 1, this.record.last);
  }

  isInTime(time: number): boolean {
    return time >= this.from && time < this.to;
  }

  /** Successful commands that a rule asks for, once for all HSMs. */
  *actions(): Iterable<Place> {
    for (const place of this.scan.actions) {
      if (!this.isInTime(this.timeOf(place))) continue;
      if (this.record.copyOf(logOf(place), rowOf(place)) === undefined) yield place;
    }
  }

  /** Who was refused in the time that is looked at, once for all HSMs. */
  *refusedLogins(): Iterable<{ readonly user: string; readonly userType: string | undefined }> {
    for (const place of this.scan.refusedLogins) {
      const table = this.record.tableOf(place);
      const user = table.user(rowOf(place));
      if (user === undefined || !this.isInTime(this.timeOf(place))) continue;
      yield { user, userType: table.userType(rowOf(place)) };
    }
  }

  timeOf(event: Place): number {
    return this.record.tableOf(event).time(rowOf(event));
  }

  hsmOf(event: Place): string {
    const log = this.record.logs[logOf(event)];
    return log === undefined ? '' : hsmOf(log, rowOf(event));
  }

  /** What it rests on that somebody ran a command: the login, the approvals, the event itself last. */
  evidenceOf(command: Place): readonly Place[] {
    const approvals = this.record.approvalsOf(command).map(({ event }) => event);
    return [...this.record.actorEvidence(command), ...approvals, command];
  }

  /** The event that a copy is one of; the event itself where it is none. */
  originalOf(event: Place): Place {
    return this.record.copyOf(logOf(event), rowOf(event)) ?? event;
  }

  /** What a user tried in vain between the login before and this one. */
  failuresBefore(user: string, login: number): Failures {
    return this.wrongPasswords.before(user, login);
  }

  /** The HSMs that are in the cluster at a time. */
  membersAt(time: number): readonly Hsm[] {
    return this.record.hsms.filter(
      ({ first, ended }) => first <= time && !(ended !== undefined && ended <= time),
    );
  }

  /**
   * Whether an HSM has written what it was told at a time: the same start of it has later events. What is lost at the
   * end of a start leaves no gap.
   */
  wroteAfter(hsm: Hsm, time: number): boolean {
    const restart = hsm.restarts.find((one) => one > time);
    if (restart === undefined) return hsm.last > time + settled;
    const id = `${restart} ${hsm.name}`;
    let last = this.lastEvents.get(id);
    if (last === undefined) {
      last = this.record.lastEventOf(hsm, restart - 1) ?? -Infinity;
      this.lastEvents.set(id, last);
    }
    return last > time + settled;
  }

  /** What is missing between two times, both included. */
  gapsBetween(from: number, to: number, hsm?: string): readonly Gap[] {
    return this.record.gaps.filter(
      (gap) => gap.from <= to && gap.to >= from && (hsm === undefined || gap.hsm === hsm),
    );
  }

  /**
   * From when on no login or change of users can be missing, Unix µs. Every HSM records those, so a gap hides none while
   * the log of another HSM is whole.
   */
  get wholeSince(): number {
    if (this.wholeFrom !== undefined) return this.wholeFrom;
    const { record, end } = this;
    const hsms = record.hsms.map((hsm) => ({
      hsm,
      gaps: this.gapsBetween(-Infinity, end, hsm.name),
    }));
    const isCovered = ({ from, to }: Gap): boolean =>
      hsms.some(
        ({ hsm, gaps }) =>
          hsm.first <= Math.max(from, record.first) &&
          hsm.last + settled >= to &&
          !gaps.some((gap) => gap.from <= to && gap.to >= from),
      );
    const last = record.gaps.findLast((gap) => gap.from <= end && !isCovered(gap));
    return (this.wholeFrom = record.isMixed ? end : Math.min(end, last?.to ?? -Infinity));
  }

  /** How many crypto officers are known to be there at a time, without one. */
  officersAt(time: number, without?: string): number {
    this.officers ??= this.record.users.filter(({ type }) => type === officerType);
    const names = this.officers.flatMap(({ name, made, ended, activated, marks }) => {
      const isThere =
        name !== without &&
        (activated?.time ?? made?.time ?? marks[0]?.time ?? Infinity) <= time &&
        (ended?.time ?? Infinity) > time;
      return isThere ? name : [];
    });
    return new Set(names).size;
  }

  /** When a user was logged in last before the end of the time that is looked at. */
  lastLoginOf(user: string): LastLogin | undefined {
    const { end } = this;
    const login = (this.lastLogins ??= this.record.logins.lastOpenUpTo(end)).get(user);
    return login && { until: Math.min(login.until ?? end, end), event: login.event };
  }

  /** How long ago a quorum was first set, in µs; undefined where none was before. */
  quorumAge(time: number): number | undefined {
    const first = this.record.quorums.reduce((least, one) => Math.min(least, one.time), Infinity);
    return first <= time ? time - first : undefined;
  }

  /** How long a key has been there at a time, in µs; at least so long where it is older than the log. */
  ageOf(key: KeyLife, time: number): number {
    return time - ((key.made ?? key.appeared)?.time ?? this.record.first);
  }

  /**
   * Whether another HSM took in the copy of a key that left one; undefined where that could have happened unseen: in a
   * gap, or on an HSM whose log is not there.
   */
  isTakenIn(copy: Place): boolean | undefined {
    const { record } = this;
    this.takenIn ??= new Set(this.scan.copiesIn.map((place) => this.originalOf(place)));
    if (this.takenIn.has(copy)) return true;
    const time = this.timeOf(copy);
    const own = this.hsmOf(copy);
    const others = this.membersAt(time).filter(({ name }) => name !== own);
    const isSeen = others.every((hsm) => this.wroteAfter(hsm, time));
    if (!isSeen || record.isMixed || this.gapsBetween(time, time + settled).length > 0) {
      return undefined;
    }
    return this.lacksOtherHsms(time) ? undefined : false;
  }

  /** Whether the logs show one HSM at a time, of a cluster that may have more. */
  lacksOtherHsms(time: number): boolean {
    if (this.membersAt(time).length > 1) return false;
    return this.isPart || (this.othersUnseen ??= this.areOthersUnseen());
  }

  /**
   * Whether the cluster has HSMs whose logs are not there: clients copy a key as they make it only where there are
   * others.
   */
  private areOthersUnseen(): boolean {
    if (this.record.hsms.length === 1 && this.scan.copiesIn.length > 0) return true;
    return this.scan.actions.some((event) => {
      if (this.record.tableOf(event).opcode(rowOf(event)) !== copyOut) return false;
      const [handle] = this.keysOf(event);
      const time = this.timeOf(event);
      const made =
        handle === undefined ? undefined : this.record.keys.withHandleAt(handle, time)?.made;
      return made !== undefined && time - made.time < settled;
    });
  }

  /** The keys that an event names. */
  keysOf(event: Place): readonly ExactNumber[] {
    return keysOf(this.record.tableOf(event), rowOf(event));
  }
}
