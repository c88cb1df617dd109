/** Finds commands that only some HSMs logged, and logins that only some accepted. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../../log/collections/maps';
import type { Steps } from '../../../../log/collections/slices';
import { commandOf } from '../../../record/commands';
import type { EventRef, TimedEvent } from '../../../record/recordLog';
import { HsmTenures } from '../../../record/hsmTenures';
import { copyDelayUsecs } from '../../../record/tables/copies';
import type { Hsm } from '../../../record/tables/hsms';
import { isOnHsm, lastMark } from '../../../record/tables/presence';
import { describeActions, nameSenders } from '../../activity/actionWording';
import type { Activity } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import { reconnectUsecs, type RecordFacts } from '../../activity/recordFacts';
import { ActionRow } from '../../activity/tables/actionTable';
import type { Involved } from '../../activity/tables/factRow';
import { describeClause, type Wording } from '../../activity/wording';
import { formatLength, formatTimes, formatHsmNames } from '../../../phrases';
import {
  distinct,
  eachInSteps,
  endUsecsOf,
  flatMapInSteps,
  isMajority,
  lengthOf,
  splitRuns,
  startUsecsOf,
} from '../../../series';
import type { Detection, Detector, DetectorRun } from '../detector';
import { explainLack } from '../needs';
import { findLastReadLoginUsecs, isStillGoing } from '../events/refusals';

/** A command that some HSMs certainly lack, or a login that they refused. */
class PartialRow extends ActionRow {
  missing: readonly string[] = [];

  constructor(
    facts: RecordFacts,
    readonly activity: Activity,
    readonly index: number,
  ) {
    super(facts, activity.refs.at(index), activity.usecsAt(index));
  }

  override get involved(): Involved {
    return { ...super.involved, hsms: [...this.missing, this.hsm] };
  }
}

export const differingHsms: Detector<PartialRow> = {
  rules: ['hsms-differ'],
  needs: ['whole log', 'named HSMs', 'two HSMs'],
  isCircumstantial: true,
  // oxlint-disable-next-line require-yield -- other detectors work in steps here
  *undecided({ facts }) {
    return explainLack(facts, 'no blind time');
  },
  *find(context) {
    const { activities, logins } = context.history;
    const sentToAll = activities.filter(({ verb, object }) =>
      object.endsWith('keys') ? verb === 'delete' && object === 'persistent keys' : true,
    );
    const refused = distinct(
      [...context.facts.refusedLogins.byUser.keys()].map((user) => logins.get(user)),
    );
    const partial = yield* findPartialRows([...sentToAll, ...refused], context);
    for (const [activity, rows] of groupBy(partial, (row) => row.activity)) {
      if (activity.verb === 'login') yield* findPartialLogins(rows, context);
      // If most deletions miss an HSM, the client is probably set up that way.
      else if (activity.verb !== 'delete' || !isMajority(rows.length, activity.count))
        for (const own of context.splitOccasions(rows))
          yield { ...reportDifference(own, 'commands', context), repeatKey: activity };
    }
  },
};

/** Whether the same HSMs refused the user at other times nearby, of which the log cannot tell if they differed. */
function hasFurtherRefusals(rows: readonly PartialRow[], context: AuditContext): boolean {
  const { facts, thresholds } = context;
  const hsms = new Set(rows.flatMap(({ missing }) => missing));
  const { all, from, to } = facts.refusedLogins.during(
    rows[0]?.activity.user,
    startUsecsOf(rows) - thresholds.occasionPause,
    endUsecsOf(rows) + thresholds.occasionPause,
  );
  const isOwn = ({ ref }: TimedEvent): boolean =>
    facts.refusingHsms(ref).some((one) => hsms.has(one));
  return all.slice(from, to).filter(isOwn).length > rows.length;
}

function describeDifference(rows: readonly PartialRow[], context: AuditContext): Wording {
  const hsms = formatHsmNames(distinct(rows.flatMap(({ missing }) => missing)));
  if (rows[0]?.activity.verb !== 'login') {
    const { action = '' } = describeActions(rows);
    return describeClause(nameSenders(rows), l10n.t('{0}, but not on {1}', action, hsms));
  }
  const refused = hasFurtherRefusals(rows, context)
    ? l10n.t('was refused at least {0} by {1}', formatTimes(rows.length), hsms)
    : l10n.t('was refused {0} by {1}', formatTimes(rows.length), hsms);
  const wording = describeClause(
    nameSenders(rows),
    l10n.t('{0} and let in by another HSM', refused),
  );
  const length = formatLength(lengthOf(rows));
  const advice = l10n.t(
    'Run “user list” in CloudHSM CLI and look for “inconsistent”. Find out whether the last change to this user was planned before you repeat it on all HSMs.',
  );
  return {
    ...wording,
    ...(rows.length > 1 && { sentence: l10n.t('{0}, over {1}.', wording.headline, length) }),
    actionAfterChange: refused,
    guidance: { advice, innocent: l10n.t('A change that was made while an HSM was joining.') },
  };
}

function reportDifference(
  rows: readonly PartialRow[],
  unit: 'commands' | 'logins',
  context: AuditContext,
): Detection<PartialRow> {
  return {
    rule: 'hsms-differ',
    question: 'differing',
    rows,
    measure: { unit, measured: rows.length, usual: 0 },
    describe: (own) => describeDifference(own, context),
  };
}

/** One finding for as long as a user's logins are refused by some HSM, however seldom it logs in. */
function* findPartialLogins(
  rows: readonly PartialRow[],
  context: AuditContext,
): DetectorRun<Detection<PartialRow>> {
  const runs: PartialRow[][] = [];
  for (const run of splitRuns(rows, context.thresholds.occasionPause)) {
    const before = runs.at(-1);
    if (before !== undefined && before.at(-1)?.index === (run[0]?.index ?? 0) - 1)
      before.push(...run);
    else runs.push(run);
  }
  for (const own of runs) {
    const activity = own.at(-1)?.activity;
    const user = activity?.user ?? '';
    const hasSucceeded = findLastReadLoginUsecs(user, context) > endUsecsOf(own);
    const isOngoing = isStillGoing(own, hasSucceeded, context, own === runs.at(-1));
    const time = startUsecsOf(own);
    const { passwords = [], created } = context.facts.userAt(user, time) ?? {};
    const change = passwords.findLast((one) => one.timeUsecs < time) ?? created;
    // The last change to the user is to blame only if no login has worked on all HSMs since.
    const isFirst = change !== undefined && activity?.indexAt(change.timeUsecs) === own[0]?.index;
    const causedBy = isFirst ? change.event : undefined;
    const why = (): string => l10n.t('The HSMs disagree on this user or its password.');
    yield {
      ...reportDifference(own, 'logins', context),
      isOngoing,
      causedBy,
      repeatKey: activity,
      why,
    };
  }
}

/** The acts that an HSM lacks although its log is complete for that time. */
function* findPartialRows(
  activities: readonly Activity[],
  context: AuditContext,
): Steps<readonly PartialRow[]> {
  const { facts } = context;
  const { record } = facts;
  const suspects = new Map<EventRef, { readonly row: PartialRow; readonly on: string[] }>();
  for (const activity of activities) {
    yield* eachInSteps(activity.count, (at) => {
      if (activity.verb === 'login') {
        const { from, to } = refusalsAround(activity, at, facts);
        if (from === to) return;
      }
      const row = new PartialRow(facts, activity, at);
      // Of the two commands that delete a key, only that for persistent keys is sent to every HSM.
      if (activity.verb !== 'delete' || commandOf(row) === 'tombstone-key')
        suspects.set(row.event, { row, on: [row.hsm] });
    });
  }
  if (suspects.size === 0) return [];
  record.visitCopies((copy, original) => suspects.get(original)?.on.push(facts.hsmOf(copy)));
  const tenures = new HsmTenures(record.hsms, ({ endedUsecs = Infinity }) => endedUsecs);
  return yield* flatMapInSteps([...suspects.values()], ({ row, on }) => {
    const missing = tenures
      .at(row.timeUsecs)
      .filter((hsm) => !on.includes(hsm.name) && hasMissed(hsm, row, context));
    row.missing = missing.map(({ name }) => name);
    return missing.length > 0 ? [row] : [];
  });
}

/** Whether an HSM that has no copy of an act should have one, and no gap could hide it. */
function hasMissed(hsm: Hsm, row: PartialRow, context: AuditContext): boolean {
  const { facts } = context;
  const { timeUsecs, activity } = row;
  if (!isServing(hsm, timeUsecs, context)) return false;
  if (!facts.isUnbroken(timeUsecs - copyDelayUsecs, timeUsecs + copyDelayUsecs, hsm)) return false;
  // A refusal shows that the HSM was working, even if it is the last event of its log.
  return activity.verb === 'login'
    ? hasRefused(hsm, row, facts)
    : facts.wroteAfter(hsm, timeUsecs) && !isAlreadyDone(row, hsm, facts);
}

/** The refusals of a login's user at about its time, as a range of all that user's refusals. */
function refusalsAround(logins: Activity, index: number, facts: RecordFacts) {
  const time = logins.usecsAt(index);
  return facts.refusedLogins.during(logins.user, time - copyDelayUsecs, time + copyDelayUsecs);
}

function hasRefused({ name }: Hsm, login: PartialRow, facts: RecordFacts): boolean {
  const { all, from, to } = refusalsAround(login.activity, login.index, facts);
  return all.slice(from, to).some(({ ref }) => facts.refusingHsms(ref).includes(name));
}

/** Whether an HSM had no need of a command, as when a user is created again for the HSM that lacks it. */
function isAlreadyDone(
  { activity, user = '', timeUsecs }: PartialRow,
  hsm: Hsm,
  facts: RecordFacts,
): boolean {
  const { verb } = activity;
  const entry = facts.userAt(user, timeUsecs);
  if (entry === undefined) return false;
  if (verb === 'createUser') return isOnHsm(entry, hsm, timeUsecs + copyDelayUsecs);
  return (
    verb === 'deleteUser' &&
    lastMark(entry.marks, hsm, timeUsecs + copyDelayUsecs)?.isThere === false
  );
}

/** Whether clients have had time to find an HSM, and it was not about to end or restart. */
function isServing(
  { firstUsecs, endedUsecs = Infinity, transitions }: Hsm,
  time: number,
  { facts }: AuditContext,
): boolean {
  const ready =
    firstUsecs - facts.firstUsecs > reconnectUsecs ? firstUsecs + reconnectUsecs : firstUsecs;
  if (time < ready || time >= endedUsecs - reconnectUsecs) return false;
  return !transitions.some(
    ({ what, before, timeUsecs: at }) =>
      what !== 'setback' &&
      time >= (before?.timeUsecs ?? at) - copyDelayUsecs &&
      time < at + reconnectUsecs,
  );
}
