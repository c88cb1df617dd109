import { getOrAdd, memoize } from '../../../log/collections/maps';
import type { ReplayCommand, Verb } from '../../../log/reference/opcode';
import type { Steps } from '../../../log/collections/slices';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { commandOf } from '../../record/commands';
import { type EventRefs, noEvent, type EventRef } from '../../record/recordLog';
import type { EventReader } from '../../record/replay/eventReader';
import { NumberList } from '../../record/tables/columns';
import { Unsuccessful } from '../../record/tables/eventLists';
import { eachInSteps } from '../../series';
import { Activity, type Act, type ObjectClass, type ActivitySubject } from './activity';
import type { RecordFacts } from './recordFacts';
import { ActionRow } from './tables/actionTable';
import { findUnseenCopies } from './unseenHsms';

/** What each account did, up to the end of the audited period. */
export interface ActivityHistory {
  /** The work on keys, users and the quorum, in order of first appearance. */
  readonly activities: readonly Activity[];
  readonly logins: ReadonlyMap<string, Activity>;
  /** The times of all logins, ascending. */
  readonly loginTimes: Float64Array;
  /** Completed backups and restores. */
  readonly backups: Activity;
  readonly restores: Activity;
  /** When keys were copied to or from an HSM whose log is absent, Unix µs. */
  readonly unseenCopiesUsecs: readonly number[];
}

export function* readActivityHistory(facts: RecordFacts): Steps<ActivityHistory> {
  const logins = new Map<string, Activity>();
  const times = new NumberList();
  yield* eachInSteps(facts.record.logins.length, (number) => {
    const { user, sinceUsecs, event } = facts.record.logins.at(number);
    if (sinceUsecs === undefined || event === undefined || !(sinceUsecs < facts.toUsecs)) return;
    if (facts.ignored?.events.has(event)) return;
    const own = getOrAdd(
      logins,
      user,
      () => new Activity(facts, user, { verb: 'login', object: 'cluster' }),
    );
    own.add(event, sinceUsecs, number);
    times.add(sinceUsecs);
  });
  const backups = yield* readServiceActivity('backup-end', facts);
  const restores = yield* readServiceActivity('restore-end', facts);
  const activities = yield* readWork(facts);
  const unseenCopiesUsecs = yield* facts.shared(findUnseenCopies, facts);
  const loginTimes = times.values().sort();
  return { activities, logins, loginTimes, backups, restores, unseenCopiesUsecs };
}

function* readServiceActivity(command: ReplayCommand, facts: RecordFacts): Steps<Activity> {
  const activity = new Activity(facts, undefined, { verb: 'backup', object: 'cluster' });
  const { refs, times } = yield* facts.events.readOriginals(...facts.events.opcodesOf(command));
  yield* eachInSteps(refs.length, (at) => activity.add(refs[at] ?? noEvent, times[at] ?? 0));
  return activity;
}

function* readWork(facts: RecordFacts): Steps<readonly Activity[]> {
  const { record } = facts;
  // Most handles only ever name one kind of key, so their kind is looked up once, not for each command.
  const lasting = new Map<ExactNumber, number>();
  const { nonSessionKeys } = facts;
  yield* eachInSteps(nonSessionKeys.length, (at) => {
    const { handle } = nonSessionKeys.at(at);
    lasting.set(handle, (lasting.get(handle) ?? 0) + 1);
  });
  const areAllLasting = new Map<ExactNumber, boolean>([[0, false]]);
  for (const [handle, count] of lasting)
    areAllLasting.set(handle, record.keys.withHandle(handle).length === count);
  const actsOf = memoize((verb: Verb) => memoize((object: ObjectClass) => ({ verb, object })));
  const classify: Classifier = ({ facts: { verb }, key, otherKey, timeUsecs }, ref) => {
    if (verb === undefined) return undefined;
    const isSure = otherKey === 0 && areAllLasting.get(key);
    if (isSure !== false) return actsOf(verb)(isSure ? 'persistent keys' : 'session keys');
    return actsOf(verb)(classifyObject(new ActionRow(facts, ref, timeUsecs), verb, facts));
  };
  const activities = yield* groupBySender(record.events.work.values(), classify, facts);
  return activities.sort((one, other) => one.firstUsecs - other.firstUsecs);
}

export function classifyObject(row: ActionRow, verb: Verb, facts: RecordFacts): ObjectClass {
  if (verb === 'changeQuorum') return 'quorum';
  if (verb !== 'createUser' && verb !== 'deleteUser' && verb !== 'resetPassword')
    return row.keyKind === 'session' ? 'session keys' : 'persistent keys';
  if (verb === 'createUser') return row.createsAdmin ? 'admins' : 'users';
  if (row.isOwnAccount === true) return 'own password';
  const type = facts.userAt(row.user ?? '', row.timeUsecs)?.type;
  return type?.endsWith('OFFICER') === true ? 'admins' : 'users';
}

/**
 * The activities that are not in `ActivityHistory`: copies of keys, failures, and all other commands, known or
 * not. Commands that are only a part of another act, such as a logout, are left out.
 */
export function* readOtherActivities(facts: RecordFacts): Steps<readonly Activity[]> {
  const { events } = facts;
  const activities: Activity[][] = [];
  for (const opcode of events.opcodesOf('other', 'insert-key', 'extract-key')) {
    const act: Act =
      commandOf({ opcode }) === 'extract-key'
        ? { verb: 'copy', object: 'cluster' }
        : { verb: 'run', object: 'cluster', detail: opcode };
    activities.push(yield* groupBySender(events.withCopies(opcode), () => act, facts));
  }
  const failing = memoize((detail: string): Act => ({ verb: 'fail', object: 'cluster', detail }));
  // Whatever the command, failures with the same response have one cause.
  const failureOf: Classifier = ({ facts: { responseCode, shape } }) =>
    failing(String(responseCode ?? shape.facts.responseText));
  activities.push(yield* groupBySender(events.withCopies(Unsuccessful.failed), failureOf, facts));
  return activities.flat();
}

/** Classifies a command; undefined if it is not counted. Equal acts must be the same object, as they are map keys. */
type Classifier = (event: EventReader, ref: EventRef) => Act | undefined;

/** Groups commands into activities, without their copies and up to the end of the audited period. */
function* groupBySender(
  refs: EventRefs,
  classify: Classifier,
  facts: RecordFacts,
): Steps<Activity[]> {
  const activities: Activity[] = [];
  const activityOf = memoize((act: Act) =>
    memoize((sender: ActivitySubject) => {
      const activity = new Activity(facts, sender, act);
      activities.push(activity);
      return activity;
    }),
  );
  yield* eachInSteps(refs.length, (at) => {
    const ref = refs[at] ?? noEvent;
    if (facts.ignored?.events.has(ref)) return;
    const event = facts.record.fieldsOf(ref);
    const { timeUsecs } = event;
    const act = timeUsecs < facts.toUsecs && facts.originalOf(ref) === ref && classify(event, ref);
    if (act) activityOf(act)(facts.senders.of(ref)).add(ref, timeUsecs);
  });
  // The order of the replay can differ from that of the printed times.
  for (const [at, activity] of activities.entries()) activities[at] = yield* activity.sortByTime();
  return activities;
}
