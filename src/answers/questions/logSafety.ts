/** What the settings and the history of a log group mean for an audit. */
import * as l10n from '@vscode/l10n';
import { formatLength, formatName, formatSender } from '../../cluster/findings/names';
import type { Observation, Observed } from '../../cluster/findings/observations';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { printable } from '../../log/text/printable';
import { formatUtc } from '../../log/time/moments';
import type { TrailEvent } from '../../log/trail/trailEvent';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';

/** PCI DSS 10.5.1 asks for twelve months. */
const minRetentionDays = 365;
/** With less, events can expire between two monthly verifications. */
const minVerifiableDays = 30;
/** The normal delay of CloudHSM's delivery is not documented. In µs. */
const maxDelay = 86_400_000_000;

/** @param isPart whether the record may lack the first events of its HSMs */
export function observedSafety(
  safety: GroupSafety,
  record: ClusterRecord,
  isPart: boolean,
): Observed {
  const { settings, streams, deletions, retentionChanges } = safety;
  const unlisted =
    settings.value === undefined ? l10n.t('The log group is not listed.') : undefined;
  const unloaded = isPart ? l10n.t('It needs the first events of each stream.') : undefined;
  const reasons = {
    'short-retention': settings.unread ?? unlisted,
    'no-deletion-protection': settings.unread ?? unlisted,
    'stream-created-late': streams.unread ?? unloaded,
    'log-deleted': deletions.unread,
    'retention-changed': retentionChanges.unread,
  };
  return {
    rules: Object.keys(reasons),
    observations: [
      ...weakSettings(safety),
      ...lateStreams(safety, record),
      ...deletions.value.map(deletion),
      ...retentionChanges.value.map(retentionChange),
    ],
    notTested: Object.entries(reasons).flatMap(([rule, reason]) =>
      reason === undefined ? [] : { rule, reason: printable(reason, 1000) },
    ),
  };
}

function* weakSettings({ logGroup: subject, settings }: GroupSafety): Iterable<Observation> {
  const { retentionDays = Infinity, hasDeletionProtection = true } = settings.value ?? {};
  if (retentionDays < minRetentionDays) {
    const headline = l10n.t('The log group keeps events for only {0}', formatDays(retentionDays));
    const level = retentionDays < minVerifiableDays ? 'medium' : undefined;
    yield {
      rule: 'short-retention',
      subject,
      level,
      headline,
      sentence: `${headline}.`,
      amounts: { retentionDays },
    };
  }
  if (!hasDeletionProtection) {
    const headline = l10n.t('The log group has no deletion protection');
    yield { rule: 'no-deletion-protection', subject, headline, sentence: `${headline}.` };
  }
}

/** Goes by the time in an event's text. Whoever writes a stream again chooses CloudWatch's own. */
function* lateStreams({ streams }: GroupSafety, { hsms }: ClusterRecord): Iterable<Observation> {
  for (const { name: hsm, creationTime = NaN } of streams.value) {
    const time = creationTime * 1000;
    const first = hsms.find(({ name }) => name === hsm)?.first ?? NaN;
    if (!(time - first > maxDelay)) continue;
    const headline = l10n.t(
      'The log stream {0} was created {1} after its first event',
      formatName(hsm),
      formatLength(time - first),
    );
    const sentence = l10n.t('{0}, which is from {1}.', headline, formatUtc(first));
    yield { rule: 'stream-created-late', subject: hsm, headline, sentence, time, hsm };
  }
}

function deletion(call: TrailEvent): Observation {
  const stream = parameter(call, 'logStreamName');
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
    ...ofCall(call, headline),
    level: isRefused ? 'medium' : undefined,
  };
}

function retentionChange(call: TrailEvent): Observation {
  const isRemoved = call.name === 'DeleteRetentionPolicy';
  const days = isRemoved ? Infinity : Number(parameter(call, 'retentionInDays'));
  const unknown = Number.isNaN(days) ? l10n.t('an unknown value') : undefined;
  const period = isRemoved ? l10n.t('never expire') : (unknown ?? formatDays(days));
  const headline =
    call.rejection === undefined
      ? l10n.t('{0} set the log group’s retention to {1}', formatSender(call.who), period)
      : l10n.t('{0} tried to set the log group’s retention to {1}', formatSender(call.who), period);
  const level = days >= minRetentionDays ? 'low' : undefined;
  return { rule: 'retention-changed', ...ofCall(call, headline), level };
}

function ofCall(
  { name, time, id, address, rejection }: TrailEvent,
  headline: string,
): Omit<Observation, 'rule'> {
  const from = address === undefined ? name : l10n.t('{0} from {1}', name, address);
  const details = rejection === undefined ? from : `${from}: ${rejection}`;
  return {
    subject: id ?? `${name} ${time}`,
    headline,
    sentence: `${headline} (${printable(details)}).`,
    time: Number.isNaN(time) ? undefined : time * 1000,
  };
}

function parameter({ parameters }: TrailEvent, name: string): string | undefined {
  return parameters.find(([own]) => own === name)?.[1];
}

function formatDays(days: number): string {
  return days === 1 ? l10n.t('1 day') : l10n.t('{0} days', days);
}
