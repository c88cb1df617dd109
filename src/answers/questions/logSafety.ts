/** What the settings and the history of a log group mean for an audit. */
import * as l10n from '@vscode/l10n';
import { formatRetention, minRetentionDays } from '../../cluster/checkpoints/retention';
import { formatLength, formatName, formatSender } from '../../cluster/phrases';
import { describeHistoryLimit } from '../../cluster/findings/detect/calls/callWording';
import {
  groupOfOne,
  type Observation,
  type SourceCheck,
} from '../../cluster/findings/detect/observations';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { printable } from '../../log/text/printable';
import { formatUtc } from '../../log/time/moments';
import { dayUsecs, msToUsecs } from '../../log/time/units';
import { retentionDaysOf, retentionPolicyOf } from '../../log/trail/retentionCall';
import {
  affectedLogOf,
  parameterOf,
  protectionCallName,
  type TrailEvent,
} from '../../log/trail/trailEvent';
import type { GroupSettings } from '../../sources/model/logGroup';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';

/** With a shorter retention, events can expire between two monthly verifications. */
const minVerifiableDays = 30;
/** The longest delay of delivery that counts as normal, in µs. AWS documents none. */
const maxDelay = dayUsecs;

/** @param fromUsecs the start of the audited period, Unix µs */
export function observeLogSafety(
  safety: GroupSafety,
  record: ClusterRecord,
  fromUsecs = -Infinity,
): SourceCheck {
  const { settings, streams, deletions, retentionChanges, protectionChanges } = safety;
  const calls = [...deletions.value, ...retentionChanges.value, ...protectionChanges.value];
  const unlisted =
    settings.value === undefined ? l10n.t('The log group is not listed.') : undefined;
  const unloaded = record.blind.isPart
    ? l10n.t('It needs the first events of each stream.')
    : undefined;
  const tooOld =
    Math.max(fromUsecs, record.firstUsecs) < msToUsecs(safety.historyFromMs)
      ? describeHistoryLimit(msToUsecs(safety.historyFromMs))
      : undefined;
  const reasons = {
    'short-retention': settings.unread ?? unlisted,
    'no-deletion-protection': settings.unread ?? unlisted,
    'stream-created-late': streams.unread ?? unloaded,
    'log-deleted': deletions.unread ?? tooOld,
    'retention-changed': retentionChanges.unread ?? tooOld,
    'protection-turned-off': protectionChanges.unread ?? tooOld,
  };
  return {
    rules: Object.keys(reasons),
    groups: () =>
      [
        ...findWeakSettings(safety),
        ...findLateStreams(safety, record),
        ...calls.flatMap((call) => observeLogCall(call, settings.value) ?? []),
        ...observeSavedLogCalls(record, calls),
      ].map(groupOfOne),
    notTested: Object.entries(reasons).flatMap(([rule, reason]) =>
      reason === undefined ? [] : { rule, reason: printable(reason, 1000) },
    ),
  };
}

/** Reports the calls on the log group in saved CloudTrail files, except the `known` calls. */
export function observeSavedLogCalls(
  { names }: ClusterRecord,
  known: readonly TrailEvent[] = [],
): readonly Observation[] {
  const ids = new Set(known.map(({ id }) => id));
  const doubt = l10n.t('The logs do not name their cluster, so this may be about another one.');
  return (names.calls?.onLog ?? []).flatMap(({ event, isTied }) => {
    const one = ids.has(event.id) ? undefined : observeLogCall(event, undefined);
    if (one === undefined) return [];
    return isTied ? one : { ...one, sentence: `${one.sentence} ${doubt}` };
  });
}

function observeLogCall(
  call: TrailEvent,
  settings: GroupSettings | undefined,
): Observation | undefined {
  if (call.name === protectionCallName) return describeProtectionChange(call);
  return call.name.startsWith('DeleteLog')
    ? describeDeletion(call)
    : describeRetentionChange(call, settings);
}

function* findWeakSettings({ logGroup: subject, settings }: GroupSafety): Iterable<Observation> {
  const {
    retentionDays = Infinity,
    retentionPolicy,
    hasDeletionProtection = true,
  } = settings.value ?? {};
  if (retentionDays < minRetentionDays) {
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

function describeDeletion(call: TrailEvent): Observation {
  const stream = affectedLogOf(call)?.stream;
  const what =
    stream === undefined
      ? l10n.t('the log group')
      : l10n.t('the log stream {0}', formatName(stream));
  const isRefused = call.rejection !== undefined;
  const headline = isRefused
    ? l10n.t('{0} tried to delete {1}', formatSender(call.who), what)
    : l10n.t('{0} deleted {1}', formatSender(call.who), what);
  return {
    rule: 'log-deleted',
    ...describeCall(call, headline),
    level: isRefused ? 'medium' : undefined,
    guidance: isStoppedByProtection(call)
      ? { advice: l10n.t('Ask the caller why, and check that deletion protection is still on.') }
      : undefined,
  };
}

/**
 * The console's CSV has only the error's code.
 * Source: CloudWatch Logs User Guide, protecting-log-groups-from-deletion.
 */
function isStoppedByProtection({ rejection, errorMessage }: TrailEvent): boolean {
  return errorMessage === undefined
    ? rejection === 'ValidationException'
    : /deletion protection/i.test(errorMessage);
}

/** Undefined unless the call shows that it sets the protection to false. */
function describeProtectionChange(call: TrailEvent): Observation | undefined {
  if (parameterOf(call, 'deletionProtectionEnabled')?.toLowerCase() !== 'false') return undefined;
  const who = formatSender(call.who);
  const headline =
    call.rejection === undefined
      ? l10n.t('{0} turned off the log group’s deletion protection', who)
      : l10n.t('{0} tried to turn off the log group’s deletion protection', who);
  return { rule: 'protection-turned-off', ...describeCall(call, headline) };
}

function describeRetentionChange(
  call: TrailEvent,
  settings: GroupSettings | undefined,
): Observation {
  const who = formatSender(call.who);
  const policy = retentionPolicyOf(call);
  const present = settings === undefined ? NaN : (settings.retentionDays ?? Infinity);
  const isDeletion = call.name === 'DeleteAccountPolicy';
  // Without the policy, the log group's own period applies, or that of another policy.
  const days = isDeletion ? present : retentionDaysOf(call);
  const what =
    policy !== undefined
      ? l10n.t('the account’s retention policy {0}', formatName(policy))
      : settings?.retentionPolicy === undefined
        ? l10n.t('the log group’s retention')
        : l10n.t('the log group’s own retention, now overridden by an account policy,');
  const [done, tried] = isDeletion
    ? [l10n.t('{0} deleted {1}', who, what), l10n.t('{0} tried to delete {1}', who, what)]
    : Number.isNaN(days)
      ? [l10n.t('{0} changed {1}', who, what), l10n.t('{0} tried to change {1}', who, what)]
      : [
          l10n.t('{0} set {1} to {2}', who, what, formatRetention(days)),
          l10n.t('{0} tried to set {1} to {2}', who, what, formatRetention(days)),
        ];
  const level = days >= minRetentionDays ? 'low' : undefined;
  return {
    rule: 'retention-changed',
    ...describeCall(call, call.rejection === undefined ? done : tried),
    level,
  };
}

function describeCall(
  { name, timeMs, id, address, rejection }: TrailEvent,
  headline: string,
): Omit<Observation, 'rule'> {
  const from = address === undefined ? name : l10n.t('{0} from {1}', name, address);
  const details = rejection === undefined ? from : `${from}: ${rejection}`;
  return {
    subject: id ?? `${name} ${timeMs}`,
    headline,
    sentence: `${headline} (${printable(details)}).`,
    timeUsecs: Number.isNaN(timeMs) ? undefined : msToUsecs(timeMs),
  };
}
