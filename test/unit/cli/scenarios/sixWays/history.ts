/** Months of a cluster's life, in which each HSM logs one login a day. */
import { dayMs, hourMs, type MsRange } from '../../../../../src/log/time/units';
import type { SeedEvent } from '../../../../endpoint/store';
import { scriptedTexts } from '../../../../fixtures/cluster/scriptedLog';
import {
  type Action,
  type Call,
  cloneCluster,
  copyBackup,
  createHsm,
  deleteBackup,
  deleteHsm,
  deleteStream,
  describeClusters,
  setPolicy,
  setRetention,
  shareBackup,
} from './calls';
import type { Choices, Timing } from './choices';

export interface History {
  /** All that each HSM logs until the audit. */
  readonly streams: ReadonlyMap<string, readonly SeedEvent[]>;
  /** Oldest first. */
  readonly calls: readonly Call[];
  /** When the job with `--cache` runs, oldest first. */
  readonly nightsMs: readonly number[];
  readonly month: MsRange;
  readonly auditMs: number;
}

/** The log group is created on day 0. */
export const createdMs = Date.UTC(2026, 0, 1);
const firstHsm = 'hsm-aaaaaaaaaaa';
const secondHsm = 'hsm-bbbbbbbbbbb';
const newHsm = 'hsm-ccccccccccc';
const nightHour = 3;

/** The days of a history, counted from the creation of the log group. */
interface Calendar {
  readonly monthStart: number;
  readonly monthEnd: number;
  readonly audit: number;
  readonly chore: number;
  readonly misdeed: number;
  /** When the second HSM is deleted. Its successor is added the day before. */
  readonly replacement: number | undefined;
}

export function composeHistory(choices: Choices): History {
  const days = planDays(choices);
  const calls = [
    ...listBackupCalls(choices, days),
    ...listChores(choices, days),
    ...listMisdeeds(choices, days),
  ];
  return {
    streams: logLogins(days),
    calls: calls.sort((one, other) => one.timeMs - other.timeMs),
    nightsMs: planNights(choices, days).map((day) => timeOf(day, nightHour)),
    month: { from: timeOf(days.monthStart), to: timeOf(days.monthEnd) },
    auditMs: timeOf(days.audit, 10),
  };
}

function timeOf(day: number, hour = 0): number {
  return createdMs + day * dayMs + hour * hourMs;
}

function callAt(day: number, hour: number, purpose: Call['purpose'], action: Action): Call {
  return { ...action, timeMs: timeOf(day, hour), purpose };
}

function planDays(choices: Choices): Calendar {
  const { month, delayDays, position } = choices;
  const startOf = (index: number): number => (Date.UTC(2026, index) - createdMs) / dayMs;
  const monthStart = startOf(month);
  const monthEnd = startOf(month + 1);
  const dayOf = (timing: Timing): number =>
    timing === 'in the month'
      ? monthStart + 8 + Math.round(position * 15)
      : monthEnd + Math.round(position * (delayDays - 8));
  return {
    monthStart,
    monthEnd,
    audit: monthEnd + delayDays,
    chore: dayOf(choices.choreTiming),
    // A chore has taken effect by then.
    misdeed: dayOf(choices.misdeedTiming) + 3,
    replacement: choices.replacesHsm ? monthStart + 4 : undefined,
  };
}

function planNights(choices: Choices, days: Calendar): readonly number[] {
  const last = choices.runsAfterMonth ? days.audit - 2 : days.monthEnd - 2;
  const nights = [2, 1, 0].map((back) => last - back * choices.nightsApartDays);
  if (hasBriefCut(choices)) nights.push(days.misdeed - 1);
  return [...new Set(nights)].filter((day) => day > 0).sort((one, other) => one - other);
}

function listDays(first: number, end: number, apart: number | undefined): readonly number[] {
  if (apart === undefined) return [];
  return Array.from({ length: Math.ceil((end - first) / apart) }, (_, at) => first + at * apart);
}

function logLogins({ audit, replacement }: Calendar): History['streams'] {
  const noonOf = (day: number): number => (timeOf(day, 12) - createdMs) / 1000;
  const listLogins = (hsm: string, first: number, end: number): readonly string[] =>
    listDays(first, end, 1).map((day) => `${noonOf(day)} ${hsm} ${day + 1}.1 LOGIN bob`);
  const script = [...listLogins('a', 0, audit), ...listLogins('b', 0, replacement ?? audit)];
  if (replacement !== undefined)
    script.push(
      `${noonOf(replacement)} b 0.0 END_MARKER_OPCODE`,
      ...listLogins('c', replacement - 1, audit),
    );
  const toEvent = (text: string): SeedEvent => ({
    timestamp: Number(/usecs:(\d+)/.exec(text)![1]) / 1000,
    message: `${text}\n`,
  });
  const texts = scriptedTexts(script, createdMs * 1000);
  return new Map(Array.from(texts, ([hsm, text]) => [hsm, text.trim().split('\n\n').map(toEvent)]));
}

/** An id as AWS writes them, without the digits 0, 1, 8 and 9. */
function backupOf(day: number): string {
  const letters = String(day).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)));
  return `backup-${letters.padStart(11, 'z')}`;
}

function listBackupCalls(choices: Choices, days: Calendar): readonly Call[] {
  const { copiesApartDays, drillsApartDays = Infinity } = choices;
  const drills = [2, 1].map((back) => days.monthStart + 6 - back * drillsApartDays);
  if (drillsApartDays < Infinity) drills.push(days.monthStart + 6);
  return [
    // A trail's file covers only the days on which it has a call.
    ...listDays(-5, days.audit, 1).map((day) => callAt(day, 1, 'job', describeClusters)),
    ...listDays(3, days.audit, copiesApartDays).map((day) =>
      callAt(day, 5, 'job', copyBackup(backupOf(day))),
    ),
    ...drills
      .filter((day) => day > 0)
      .flatMap((day) => [
        callAt(day, 14, 'drill', cloneCluster(backupOf(day))),
        callAt(day, 16, 'drill', deleteBackup(backupOf(day))),
      ]),
  ];
}

/** Sets the retention where this account keeps it. */
function retain({ retainedBy }: Choices, days: number): Action {
  return retainedBy === 'policy' ? setPolicy('hsm-logs', days) : setRetention(days);
}

function listChores(choices: Choices, days: Calendar): readonly Call[] {
  const { retentionDays, retainedBy, chore } = choices;
  const calls: Call[] = [];
  const add = (day: number, action: Action) => calls.push(callAt(day, 9, 'chore', action));
  if (retainedBy === 'policy') add(-3, retain(choices, retentionDays));
  else if (retentionDays < Infinity) add(0, retain(choices, retentionDays));
  if (days.replacement !== undefined) {
    add(days.replacement - 1, createHsm(newHsm));
    add(days.replacement, deleteHsm(secondHsm));
  }
  if (chore === 'raise' && retentionDays < Infinity) add(days.chore, retain(choices, 731));
  if (retainedBy !== 'policy') return calls;
  if (chore === 'shorter policy') add(days.chore, setPolicy('baseline', 30));
  if (chore === 'overridden retention') add(days.chore, setRetention(7));
  return calls;
}

/** A policy cannot be brief: it takes a day to take effect. */
function hasBriefCut({ misdeed, retainedBy }: Choices): boolean {
  return misdeed === 'stream deleted after a brief cut' && retainedBy === 'log group';
}

function listMisdeeds(choices: Choices, days: Calendar): readonly Call[] {
  const { misdeed, retainedBy, chore } = choices;
  const isRaised = chore === 'raise' && days.chore < days.misdeed;
  const usualDays = Math.max(choices.retentionDays, isRaised ? 731 : 0);
  const commit = (action: Action): Call => callAt(days.misdeed, 20, 'misdeed', action);
  switch (misdeed) {
    case undefined:
      return [];
    case 'backup shared':
      return [commit(shareBackup(backupOf(days.misdeed)))];
    case 'stream deleted':
    case 'stream deleted after a brief cut': {
      const deletion = commit(deleteStream(choices.replacesHsm ? secondHsm : firstHsm));
      if (!hasBriefCut(choices)) return [deletion];
      // The night's job sees the short retention, but CloudWatch deletes nothing by it.
      return [
        callAt(days.misdeed - 1, nightHour - 1, 'cover', setRetention(1)),
        callAt(days.misdeed - 1, nightHour + 1, 'cover', setRetention(usualDays)),
        deletion,
      ];
    }
    case 'cut':
    case 'cut by policy':
      if (misdeed === 'cut' && retainedBy === 'log group') return [commit(setRetention(14))];
      // A policy keeps events for at least 30 days.
      return usualDays > 30 ? [commit(setPolicy('hsm-logs', 30))] : [];
  }
}
