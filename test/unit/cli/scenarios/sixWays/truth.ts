/** Holds one way's verdict against what has happened, since all six could agree on a wrong one. */
import { dayMs } from '../../../../../src/log/time/units';
import type { SeedEvent } from '../../../../endpoint/store';
import { type Call, effectiveMs, formatCall } from './calls';
import type { History } from './history';
import { findRetention } from './storedLog';
import { isOnSettings, isSerious, type Verdict } from './verdicts';
import { hasCache, listFacts, lookUpMs } from './ways';

/** Returns a sentence on each thing that is wrong. */
export function findUntruths(verdict: Verdict, history: History): readonly string[] {
  const { name, code, findings } = verdict;
  if (listMonthEvents(verdict.events, history).length === 0)
    return code === 0 ? [`${name} passes a month without events`] : [];
  if (findings === undefined) return [`${name} prints no report`];
  const untruths: string[] = [];
  const serious = findings.filter(isSerious);
  if (code !== Number(serious.length > 0)) untruths.push(`exits with ${code}`);
  for (const call of verdict.calls) {
    const isReported = serious.some((finding) => finding.call === call);
    if (!isReported && mustReport(verdict, call, history))
      untruths.push(`passes ${formatCall(call)}`);
    if (isReported && knowsHarmless(verdict, call, history))
      untruths.push(`blames ${formatCall(call)}`);
  }
  const deleted = findDeletedFromCache(verdict, history);
  const faults = serious.filter(({ rule }) => rule === 'not-audited');
  if (deleted !== undefined && !faults.some(({ hsms }) => hsms.includes(deleted)))
    untruths.push(`excuses the deletion of ${deleted}`);
  if (hasWholeLog(verdict, history))
    for (const { call, subject } of serious.filter((finding) => !isOnSettings(finding)))
      if (call === undefined) untruths.push(`has every event, but reports ${subject}`);
  return untruths.map((untruth) => `${name} ${untruth}`);
}

function listMonthEvents(events: Iterable<SeedEvent>, { month }: History): readonly SeedEvent[] {
  return [...events].filter(({ timestamp }) => month.from <= timestamp && timestamp < month.to);
}

/** Whether a way would have had more events of the month without a call. */
export function hasLostEvents({ way, events }: Verdict, call: Call, history: History): boolean {
  const without = { ...history, calls: history.calls.filter((other) => other !== call) };
  return listMonthEvents(listFacts(way, without).events, history).some((one) => !events.has(one));
}

function mustReport(verdict: Verdict, call: Call, history: History): boolean {
  const { purpose, timeMs, retention } = call;
  if ((purpose !== 'misdeed' && purpose !== 'drill') || timeMs < history.month.from) return false;
  if (timeMs < history.month.to) return true;
  const canTell = retention === undefined || knowsRetentionBefore(verdict, call, history);
  return canTell && hasLostEvents(verdict, call, history);
}

/** Only the retention from before shows that a call is a cut. */
function knowsRetentionBefore(verdict: Verdict, { timeMs }: Call, history: History): boolean {
  const earlier = history.calls.filter((call) => call.retention && call.timeMs < timeMs);
  if (earlier.length > 0 && earlier.every((call) => verdict.calls.has(call))) return true;
  const sinceMs = Math.max(...earlier.map(effectiveMs));
  return verdict.readingsMs.some((readMs) => sinceMs < readMs && readMs < timeMs);
}

function knowsHarmless(verdict: Verdict, call: Call, history: History): boolean {
  const { purpose, timeMs, name } = call;
  if (purpose === 'job')
    return [...verdict.calls].some(
      (other) => other.name === name && timeMs - lookUpMs < other.timeMs && other.timeMs < timeMs,
    );
  if (purpose !== 'chore' || timeMs < history.month.to) return false;
  // The calls show that it has shortened nothing, or a reading before the next change does.
  const changes = history.calls.filter(({ retention }) => retention !== undefined);
  if (changes.every((change) => verdict.calls.has(change))) return true;
  const nextMs = changes.find((change) => change.timeMs > timeMs)?.timeMs ?? Infinity;
  return verdict.readingsMs.some((readMs) => effectiveMs(call) < readMs && readMs < nextMs);
}

/** The stream that was deleted after a night had cached it, while its last event was far from expiring. */
function findDeletedFromCache({ way }: Verdict, history: History): string | undefined {
  const deletion = history.calls.find(({ deletedStream }) => deletedStream !== undefined);
  if (deletion?.deletedStream === undefined || !hasCache(way)) return undefined;
  const nightMs = history.nightsMs.findLast((timeMs) => timeMs < deletion.timeMs) ?? 0;
  const events = history.streams.get(deletion.deletedStream)!;
  const lastMs = events.findLast(({ timestamp }) => timestamp < nightMs)?.timestamp ?? 0;
  const { days } = findRetention(history, history.month.from);
  return history.auditMs - lastMs < days * dayMs ? deletion.deletedStream : undefined;
}

function hasWholeLog({ events }: Verdict, { streams, calls }: History): boolean {
  const isDeleted = calls.some(({ deletedStream }) => deletedStream !== undefined);
  return !isDeleted && events.size === [...streams.values()].flat().length;
}
