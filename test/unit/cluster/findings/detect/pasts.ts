/** Histories for an account: expired events, a family of job accounts, or hand-written activity. */
import {
  Activity,
  type Act,
  type ActivitySubject,
} from '../../../../../src/cluster/findings/activity/activity';
import { toEventRef } from '../../../../../src/cluster/record/recordLog';
import { hourUsecs } from '../../../../../src/log/time/units';
import type { SimulatedClient } from '../../../../fixtures/cluster/simulatedClient';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { opcodes } from '../../../../../generators/sample/codes';
import { quietContext } from '../madeUpFindings';
import { daily, asUser } from '../scenarios/scenario';

/** Removes all events so far, so that the log begins now. */
export function expireEvents(cluster: SimulatedCluster): void {
  for (const hsm of cluster.members) {
    hsm.events.length = 0;
    cluster.backUp(hsm);
  }
}

/** Removes the events that all HSMs log during some work. */
export function loseEventsOnAllHsms<Result>(cluster: SimulatedCluster, work: () => Result): Result {
  const lengths = cluster.hsms.map(({ events }) => events.length);
  const result = work();
  for (const [index, hsm] of cluster.hsms.entries()) {
    hsm.events.length = lengths[index]!;
    cluster.backUp(hsm);
  }
  return result;
}

/** Logs in on the connection that `writeCommand` uses, so that its commands have a sender. */
export function sendAs(cluster: SimulatedCluster, name: string): void {
  const hsm = cluster.hsms[0]!;
  hsm.write({
    usecs: cluster.now,
    opcode: opcodes.login,
    sessionHandle: hsm.handle(900, 4),
    details: { kind: 'user', user: cluster.users.get(name)! },
  });
  cluster.pass(5);
}

/** Each day, a new account of the family `job_*` is created, works and is deleted. */
export function dailyJobs(
  cluster: SimulatedCluster,
  days: number,
  work: (client: SimulatedClient, day: number) => unknown,
): void {
  daily(cluster, days, (day) => {
    const name = `job_${day}`;
    asUser(cluster, 'security_officer', (client) => client.createUser(name));
    asUser(cluster, name, (client) => work(client, day));
    asUser(cluster, 'security_officer', (client) => client.deleteUser(name));
  });
}

/** An activity in batches. Each has `count` commands a second apart, `days` after the log's start. */
export function batches(
  subject: ActivitySubject,
  act: Act,
  ...all: readonly (readonly [days: number, count: number])[]
): Activity {
  const { facts } = quietContext();
  const work = new Activity(facts, subject, act);
  for (const [days, count] of all.toSorted(([one], [other]) => one - other))
    for (let at = 0; at < count; at++)
      work.add(toEventRef(0, 0), facts.firstUsecs + Math.round(days * 24 * hourUsecs) + at * 1e6);
  return work;
}

/** A batch of the same size on each day in [from, to). */
export function eachDay(from: number, to: number, count = 1): (readonly [number, number])[] {
  return Array.from({ length: to - from }, (_, at) => [from + at, count]);
}
