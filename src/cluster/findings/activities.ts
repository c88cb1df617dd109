import { inBatches } from '../../log/batches';
import { lastAtOrBefore } from '../../log/ordering/binarySearch';
import type { Steps } from '../../log/slices';
import type { ExactNumber } from '../../log/text/exactNumber';
import { logOf, rowOf } from '../record/recordLog';
import { NumberList } from '../record/tables/columns';
import { verbOf, type Verb } from './actionWords';
import type { TimedEvents } from './eventScan';
import type { RecordFacts } from './recordFacts';
import { addTo, distinct, eachInSteps, visitInSteps } from './series';
import { ActionRow } from './tables/actionTable';
import { loginRow, type LoginRow } from './tables/loginTable';
import { Tally } from './tally';

/** A key of unknown kind counts as persistent. */
export type ObjectClass =
  | 'persistent keys'
  | 'session keys'
  | 'users'
  | 'admins'
  | 'own password'
  | 'quorum';

/** A user, a verb and a class of object, with every time that it happened. */
export interface Activity {
  /** Undefined for the commands whose sender is unknown. */
  readonly user: string | undefined;
  readonly verb: Verb;
  readonly object: ObjectClass;
  readonly tally: Tally;
  /** For session keys only the first, because there may be millions. */
  readonly rows: readonly ActionRow[];
}

/** The successful logins of one user. */
export class LoginHistory {
  readonly tally = new Tally();
  private readonly numbers = new NumberList();

  constructor(private readonly facts: RecordFacts) {}

  /** @param number its index among the record's logins */
  add({ event, time }: LoginRow, number: number): void {
    this.tally.add(event, time);
    this.numbers.add(number);
  }

  at(index: number): LoginRow | undefined {
    if (index < 0 || index >= this.tally.count) return undefined;
    return loginRow(this.facts, this.facts.record.logins.at(this.numbers.at(index)));
  }

  /** When a login ended, or else when it began, Unix µs. */
  endOf(index: number): number {
    return this.facts.record.logins.at(this.numbers.at(index)).until ?? this.tally.times.at(index);
  }

  /** The first login later than a time. */
  after(time: number): LoginRow | undefined {
    const { tally } = this;
    return this.at(time < tally.first ? 0 : lastAtOrBefore(tally.times.values(), time) + 1);
  }
}

/** What everyone did, up to the end of the audited period. */
export interface History {
  /** In order of first appearance. */
  readonly activities: readonly Activity[];
  readonly logins: ReadonlyMap<string, LoginHistory>;
  /** The times of all logins, ascending. */
  readonly loginTimes: Float64Array;
  /** Those that were completed. */
  readonly backups: Tally;
  readonly restores: Tally;
}

export function* readHistory(facts: RecordFacts): Steps<History> {
  const logins = new Map<string, LoginHistory>();
  const loginTimes = new NumberList();
  yield* eachInSteps(facts.record.logins.length, (number) => {
    const row = loginRow(facts, facts.record.logins.at(number));
    if (row === undefined) return;
    let own = logins.get(row.user);
    if (own === undefined) logins.set(row.user, (own = new LoginHistory(facts)));
    own.add(row, number);
    loginTimes.add(row.time);
  });
  const backups = yield* tallyOf('CN_BACKUP_END', facts);
  const restores = yield* tallyOf('CN_RESTORE_END', facts);
  const activities = yield* readActivities(facts);
  return { activities, logins, loginTimes: loginTimes.values().sort(), backups, restores };
}

function* tallyOf(wanted: string, { scan }: RecordFacts): Steps<Tally> {
  const tally = new Tally();
  const { places, times } = yield* scan.commands((opcode) => opcode === wanted);
  yield* eachInSteps(places.length, (at) => tally.add(places[at] ?? 0, times[at] ?? 0));
  return tally;
}

function* readActivities(facts: RecordFacts): Steps<readonly Activity[]> {
  const { scan } = facts;
  const lasting = new Set<ExactNumber>();
  yield* visitInSteps(facts.lastingKeys, ({ handle }) => lasting.add(handle));
  const activities: Activity[] = [];
  for (const verb of distinct([...scan.opcodes.keys()].map(verbOf))) {
    const events = yield* scan.commands((opcode) => verbOf(opcode) === verb);
    const reader = new VerbReader(verb, events, lasting, facts);
    yield* inBatches(0, events.places.length, (from, to) => reader.read(from, to), 2048);
    for (const own of reader.byUser.values()) activities.push(...own);
  }
  return activities.sort((one, other) => one.tally.first - other.tally.first);
}

type OpenActivity = Activity & { readonly rows: ActionRow[] };

/** Sorts the commands of one verb into activities. */
class VerbReader {
  readonly byUser = new Map<string | undefined, OpenActivity[]>();
  private latest: OpenActivity | undefined;

  /** @param lasting the handles that a key other than a session key has ever had */
  constructor(
    private readonly verb: Verb,
    private readonly events: TimedEvents,
    private readonly lasting: ReadonlySet<ExactNumber>,
    private readonly facts: RecordFacts,
  ) {}

  read(from: number, to: number): void {
    const { verb, facts, lasting } = this;
    const { record } = facts;
    const { places, times } = this.events;
    for (let at = from; at < to; at++) {
      const place = places[at] ?? 0;
      const time = times[at] ?? 0;
      const user = record.by(logOf(place), rowOf(place), false).name;
      // Most commands are on session keys, and their handle alone shows that.
      const handle = record.tableOf(place).exactHandle(rowOf(place), 'privateKey');
      const row =
        handle === 0 || lasting.has(handle) ? new ActionRow(facts, place, time) : undefined;
      const object = row === undefined ? 'session keys' : objectOf(row, verb, facts);
      const { tally, rows } = this.activityOf(user, object);
      if (object !== 'session keys' || rows.length === 0)
        rows.push(row ?? new ActionRow(facts, place, time));
      tally.add(place, time);
    }
  }

  private activityOf(user: string | undefined, object: ObjectClass): OpenActivity {
    const { latest } = this;
    if (latest?.object === object && latest.user === user) return latest;
    let activity = this.byUser.get(user)?.find((one) => one.object === object);
    if (activity === undefined) {
      activity = { user, verb: this.verb, object, tally: new Tally(), rows: [] };
      addTo(this.byUser, user, activity);
    }
    return (this.latest = activity);
  }
}

function objectOf(row: ActionRow, verb: Verb, facts: RecordFacts): ObjectClass {
  if (verb === 'changeQuorum') return 'quorum';
  if (verb !== 'createUser' && verb !== 'deleteUser' && verb !== 'resetPassword')
    return row.keyKind === 'session' ? 'session keys' : 'persistent keys';
  if (row.isOwnAccount === true) return 'own password';
  if (verb === 'createUser') return row.opcode === 'CN_CREATE_CO' ? 'admins' : 'users';
  const type = facts.userAt(row.user ?? '', row.time)?.type;
  return type?.endsWith('OFFICER') === true ? 'admins' : 'users';
}
