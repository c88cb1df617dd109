import { getOrAdd, memoized } from '../../../log/maps';
import type { Command, Verb } from '../../../log/reference/opcode';
import type { Steps } from '../../../log/slices';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { commandOf, verbOf } from '../../record/commands';
import { rowOf, type Place } from '../../record/recordLog';
import { NumberList } from '../../record/tables/columns';
import { Unsuccessful } from '../../record/tables/eventLists';
import { distinct, eachInSteps } from '../series';
import { Activity, type Act, type ObjectClass, type Subject } from './activity';
import type { TimedEvents } from './auditedEvents';
import type { RecordFacts } from './recordFacts';
import { ActionRow } from './tables/actionTable';
import { copiesOfUnseenHsms } from './unseenHsms';

/** What each account did, up to the end of the audited period. */
export interface History {
  /** The work on keys, users and the quorum, in order of first appearance. */
  readonly activities: readonly Activity[];
  readonly logins: ReadonlyMap<string, Activity>;
  /** The times of all logins, ascending. */
  readonly loginTimes: Float64Array;
  /** Completed backups and restores. */
  readonly backups: Activity;
  readonly restores: Activity;
  /** When keys were copied to or from an HSM whose log is absent, Unix µs. */
  readonly unseenCopies: readonly number[];
}

export function* readHistory(facts: RecordFacts): Steps<History> {
  const logins = new Map<string, Activity>();
  const times = new NumberList();
  yield* eachInSteps(facts.record.logins.length, (number) => {
    const { user, since, event } = facts.record.logins.at(number);
    if (since === undefined || event === undefined || !(since < facts.to)) return;
    const own = getOrAdd(
      logins,
      user,
      () => new Activity(facts, user, { verb: 'login', object: 'cluster' }),
    );
    own.add(event, since, number);
    times.add(since);
  });
  const backups = yield* ofService('backup-end', facts);
  const restores = yield* ofService('restore-end', facts);
  const activities = yield* readWork(facts);
  const unseenCopies = yield* copiesOfUnseenHsms(facts);
  const loginTimes = times.values().sort();
  return { activities, logins, loginTimes, backups, restores, unseenCopies };
}

function* ofService(command: Command, facts: RecordFacts): Steps<Activity> {
  const activity = new Activity(facts, undefined, { verb: 'backup', object: 'cluster' });
  const { places, times } = yield* facts.events.originals(...facts.events.opcodesOf(command));
  yield* eachInSteps(places.length, (at) => activity.add(places[at] ?? 0, times[at] ?? 0));
  return activity;
}

function* readWork(facts: RecordFacts): Steps<readonly Activity[]> {
  const { events, record } = facts;
  const activities: Activity[][] = [];
  // Handles are reused, but most are only ever given to one kind of key. Those need no look-up for each command.
  const lasting = new Map<ExactNumber, number>();
  const { lastingKeys } = facts;
  yield* eachInSteps(lastingKeys.length, (at) => {
    const { handle } = lastingKeys.at(at);
    lasting.set(handle, (lasting.get(handle) ?? 0) + 1);
  });
  const areAllLasting = new Map<ExactNumber, boolean>([[0, false]]);
  for (const [handle, count] of lasting)
    areAllLasting.set(handle, record.keys.withHandle(handle).length === count);
  for (const verb of distinct([...events.opcodes.keys()].map(verbOf))) {
    const actOn = memoized((object: ObjectClass): Act => ({ verb, object }));
    const actOf = (place: Place, time: number): Act => {
      const handle = record.keyOf(place);
      const isSure = areAllLasting.get(handle);
      if (isSure === false) return actOn(objectOf(new ActionRow(facts, place, time), verb, facts));
      return actOn(isSure ? 'persistent keys' : 'session keys');
    };
    const commands = yield* events.commands((opcode) => verbOf(opcode) === verb);
    activities.push(yield* bySender(commands, actOf, facts));
  }
  return activities.flat().sort((one, other) => one.first - other.first);
}

export function objectOf(row: ActionRow, verb: Verb, facts: RecordFacts): ObjectClass {
  if (verb === 'changeQuorum') return 'quorum';
  if (verb !== 'createUser' && verb !== 'deleteUser' && verb !== 'resetPassword')
    return row.keyKind === 'session' ? 'session keys' : 'persistent keys';
  if (verb === 'createUser') return row.createsAdmin ? 'admins' : 'users';
  if (row.isOwnAccount === true) return 'own password';
  const type = facts.userAt(row.user ?? '', row.time)?.type;
  return type?.endsWith('OFFICER') === true ? 'admins' : 'users';
}

/**
 * The activities that are not in `History`: copies of keys, failures, and all other commands, known or
 * not. Commands that are only a part of another act, such as a logout, are left out.
 */
export function* readOtherActivities(facts: RecordFacts): Steps<readonly Activity[]> {
  const { events, record } = facts;
  const activities: Activity[][] = [];
  for (const opcode of events.opcodesOf('other', 'insert-key', 'extract-key')) {
    const act: Act =
      commandOf({ opcode }) === 'extract-key'
        ? { verb: 'copy', object: 'cluster' }
        : { verb: 'run', object: 'cluster', detail: opcode };
    activities.push(yield* bySender(yield* events.originals(opcode), () => act, facts));
  }
  const failing = memoized((detail: string): Act => ({ verb: 'fail', object: 'cluster', detail }));
  const failureOf = (place: Place): Act => {
    const shape = record.tableOf(place).facts(rowOf(place));
    // Whatever the command, failures with the same response have one cause.
    return failing(String(shape?.responseCode ?? shape?.responseText));
  };
  activities.push(yield* bySender(yield* events.originals(Unsuccessful.failed), failureOf, facts));
  return activities.flat();
}

/** @param actOf returns the same object for the same act */
function* bySender(
  { places, times }: TimedEvents,
  actOf: (place: Place, time: number) => Act,
  facts: RecordFacts,
): Steps<Activity[]> {
  const activities: Activity[] = [];
  const activityOf = memoized((act: Act) =>
    memoized((sender: Subject) => {
      const activity = new Activity(facts, sender, act);
      activities.push(activity);
      return activity;
    }),
  );
  yield* eachInSteps(places.length, (at) => {
    const place = places[at] ?? 0;
    const time = times[at] ?? 0;
    activityOf(actOf(place, time))(facts.senders.of(place)).add(place, time);
  });
  return activities;
}
