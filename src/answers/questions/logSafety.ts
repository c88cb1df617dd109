/** What the settings and the streams of a log group mean for an audit. */
import * as l10n from '@vscode/l10n';
import { formatRetention } from '../../cluster/checkpoints/retention';
import { formatLength, formatName } from '../../cluster/phrases';
import { explainLookUps } from '../../cluster/findings/detect/calls/callCoverage';
import {
  groupOfOne,
  type Observation,
  type SourceCheck,
} from '../../cluster/findings/detect/observations';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { printable } from '../../log/text/printable';
import { formatUtc } from '../../log/time/moments';
import { dayUsecs, msToUsecs, type UsecsRange } from '../../log/time/units';
import type { Calls } from '../../sources/clusterHealth/callResult';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';
import { findCachedUsecs } from './laterCalls';
import { coverageOf } from './lookedUpCalls';
import { hasLookUpFailed } from './trailFailure';

/** With a shorter retention, events can expire between two monthly verifications. */
const minVerifiableDays = 30;
/** The longest delay of delivery that counts as normal, in µs. AWS documents none. */
const maxDelay = dayUsecs;

/** Says which rules on the log group were tested, and reports its settings. `logCalls.ts` reports its calls. */
export function observeLogSafety(
  safety: GroupSafety,
  record: ClusterRecord,
  period: UsecsRange,
  wantedDays: number,
): SourceCheck {
  const { settings, streams, deletions, retentionChanges, protectionChanges } = safety;
  const unlisted =
    settings.value === undefined ? l10n.t('The log group is not listed.') : undefined;
  const unloaded = record.blind.isPart
    ? l10n.t('It needs the first events of each stream.')
    : undefined;
  const audited = { record, fromUsecs: period.from, toUsecs: period.to };
  const explain = (calls: Calls, untilUsecs?: number): string | undefined =>
    explainLookUps(coverageOf(calls, safety), audited, untilUsecs);
  // A later call can remove the period's events until a cache has them. A failure counts even then.
  const exposedUntilUsecs = hasLookUpFailed(safety) ? Infinity : findCachedUsecs(period, safety);
  const reasons = {
    'short-retention': settings.unread ?? unlisted,
    'no-deletion-protection': settings.unread ?? unlisted,
    'stream-created-late': streams.unread ?? unloaded,
    'log-deleted': explain(deletions, exposedUntilUsecs),
    'retention-changed': explain(retentionChanges, exposedUntilUsecs),
    'protection-turned-off': explain(protectionChanges),
  };
  return {
    rules: Object.keys(reasons),
    groups: () =>
      [...findWeakSettings(safety, wantedDays), ...findLateStreams(safety, record)].map(groupOfOne),
    notTested: Object.entries(reasons).flatMap(([rule, reason]) =>
      reason === undefined ? [] : { rule, reason: printable(reason, 1000) },
    ),
  };
}

function* findWeakSettings(
  { logGroup: subject, settings }: GroupSafety,
  wantedDays: number,
): Iterable<Observation> {
  const {
    retentionDays = Infinity,
    retentionPolicy,
    hasDeletionProtection = true,
  } = settings.value ?? {};
  if (retentionDays < wantedDays) {
    const headline = l10n.t(
      'The log group keeps events for only {0}',
      formatRetention(retentionDays),
    );
    const level = retentionDays < minVerifiableDays ? 'medium' : undefined;
    yield {
      rule: 'short-retention',
      subject,
      level,
      headline,
      sentence:
        retentionPolicy === undefined
          ? `${headline}.`
          : l10n.t(
              '{0}, because the account policy {1} overrides its own setting.',
              headline,
              formatName(retentionPolicy),
            ),
      amounts: { retentionDays },
    };
  }
  if (!hasDeletionProtection) {
    const headline = l10n.t('The log group has no deletion protection');
    yield { rule: 'no-deletion-protection', subject, headline, sentence: `${headline}.` };
  }
}

/** Finds streams that are newer than their first printed time. CloudWatch's event times can be forged. */
function* findLateStreams({ streams }: GroupSafety, record: ClusterRecord): Iterable<Observation> {
  for (const { name: hsm, creationTime = NaN } of streams.value) {
    // The cache has the events of an earlier stream of that name, whose deletion is judged by itself.
    if (record.listStreamDeletions(hsm).length > 0) continue;
    const timeUsecs = msToUsecs(creationTime);
    const first = record.hsms.find(({ name }) => name === hsm)?.firstUsecs ?? NaN;
    if (!(timeUsecs - first > maxDelay)) continue;
    const headline = l10n.t(
      'The log stream {0} was created {1} after its first event',
      formatName(hsm),
      formatLength(timeUsecs - first),
    );
    const sentence = l10n.t('{0}, which is from {1}.', headline, formatUtc(first));
    yield { rule: 'stream-created-late', subject: hsm, headline, sentence, timeUsecs, hsm };
  }
}
