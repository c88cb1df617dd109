/** Compares a verdict with a baseline. */
import * as l10n from '@vscode/l10n';
import { type Finding, isOpen } from '../../cluster/findings/detect/finding';
import { countCovered } from '../../cluster/findings/incidents/coverage';
import { listNews } from '../../cluster/findings/incidents/news';
import {
  findExpiredEntry,
  isCovered,
  judgeNovelty,
  type Novelty,
  type BaselineEntry,
} from '../../cluster/findings/incidents/baselineEntries';
import { formatNames } from '../../cluster/phrases';
import { distinct } from '../../cluster/series';
import { withoutReported, type Verdict } from '../../cluster/findings/verdict';
import { DescribedFinding } from '../../cluster/findings/wording/describedFinding';
import { noteFormerIncidents } from '../../cluster/findings/wording/formerIncidents';
import { formatNews } from '../../cluster/findings/wording/incidentFooter';
import { groupBy } from '../../log/collections/maps';
import { fingerprinter } from '../sarif/sarifLog';
import { countJudgedEvents, createJudgedTest } from './judgedEvents';
import type { AuditScope, Baseline, WrittenResult } from './sarifBaseline';

/** An open finding, with the data that identifies it in a later run. */
export interface Alert {
  readonly finding: DescribedFinding;
  readonly fingerprint: string;
  readonly reported: BaselineEntry;
  /** Undefined without a baseline. */
  readonly novelty: Novelty | undefined;
  /** Phrases that describe how the finding has grown since the baseline. */
  readonly news: readonly string[];
}

export function describeAuditScope(verdict: Verdict, clusters: readonly string[]): AuditScope {
  const { record, end } = verdict.facts;
  const judged = verdict.isNarrowed === true ? undefined : countJudgedEvents(verdict);
  return { clusters, hsms: record.hsms.map(({ name }) => name), endUsecs: end, judged };
}

/** Says why a baseline cannot be used, if it records another cluster. */
export function baselineRefusal(
  { isOfFirstVersion, clusters: others }: Baseline,
  clusters: readonly string[],
): string | undefined {
  const isUnknown = isOfFirstVersion || others.length === 0 || clusters.length === 0;
  if (isUnknown || clusters.some((id) => others.includes(id))) return undefined;
  return l10n.t(
    'it is the baseline of another cluster, {0}, and the logs are those of {1}. Use a baseline of the same cluster.',
    formatNames(others),
    formatNames(clusters),
  );
}

/**
 * Whether a baseline is evidently about these logs: by the cluster, an HSM, or the microsecond of an
 * event. A finding without a time, such as a locked user, has the same fingerprint in every cluster.
 */
function isSameCluster(baseline: Baseline, verdict: Verdict, clusters: readonly string[]): boolean {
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

/** The open findings of a verdict, in rank order. */
export function buildAlerts(
  verdict: Verdict,
  baseline: Baseline | undefined,
  clusters: readonly string[] = [],
): readonly Alert[] {
  const { findings, incidents, context } = verdict;
  const results =
    baseline && isSameCluster(baseline, verdict, clusters) ? baseline.results : undefined;
  const byId = new Map(incidents.map((incident) => [incident.id, incident]));
  const open = findings.filter(isOpen);
  const fingerprintOf = fingerprinter();
  const fingerprints = open.map(({ identity }) => fingerprintOf(identity));
  const findSame = createResultFinder(results, fingerprints, baseline?.endUsecs ?? 0);

  const known = groupFirstVersionResults(results, verdict);

  const byRule = groupBy([...(results?.values() ?? [])], ({ rule }) => rule);
  const wasJudged = createJudgedTest(
    verdict,
    results && baseline?.judged,
    baseline?.endUsecs ?? NaN,
  );
  const wasReported = (former: Finding): boolean => {
    const { covers } = results?.get(fingerprinter()(new DescribedFinding(former).identity)) ?? {};
    return (covers?.missing ?? 0) >= (countCovered([former], context).missing ?? 1);
  };
  const knownGaps = findExcerptGaps(open, byRule.get('events-missing') ?? [], verdict);
  const findEarlierReport = (alert: Omit<Alert, 'novelty'>): BaselineEntry | undefined => {
    const { plain, incident, level, rule } = alert.finding;
    const { reported } = alert;
    const { covers } = reported;
    const same = findSame(alert);
    // A baseline has no results for an incident that a review closed at the time.
    const isJudged =
      wasJudged(plain) && (same !== undefined || !byId.get(incident ?? '')?.lapsedReview);
    const { refusals } = (same?.level === level ? same.covers : undefined) ?? {};
    return isJudged
      ? { ...reported, covers: refusals === undefined ? undefined : { ...covers, refusals } }
      : (findExpiredEntry(plain, same, byRule.get(rule.id) ?? [], context) ?? same);
  };
  return open.map((finding, at): Alert => {
    const { rule, level, last, isState, incident, plain } = finding;
    const fingerprint = fingerprints[at] ?? '';
    const through = isState ? undefined : byId.get(incident ?? '')?.extent.latest;
    const covers = countCovered([plain], context);
    const reported = { rule: rule.id, level, last, through, incident, covers };
    const alert = { finding, fingerprint, reported, news: [] };
    if (baseline === undefined) return { ...alert, novelty: undefined };
    if (knownGaps.has(finding) || plain.formerFindings?.some((all) => all.every(wasReported)))
      return { ...alert, novelty: 'unchanged' };
    const before = findEarlierReport(alert);

    if (before === undefined) {
      const isKnown = isCovered(plain, known.get(incident ?? '') ?? []);
      return { ...alert, novelty: isKnown ? 'unchanged' : 'new' };
    }
    const seen = { through: baseline.endUsecs + 1, covers: before.covers, isBaseline: true };
    const news = listNews(seen, [plain], context);
    const novelty = news.length > 0 ? 'updated' : judgeNovelty(plain, reported, before);
    // Keep the count of refusals from the last alert, or slow growth would never raise another.
    if (novelty === 'unchanged' && before.covers?.refusals !== undefined)
      reported.covers = { ...covers, refusals: before.covers.refusals };
    return { ...alert, novelty, news };
  });
}

/** Returns a function that finds the baseline's result for the same finding, even if its fingerprint has changed. */
function createResultFinder(
  results: Baseline['results'] | undefined,
  fingerprints: readonly string[],
  endUsecs: number,
): (alert: Omit<Alert, 'novelty'>) => BaselineEntry | undefined {
  const claimed = new Set(fingerprints);
  // Match a finding whose start has moved by its incident and its last event. A stopped routine's incident id changes
  // with its start, so match that by rule instead, provided that an event ended it before the log did.
  const endsOf = ({ incident, rule, last }: BaselineEntry): readonly string[] =>
    (rule === 'routine-stopped' && last < endUsecs ? [incident, rule] : [incident]).map(
      (one) => `${one} ${last}`,
    );
  const unclaimed = new Map(
    [...(results ?? [])].flatMap(([print, one]) =>
      claimed.has(print) || one.incident === undefined ? [] : endsOf(one).map((end) => [end, one]),
    ),
  );
  return ({ finding: { otherIdentities, isState, rule }, fingerprint, reported }) => {
    // Another rule may have reported the same commands.
    const prints = [fingerprint, ...otherIdentities.map((one) => fingerprinter()(one))];
    const ends = isState || rule.method === undefined ? [] : endsOf(reported);
    return distinct([
      ...prints.map((one) => results?.get(one)),
      ...ends.map((one) => unclaimed.get(one)),
    ])[0];
  };
}

/** Groups the results in the first baseline format by the id that their incident has now. */
function groupFirstVersionResults(
  results: Baseline['results'] | undefined,
  { incidents }: Verdict,
) {
  const ofFirstVersion = [...(results?.values() ?? [])].filter((one) => one.isOfFirstVersion);
  const byIncident = groupBy(ofFirstVersion, ({ incident }) => incident);
  return new Map(
    (byIncident.size === 0 ? [] : incidents).map((incident) => [
      incident.id,
      distinct([incident.id, ...incident.record.possibleIds()]).flatMap(
        (id) => byIncident.get(id) ?? [],
      ),
    ]),
  );
}

/** The gaps that a baseline has as one low finding, because their HSMs were only guessed at the time. */
function findExcerptGaps(
  open: readonly DescribedFinding[],
  results: readonly BaselineEntry[],
  { context }: Verdict,
): ReadonlySet<DescribedFinding> {
  const excerpt = results.find(({ level, incident }) => level === 'low' && incident === undefined);
  if (excerpt === undefined) return new Set();
  const gaps = open.filter(({ rule, last }) => rule.id === excerpt.rule && last <= excerpt.last);
  const { missing = 0 } = countCovered(
    gaps.map(({ plain }) => plain),
    context,
  );
  return new Set(missing <= (excerpt.covers?.missing ?? 0) ? gaps : []);
}

/** The results of a baseline that were not found again, but whose rules were not tested either. */
export function untestedResults(
  verdict: Verdict,
  baseline: Baseline | undefined,
  clusters: readonly string[],
): readonly WrittenResult[] {
  if (baseline?.written === undefined || !isSameCluster(baseline, verdict, clusters)) return [];
  const { findings, notTested, rulesWithoutInput, rules } = verdict;
  const untested = new Set(
    [...notTested.map(({ rule }) => rule), ...rulesWithoutInput].map(({ id }) => id),
  );
  const fingerprintOf = fingerprinter();
  const found = new Set(
    findings.flatMap(({ identity, rule, incident }) => [
      fingerprintOf(identity),
      `${rule.id} ${incident ?? ''}`,
    ]),
  );
  const reviewed = new Set<unknown>(rules.reviews?.map(({ incident }) => incident));
  return baseline.written.filter(
    ({ ruleId, partialFingerprints, properties: { incident, fault } }) =>
      // Only an answer from CloudTrail shows whether a log group may be a copy.
      untested.has(fault === 'copied-group' ? 'log-deleted' : ruleId) &&
      !found.has(partialFingerprints?.primaryLocationLineHash ?? '') &&
      !found.has(`${ruleId} ${String(incident)}`) &&
      !reviewed.has(incident),
  );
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
  const ids = [...baseline.results.values()].flatMap(({ incident }) => incident ?? []);
  const grown = alerts.filter(({ news }) => news.length > 0).slice(0, maxNews);
  return [
    ...grown.map(({ finding: { incident, headline }, news }) =>
      l10n.t('New since the baseline, in {0}: {1}', incident ?? `“${headline}”`, formatNews(news)),
    ),
    ...noteFormerIncidents(verdict, ids),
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
  const { level, incident, last, through, covers } = reported;
  const { isOngoing: ongoing, plain } = finding;
  return {
    level,
    incident,
    ongoing,
    lastUsecs: last,
    throughUsecs: through,
    covers,
    fault: plain.fault,
  };
}
