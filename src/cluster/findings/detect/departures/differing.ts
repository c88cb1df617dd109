/** Finds commands and logins that some HSMs logged or accepted, and others did not. */
import * as l10n from '@vscode/l10n';
import { groupedBy } from '../../../../log/maps';
import { partitionPoint } from '../../../../log/ordering/binarySearch';
import type { Steps } from '../../../../log/slices';
import { formatInteger } from '../../../../log/text/quantities';
import { commandOf } from '../../../record/commands';
import { logOf, rowOf, type Place } from '../../../record/recordLog';
import { copyDelay } from '../../../record/tables/copies';
import type { Hsm } from '../../../record/tables/hsms';
import { isOn, lastMark } from '../../../record/tables/presence';
import { describeActions, formatSenders, sendersOf } from '../../activity/actionWords';
import type { Activity } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import type { RecordFacts } from '../../activity/recordFacts';
import { ActionRow } from '../../activity/tables/actionTable';
import type { Involved } from '../../activity/tables/factRow';
import { describeClause, type Wording } from '../../activity/wording';
import { formatLength, formatNames, formatTimes } from '../../phrases';
import {
  byTime,
  day,
  distinct,
  eachInSteps,
  endOf,
  isMost,
  lengthOf,
  runsOf,
  startOf,
} from '../../series';
import type { Detection, Detector, Search } from '../detector';
import { isStillGoing } from '../events/refusals';
import { silencesOf } from '../events/silentHsms';

/** An act that some HSMs certainly lack. */
class PartialRow extends ActionRow {
  missing: readonly string[] = [];
  /** Whether one of them refused it. */
  isRefused = false;

  constructor(
    facts: RecordFacts,
    readonly activity: Activity,
    readonly index: number,
  ) {
    super(facts, activity.places.at(index), activity.timeAt(index));
  }

  override get involved(): Involved {
    return { ...super.involved, hsms: [...this.missing, this.hsm] };
  }
}

export const differing: Detector<PartialRow> = {
  rules: ['hsms-differ'],
  needs: ['whole log', 'named HSMs', 'two HSMs'],
  isCircumstantial: true,
  *find(context) {
    const { activities, logins } = context.history;
    const sentToAll = activities.filter(({ verb, object }) =>
      object.endsWith('keys') ? verb === 'delete' && object === 'persistent keys' : true,
    );
    const partial = yield* partialRows([...sentToAll, ...logins.values()], context);
    const unanswered: PartialRow[] = [];
    for (const [activity, rows] of groupedBy(partial, (row) => row.activity)) {
      // If most of these acts miss an HSM, the client is probably set up that way.
      const isUsual = isMost(rows.length, activity.count);
      if (activity.verb === 'login') {
        yield* refusedBySome(
          rows.filter(({ isRefused }) => isRefused),
          context,
        );
        if (!isUsual) for (const row of rows) if (!row.isRefused) unanswered.push(row);
      } else if (activity.verb !== 'delete' || !isUsual) {
        for (const own of context.occasionsOf(rows))
          yield { ...factsOf(own, 'commands'), repeatKey: activity };
      }
    }
    // An HSM that logs nothing at all is a finding of its own.
    const silences = groupedBy(yield* context.shared(silencesOf), ({ hsm }) => hsm);
    const isSilent = (hsm: string, time: number): boolean =>
      silences.get(hsm)?.some(({ rows }) => startOf(rows) <= time && time <= endOf(rows)) === true;
    const others = unanswered.filter(
      ({ missing, time }) => !missing.every((hsm) => isSilent(hsm, time)),
    );
    for (const [hsms, rows] of groupedBy(others.sort(byTime), ({ missing }) => missing.join())) {
      for (const own of runsOf(rows, day)) {
        if (own.length >= context.thresholds.differingLogins)
          yield { ...factsOf(own, 'logins'), repeatKey: hsms, joins: 'hsm' };
      }
    }
  },
};

function describeDifference(rows: readonly PartialRow[]): Wording {
  const hsms = formatNames(distinct(rows.flatMap(({ missing }) => missing)));
  if (rows[0]?.activity.verb !== 'login') {
    const { did = '' } = describeActions(rows);
    return describeClause(sendersOf(rows), l10n.t('{0}, but not on {1}', did, hsms));
  }
  const wording = rows[0].isRefused
    ? describeClause(
        sendersOf(rows),
        l10n.t('was refused {0} by {1} and let in by another HSM', formatTimes(rows.length), hsms),
      )
    : describeClause(
        l10n.t('{0} logins of {1}', formatInteger(rows.length), formatSenders(rows)),
        l10n.t('have no matching event on {0}', hsms),
      );
  const length = formatLength(lengthOf(rows));
  const didAfterChange = l10n.t('was refused {0} by {1}', formatTimes(rows.length), hsms);
  return {
    ...wording,
    ...(rows.length > 1 && { sentence: l10n.t('{0}, within {1}.', wording.headline, length) }),
    ...(rows[0].isRefused && { didAfterChange }),
  };
}

function factsOf(rows: readonly PartialRow[], unit: 'commands' | 'logins'): Detection<PartialRow> {
  return {
    rule: 'hsms-differ',
    question: 'differing',
    rows,
    measure: { unit, measured: rows.length, usual: 0 },
    describe: describeDifference,
  };
}

/** One finding for as long as a user's logins are refused by some HSM, however seldom it logs in. */
function* refusedBySome(
  rows: readonly PartialRow[],
  context: AuditContext,
): Search<Detection<PartialRow>> {
  const runs: PartialRow[][] = [];
  for (const run of runsOf(rows, context.thresholds.occasionPause)) {
    const before = runs.at(-1);
    if (before !== undefined && before.at(-1)?.index === (run[0]?.index ?? 0) - 1)
      before.push(...run);
    else runs.push(run);
  }
  for (const own of runs) {
    const { activity, index = 0 } = own.at(-1) ?? {};
    const isOngoing = isStillGoing(own, index + 1 !== activity?.count, context);
    const [user, time] = [activity?.user ?? '', startOf(own)];
    const { passwords = [], made } = context.facts.userAt(user, time) ?? {};
    const change = passwords.findLast((one) => one.time < time) ?? made;
    // The last change to the user is to blame only if no login has worked on all HSMs since.
    const isFirst = change !== undefined && activity?.indexAt(change.time) === own[0]?.index;
    const causedBy = isFirst ? change.event : undefined;
    const why = (): string => l10n.t('The HSMs disagree on this user or its password.');
    yield { ...factsOf(own, 'logins'), isOngoing, causedBy, repeatKey: activity, why };
  }
}

/** The acts that an HSM lacks although its log is complete for that time. */
function* partialRows(
  activities: readonly Activity[],
  context: AuditContext,
): Steps<readonly PartialRow[]> {
  const { facts } = context;
  const { record } = facts;
  const copies = record.logs.map(({ table }) => new Uint8Array(table.length));
  record.visitCopies((_, original) => {
    const counts = copies[logOf(original)];
    if (counts !== undefined) counts[rowOf(original)] = (counts[rowOf(original)] ?? 0) + 1;
  });
  yield;
  const suspects = new Map<Place, { readonly row: PartialRow; readonly on: string[] }>();
  for (const activity of activities) {
    yield* eachInSteps(activity.count, (at) => {
      const [place, time] = [activity.places.at(at), activity.timeAt(at)];
      let serving = 0;
      for (const hsm of record.hsms) if (isServing(hsm, time, context)) serving++;
      if ((copies[logOf(place)]?.[rowOf(place)] ?? 0) + 1 >= serving) return;
      const row = new PartialRow(facts, activity, at);
      // Only the command for persistent keys is sent to every HSM.
      if (activity.verb !== 'delete' || commandOf(row) === 'tombstone-key')
        suspects.set(place, { row, on: [row.hsm] });
    });
  }
  if (suspects.size === 0) return [];
  record.visitCopies((copy, original) => suspects.get(original)?.on.push(facts.hsmOf(copy)));
  const rows: PartialRow[] = [];
  for (const { row, on } of suspects.values()) {
    const { time, activity } = row;
    const refusers = activity.verb === 'login' ? refusersAround(row, facts) : [];
    const isRefusing = ({ name }: Hsm): boolean => refusers.includes(name);
    // A refusal shows that the HSM was working, even if it is the last event of its log.
    const missing = record.hsms.filter(
      (hsm) =>
        !on.includes(hsm.name) &&
        !isAlreadyDone(row, hsm, facts) &&
        isServing(hsm, time, context) &&
        (facts.wroteAfter(hsm, time) || isRefusing(hsm)) &&
        facts.gapsBetween(time - copyDelay, time + copyDelay, hsm.name).length === 0,
    );
    const refusing = missing.filter(isRefusing);
    row.isRefused = refusing.length > 0;
    row.missing = (row.isRefused ? refusing : missing).map(({ name }) => name);
    // Running clients log in to an HSM that has just joined or restarted, and to no other.
    const isJoining =
      activity.verb === 'login' &&
      record.hsms.some((hsm) => on.includes(hsm.name) && !isServing(hsm, time, context));
    if (missing.length > 0 && (row.isRefused || !isJoining) && rows.push(row) % 256 === 0) yield;
  }
  return rows;
}

/** The HSMs that refused the user of a login at about its time. */
function refusersAround({ user = '', time }: PartialRow, facts: RecordFacts): readonly string[] {
  const all = facts.refusedLogins.byUser.get(user) ?? [];
  const indexAt = (limit: number): number =>
    partitionPoint(all.length, (at) => (all[at]?.time ?? 0) < limit);
  const near = all.slice(indexAt(time - copyDelay), indexAt(time + copyDelay + 1));
  return near.flatMap(({ place }) => facts.refusersOf(place));
}

/** Whether an HSM had no need of a command, as when a user is created again for the HSM that lacks it. */
function isAlreadyDone(
  { activity, user = '', time }: PartialRow,
  hsm: Hsm,
  facts: RecordFacts,
): boolean {
  const { verb } = activity;
  const life = facts.userAt(user, time);
  if (life === undefined) return false;
  if (verb === 'createUser') return isOn(life, hsm, time + copyDelay);
  return verb === 'deleteUser' && lastMark(life.marks, hsm, time + copyDelay)?.isThere === false;
}

/** Whether clients have had time to find an HSM, and it was not about to end or restart. */
function isServing(
  { first, ended = Infinity, turns }: Hsm,
  time: number,
  { facts, thresholds }: AuditContext,
): boolean {
  const { graceTime } = thresholds;
  if (time >= ended - graceTime || time < first + (first - facts.first > graceTime ? graceTime : 0))
    return false;
  return !turns.some(
    ({ what, before, time: at }) =>
      what !== 'setback' && time >= (before?.time ?? at) - copyDelay && time < at + graceTime,
  );
}
