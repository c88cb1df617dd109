/** Compares a verdict with a baseline. */
import * as l10n from '@vscode/l10n';
import { listNews } from '../../cluster/findings/incidents/news';
import {
  judgeNovelty,
  type Novelty,
  type BaselineEntry,
} from '../../cluster/findings/incidents/baselineEntries';
import {
  describeAddedCalls,
  type EarlierIncident,
} from '../../cluster/findings/incidents/outgrownIds';
import {
  comparesHsms,
  findUndecidedUsers,
  hasHoleSince,
  mayHideCopies,
} from '../../cluster/findings/detect/hiddenDifferences';
import { formatNames } from '../../cluster/phrases';
import { distinct } from '../../cluster/series';
import { withoutReported, type Verdict } from '../../cluster/findings/verdict';
import { identityOfUser } from '../../cluster/findings/wording/describedFinding';
import { noteFormerIncidents } from '../../cluster/findings/wording/formerIncidents';
import { formatNews } from '../../cluster/findings/wording/incidentFooter';
import { fingerprinter } from '../sarif/sarifLog';
import { countJudgedEvents } from './judgedEvents';
import type { AuditScope, StoredBaseline, WrittenResult } from './sarifBaseline';
import { createEntryFinder, type FindingReport, isSameCluster, listReports } from './baselineMatch';
import type { Baseline } from './baselineUpgrade';

/** An open finding, and how it compares with the baseline. */
export interface Alert extends FindingReport {
  /** Undefined without a baseline. */
  readonly novelty: Novelty | undefined;
  /** Phrases that describe how the finding has grown since the baseline. */
  readonly news: readonly string[];
}

export function describeAuditScope(verdict: Verdict, clusters: readonly string[]): AuditScope {
  const { record, endUsecs } = verdict.facts;
  const judged = verdict.isNarrowed === true ? undefined : countJudgedEvents(verdict);
  return { clusters, hsms: record.hsms.map(({ name }) => name), endUsecs, judged };
}

/** Says why a baseline cannot be used, if it records another cluster. */
export function baselineRefusal(
  { isScopeInferred, clusters: others }: StoredBaseline,
  clusters: readonly string[],
): string | undefined {
  const isUnknown = isScopeInferred || others.length === 0 || clusters.length === 0;
  if (isUnknown || clusters.some((id) => others.includes(id))) return undefined;
  return l10n.t(
    'it is the baseline of another cluster, {0}, and the logs are those of {1}. Use a baseline of the same cluster.',
    formatNames(others),
    formatNames(clusters),
  );
}

/** The open findings of a verdict, in rank order. */
export function buildAlerts(
  verdict: Verdict,
  baseline: Baseline | undefined,
  clusters: readonly string[] = [],
): readonly Alert[] {
  const reports = listReports(verdict);
  if (baseline === undefined || !isSameCluster(baseline, verdict, clusters)) {
    const novelty = baseline === undefined ? undefined : 'new';
    return reports.map((report) => ({ ...report, novelty, news: [] }));
  }
  const findEntry = createEntryFinder(baseline, verdict, reports);
  const earlier = listIncidents(baseline);
  return reports.map((report): Alert => {
    const before = baseline.converted.get(report.fingerprint) ?? findEntry(report);
    if (before === undefined)
      return { ...report, novelty: 'new', news: describeAddedCalls(report.finding.plain, earlier) };
    if (before === 'covered') return { ...report, novelty: 'unchanged', news: [] };
    return compareWithEntry(report, before, baseline, verdict);
  });
}

function listIncidents({ results }: Baseline): readonly EarlierIncident[] {
  return [...results.values()].flatMap(({ incident, lastUsecs }) =>
    incident === undefined ? [] : { id: incident, timeUsecs: lastUsecs },
  );
}

function compareWithEntry(
  report: FindingReport,
  before: BaselineEntry,
  { endUsecs }: Baseline,
  { context }: Verdict,
): Alert {
  const { finding, reported } = report;
  const seen = {
    throughUsecs: endUsecs + 1,
    lastUsecs: before.lastUsecs,
    covers: before.covers,
    isBaseline: true,
  };
  const news = listNews(seen, [finding.plain], context);
  const novelty = news.length > 0 ? 'updated' : judgeNovelty(finding.plain, reported, before);
  const { refusals } = before.covers ?? {};
  if (novelty === 'updated' || refusals === undefined) return { ...report, novelty, news };
  // Keep the count of refusals from the last alert, or slow growth would never raise another.
  const covers = { ...reported.covers, refusals };
  return { ...report, reported: { ...reported, covers }, novelty, news };
}

/** The results of a baseline that were not found again, because their rules were not tested or a hole in the log hides them. */
export function untestedResults(
  verdict: Verdict,
  baseline: Baseline | undefined,
  clusters: readonly string[],
): readonly WrittenResult[] {
  if (baseline?.written === undefined || !isSameCluster(baseline, verdict, clusters)) return [];
  const { findings, notTested, rulesWithoutInput, rules } = verdict;
  const undecided = notTested.flatMap(({ rule, isPartial }) => (isPartial ? [] : rule));
  const untested = new Set([...undecided, ...rulesWithoutInput].map(({ id }) => id));
  const hidden = new Set(findHiddenResults(verdict, baseline.written));
  const fingerprintOf = fingerprinter();
  const found = new Set(
    findings.flatMap(({ identity, rule, incident }) => [
      fingerprintOf(identity),
      `${rule.id} ${incident ?? ''}`,
    ]),
  );
  const reviewed = new Set<unknown>(rules.reviews?.map(({ incident }) => incident));
  return baseline.written.filter((result) => {
    const { ruleId, properties } = result;
    const { incident, fault } = properties;
    // Only an answer from CloudTrail shows whether a log group may be a copy.
    const isUntested = untested.has(fault === 'copied-group' ? 'log-deleted' : ruleId);
    const isKept = isUntested ? !found.has(`${ruleId} ${String(incident)}`) : hidden.has(result);
    return isKept && !found.has(storedFingerprintOf(result)) && !reviewed.has(incident);
  });
}

/** The results about a difference between HSMs that a hole in the log could hide. */
function findHiddenResults(
  { facts, rules }: Verdict,
  results: readonly WrittenResult[],
): readonly WrittenResult[] {
  if (!hasHoleSince(facts, -Infinity)) return [];
  const undecided = new Set(findUndecidedUsers(facts).map(({ name }) => name));
  const decided = facts.record.users.filter(({ name }) => !undecided.has(name));
  return rules.rules.filter(comparesHsms).flatMap(({ id, table }) => {
    const own = results.filter(({ ruleId }) => ruleId === id);
    if (table !== 'users')
      return own.filter(({ properties }) => {
        const time = Number(properties.lastUsecs);
        return facts.isInPeriod(time) && mayHideCopies(facts, time);
      });
    // A user whom the log does not show at all may have been created in the hole.
    const settled = new Set(decided.map(({ name }) => fingerprinter()(identityOfUser(id, name))));
    return own.filter((result) => !settled.has(storedFingerprintOf(result)));
  });
}

function storedFingerprintOf({ partialFingerprints }: WrittenResult): string {
  return partialFingerprints?.primaryLocationLineHash ?? '';
}

/** The most findings whose growth is described in a note. */
const maxNews = 5;

/** Returns notes on the comparison with a baseline, such as which findings have grown. */
export function baselineNotes(
  verdict: Verdict,
  baseline: Baseline | undefined,
  alerts: readonly Alert[],
  clusters: readonly string[],
): readonly string[] {
  if (baseline === undefined || baseline.results.size === 0) return [];
  if (!isSameCluster(baseline, verdict, clusters))
    return [l10n.t('Nothing shows that the baseline is of the same cluster, so it hides nothing.')];
  const grown = alerts.filter(({ news }) => news.length > 0).slice(0, maxNews);
  return [
    ...grown.map(({ finding: { incident, headline }, news }) =>
      l10n.t('New since the baseline, in {0}: {1}', incident ?? `“${headline}”`, formatNews(news)),
    ),
    ...noteFormerIncidents(verdict, listIncidents(baseline)),
  ];
}

/** Removes the findings that are unchanged since the baseline. */
export function subtractBaseline(
  verdict: Verdict,
  baseline: Baseline | undefined,
  clusters: readonly string[],
): Verdict {
  if (baseline === undefined) return verdict;
  const alerts = buildAlerts(verdict, baseline, clusters);
  const notes = distinct([...verdict.notes, ...baselineNotes(verdict, baseline, alerts, clusters)]);
  const known = alerts.filter(({ novelty }) => novelty === 'unchanged');
  return withoutReported({ ...verdict, notes }, new Set(known.map(({ finding }) => finding)));
}

/** The properties of a SARIF result from which `parseBaseline` restores `reported`. */
export function reportedProperties({ finding, reported }: Alert): object {
  const { level, incident, lastUsecs, throughUsecs, covers } = reported;
  const { isOngoing: ongoing, plain } = finding;
  return {
    level,
    incident,
    ongoing,
    lastUsecs,
    throughUsecs,
    covers,
    fault: plain.fault,
  };
}
