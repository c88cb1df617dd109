/**
 * Ways that know the same facts give the same incidents, levels and ids. A way that knows more is never milder, unless
 * a fact explains the incident.
 */
import type { History } from './history';
import { hasLostEvents } from './truth';
import { type Finding, isOnSettings, isSerious, rankOf, type Verdict } from './verdicts';
import { hasCache } from './ways';

/** Returns a sentence on each finding of one way that another contradicts. */
export function findDisagreements(
  verdict: Verdict,
  other: Verdict,
  history: History,
): readonly string[] {
  if (verdict.findings === undefined || other.findings === undefined) return [];
  return verdict.findings.flatMap((finding) => {
    const known = selectFacts(verdict, finding, history);
    const knownToOther = selectFacts(other, finding, history);
    if (!known.isSubsetOf(knownToOther)) return [];
    const twin = other.findings?.find(({ subject }) => subject === finding.subject);
    const isMilder = rankOf(twin) < rankOf(finding);
    const knowsMore = knownToOther.size > known.size;
    const disagrees = knowsMore
      ? isMilder && isSerious(finding) && !isExplained(finding, other, history)
      : isMilder || (isSerious(finding) && twin?.incident !== finding.incident);
    if (!disagrees) return [];
    const knowledge = knowsMore ? 'more' : 'the same';
    return `${finding.subject}: ${verdict.name} gives ${formatGrade(finding)}, but ${other.name} knows ${knowledge} and gives ${formatGrade(twin)}`;
  });
}

/** With a checkpoint, an audit has every incident and event that it has without one. No history edits an event. */
export function findTakenByCheckpoint(plain: Verdict, verified: Verdict): readonly string[] {
  const isKept = (finding: Finding): boolean =>
    verified.findings?.some(
      (twin) => twin.incident === finding.incident && rankOf(twin) >= rankOf(finding),
    ) === true;
  const incidents = (plain.findings ?? [])
    .filter((finding) => finding.incident !== null && !isKept(finding))
    .map((finding) => `${finding.subject}, ${formatGrade(finding)}`);
  const spans = plain.spans.filter((span) => !verified.spans.includes(span));
  return [...incidents, ...spans].map((taken) => `a checkpoint takes away ${taken}`);
}

function formatGrade(finding: Finding | undefined): string {
  return finding === undefined ? 'nothing' : `${finding.level} (${finding.incident})`;
}

/** The facts of a way that can bear on a finding. */
function selectFacts(verdict: Verdict, finding: Finding, { month }: History): ReadonlySet<unknown> {
  const { way, events, readingsMs } = verdict;
  const { call } = finding;
  const calls = [...verdict.calls];
  if (isOnSettings(finding))
    return new Set([way.includes('log group') ? 'settings' : way, hasCache(way)]);
  if (call !== undefined && call.service !== 'logs')
    return new Set(calls.filter(({ rule, timeMs }) => rule === call.rule && timeMs < month.to));
  if (call?.purpose === 'misdeed' && call.timeMs < month.to)
    return new Set(calls.filter((one) => one === call));
  const callsOnLog = calls.filter(
    ({ service, rule }) => service === 'logs' || rule === 'hsm-changed',
  );
  // Only a look-up shows that there was no other call.
  const lookUps = way.includes('trail') ? [] : ['look-ups'];
  return new Set([...events, ...readingsMs, ...callsOnLog, ...lookUps]);
}

/** Whether what a better informed way knows takes the ground from a finding. */
function isExplained({ call }: Finding, informed: Verdict, history: History): boolean {
  // It has the missing events, or knows from its nights where they went.
  if (call === undefined) return hasCache(informed.way);
  if (call.purpose === 'job' || call.purpose === 'chore') return true;
  return call.timeMs >= history.month.to && !hasLostEvents(informed, call, history);
}
