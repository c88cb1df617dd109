/** Finds what a baseline says about each open finding of a verdict. */
import { isOpen } from '../../cluster/findings/detect/finding';
import { countCovered, uncutRowsOf } from '../../cluster/findings/incidents/coverage';
import {
  findExpiredEntry,
  type BaselineEntry,
} from '../../cluster/findings/incidents/baselineEntries';
import { distinct } from '../../cluster/series';
import type { Verdict } from '../../cluster/findings/verdict';
import {
  type DescribedFinding,
  identityOfAlias,
} from '../../cluster/findings/wording/describedFinding';
import { groupBy } from '../../log/collections/maps';
import { fingerprinter } from '../sarif/sarifLog';
import { createJudgedTest } from './judgedEvents';
import type { EarlierAudit } from './sarifBaseline';

/** An open finding, with the data that identifies it in a later run. */
export interface FindingReport {
  readonly finding: DescribedFinding;
  readonly fingerprint: string;
  /** What this run reports, and so what the next baseline will hold. */
  readonly reported: BaselineEntry;
}

type EntryFinder = (report: FindingReport) => BaselineEntry | undefined;

/** The open findings of a verdict, in rank order. */
export function listReports({ findings, incidents, context }: Verdict): readonly FindingReport[] {
  const byId = new Map(incidents.map((incident) => [incident.id, incident]));
  const fingerprintOf = fingerprinter();
  return findings.filter(isOpen).map((finding) => {
    const { rule, level, lastUsecs, isState, incident, plain, identity } = finding;
    const throughUsecs = isState ? undefined : byId.get(incident ?? '')?.extent.latest;
    const covers = countCovered([plain], context);
    const reported = { rule: rule.id, level, lastUsecs, throughUsecs, incident, covers };
    return { finding, fingerprint: fingerprintOf(identity), reported };
  });
}

/**
 * Whether a baseline is evidently about these logs: by the cluster, an HSM, or the microsecond of an
 * event. A finding without a time, such as a locked user, has the same fingerprint in every cluster.
 */
export function isSameCluster(
  baseline: EarlierAudit,
  verdict: Verdict,
  clusters: readonly string[],
): boolean {
  const { hsms, formerNames } = verdict.facts.record;
  const names = hsms.flatMap(({ name }) => [name, ...formerNames.of(name)]);
  return (
    clusters.some((id) => baseline.clusters.includes(id)) ||
    names.some((name) => baseline.hsms.includes(name)) ||
    verdict.findings.some(
      ({ isState, identity }) => !isState && baseline.results.has(fingerprinter()(identity)),
    )
  );
}

/** Returns a function that finds the entry to compare a finding with; undefined if the finding is new. */
export function createEntryFinder(
  baseline: EarlierAudit,
  verdict: Verdict,
  reports: readonly FindingReport[],
): EntryFinder {
  const findSame = createResultFinder(baseline, verdict, reports);
  const byRule = groupBy([...baseline.results.values()], ({ rule }) => rule);
  const wasJudged = createJudgedTest(verdict, baseline.judged, baseline.endUsecs);
  const byId = new Map(verdict.incidents.map((incident) => [incident.id, incident]));
  return (report) => {
    const { plain, incident, level, rule } = report.finding;
    const same = findSame(report);
    // A baseline has no results for an incident that a review closed at the time.
    const isJudged =
      wasJudged(plain) && (same !== undefined || !byId.get(incident ?? '')?.lapsedReview);
    if (!isJudged)
      return findExpiredEntry(plain, same, byRule.get(rule.id) ?? [], verdict.context) ?? same;
    const { reported } = report;
    const refusals = same?.level === level ? same.covers?.refusals : undefined;
    const covers = refusals === undefined ? undefined : { ...reported.covers, refusals };
    return { ...reported, covers };
  };
}

/** Returns a function that finds the baseline's result for the same finding, even if its fingerprint has changed. */
function createResultFinder(
  { results, endUsecs }: EarlierAudit,
  { facts }: Verdict,
  reports: readonly FindingReport[],
): EntryFinder {
  const claimed = new Set(reports.map(({ fingerprint }) => fingerprint));
  // Match a finding whose start has moved by its incident and its last event. A stopped routine's incident id changes
  // with its start, so match that by rule instead, provided that an event ended it before the log did.
  const endsOf = ({ incident, rule, lastUsecs }: BaselineEntry): readonly string[] =>
    (rule === 'routine-stopped' && lastUsecs < endUsecs ? [incident, rule] : [incident]).map(
      (one) => `${one} ${lastUsecs}`,
    );
  const unclaimed = new Map(
    [...results].flatMap(([print, one]) =>
      claimed.has(print) || one.incident === undefined ? [] : endsOf(one).map((end) => [end, one]),
    ),
  );
  return ({ finding: { otherIdentities, isState, rule, plain }, fingerprint, reported }) => {
    if (results.has(fingerprint)) return results.get(fingerprint);
    // Another rule may have reported the same commands, or the same rule their copies on another HSM.
    const ofCopies = facts.events
      .listCopyTimes(uncutRowsOf(plain)[0])
      .map((timeUsecs) => identityOfAlias({ rule: rule.id, timeUsecs }));
    const prints = [...otherIdentities, ...ofCopies].map((one) => fingerprinter()(one));
    const ends = isState || rule.method === undefined ? [] : endsOf(reported);
    return distinct([
      ...prints.map((one) => results.get(one)),
      ...ends.map((one) => unclaimed.get(one)),
    ])[0];
  };
}
