import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { dayMs, msToUsecs } from '../../log/time/units';
import { isInService, type ClusterFacts } from '../model/healthSource';
import type { HumanError } from '../humanError';
import type { Cluster, LogStream, StreamName } from '../model/logGroup';
import { blockedStep, type Attempt, type StepResult, type AwsCommandBuilder } from './checkStep';
import { formatUtc } from '../../log/time/moments';
import { accountOf } from '../model/arn';

/** An HSM in use sees a login at least this often. */
const quietDays = 7;

export function retentionStep(
  { logGroup }: Cluster,
  group: Attempt<Cluster | undefined>,
  hasGroup: boolean | undefined,
  aws: AwsCommandBuilder,
): StepResult {
  if ('error' in group) return blockedStep(group.error);
  if (hasGroup !== true) {
    return {
      outcome: 'unknown',
      finding: l10n.t('Cannot be checked without the log group.'),
    };
  }
  const days = group.value?.retentionDays;
  if (days === undefined) {
    return { outcome: 'passed', finding: l10n.t('Events never expire.') };
  }
  const finding = l10n.t('Events expire after {0} days: older ones are gone.', days);
  // The commands below would act on the caller's own account.
  if (accountOf(logGroup) !== undefined) return { outcome: 'passed', finding };
  const policy = group.value?.retentionPolicy;
  if (policy !== undefined) {
    return {
      outcome: 'passed',
      finding,
      remedy: l10n.t(
        'The account policy {0} overrides the log group’s own retention. To keep events longer, change it or add a longer one:',
        printable(policy, 64),
      ),
      command: aws('logs', 'describe-account-policies', '--policy-type', 'RETENTION_POLICY'),
    };
  }
  return {
    outcome: 'passed',
    finding,
    remedy: l10n.t('Audit logs often must be kept for years. To keep new events indefinitely:'),
    command: aws('logs', 'delete-retention-policy', '--log-group-name', logGroup),
  };
}

/** Returns the streams of HSMs that are, or may be, in service. */
export function streamsInService(
  facts: Attempt<ClusterFacts | undefined>,
  streams: readonly LogStream[],
): readonly LogStream[] {
  const hsms = 'error' in facts ? undefined : facts.value?.hsms;
  return streams.filter(
    ({ kind, name }) =>
      kind === 'hsm' && (hsms?.some(({ id, state }) => id === name && isInService(state)) ?? true),
  );
}

export interface NewestEvents {
  /** `newestMs` is the time of an event that was read; undefined if there is none. */
  readonly asked: readonly (LogStream & { readonly newestMs: number | undefined })[];
  /** Whether every stream that may be in use was asked. */
  readonly isAll: boolean;
}

export function newestStep(
  facts: Attempt<ClusterFacts | undefined>,
  streams: Attempt<NewestEvents>,
  group: Attempt<Cluster | undefined>,
  nowMs: number,
): StepResult {
  if ('error' in streams) return blockedStep(streams.error);
  const { asked: living, isAll } = streams.value;
  const times = living.flatMap(({ newestMs }) => newestMs ?? []);
  const quiet = living.filter(
    ({ newestMs }) => nowMs - (newestMs ?? -Infinity) > (quietDays + 1) * dayMs,
  );
  if (!isAll) {
    const sentence = 'Only {0} of the streams were asked. Those with recent events: {1}.';
    const active = living.length - quiet.length;
    const finding = l10n.t(sentence, living.length, active);
    if (active > 0) return { outcome: 'passed', finding };
    return { outcome: 'unknown', finding, remedy: l10n.t('Open the cluster to read them all.') };
  }
  const remedy = l10n.t('Keep events longer. Those that have expired cannot be brought back.');
  if (times.length === 0 && living.some(({ lastEventTime }) => lastEventTime !== undefined))
    return { outcome: 'failed', finding: l10n.t('All events of the HSMs have expired.'), remedy };
  if (times.length === 0) {
    return {
      outcome: 'failed',
      finding: l10n.t('No HSM in the cluster has logged an event.'),
      remedy: l10n.t(
        'Only management commands are logged. Log in to an HSM with cloudhsm-cli: the login appears in the log about a minute later.',
      ),
    };
  }
  const newest = Math.max(...times);
  const time = formatUtc(msToUsecs(newest));
  const days = Math.floor((nowMs - newest) / dayMs);
  const retention = 'error' in group ? undefined : group.value?.retentionDays;
  if (retention !== undefined && days >= retention) {
    return {
      outcome: 'failed',
      finding: l10n.t('The newest event was at {0} UTC, {1}, and has expired.', time, ago(days)),
      remedy,
    };
  }
  const finding = l10n.t('The newest event is from {0} UTC, {1}.', time, ago(days));
  // Without an HSM list, a quiet HSM among active ones was most likely deleted.
  const isKnown = !('error' in facts) && facts.value !== undefined;
  if (quiet.length === 0 || (!isKnown && quiet.length < living.length)) {
    return { outcome: 'passed', finding };
  }
  // The HSM may just be idle, so this is neither a pass nor a failure.
  return {
    outcome: 'unknown',
    finding: `${finding} ${l10n.t(
      'Silent for more than a week: {0}.',
      quiet.map(({ name }) => name).join(', '),
    )}`,
    remedy: l10n.t(
      'Log in to it with cloudhsm-cli: the login appears in the log about a minute later. If somebody has logged in since its newest event, that login is missing; ask AWS Support.',
    ),
  };
}

function ago(days: number): string {
  if (days < 1) return l10n.t('less than a day ago');
  return days === 1 ? l10n.t('1 day ago') : l10n.t('{0} days ago', days);
}

/** Permissions that are not tested, as that would start a billed session or query. */
const untriedActions = [
  'logs:StartLiveTail',
  'logs:StartQuery',
  'logs:GetQueryResults',
  'logs:StopQuery',
  'logs:GetLogRecord',
];

/** Both arguments are undefined if there is no stream to test. */
export function readStep(
  newest: StreamName | undefined,
  read: Attempt<unknown> | undefined,
): StepResult {
  if (newest === undefined || read === undefined) return untried();
  if ('error' in read) return denied(read.error);
  return {
    outcome: 'passed',
    finding: l10n.t('The newest page of stream {0} was read.', newest.name),
  };
}

/** @param searched undefined if there is no stream to test */
export function searchStep(searched: Attempt<void> | undefined): StepResult {
  if (searched === undefined) return untried();
  if ('error' in searched) return denied(searched.error);
  return {
    outcome: 'passed',
    finding: l10n.t(
      'A search succeeded. Live Tail and queries need these permissions, which were not tested: {0}.',
      untriedActions.join(', '),
    ),
  };
}

function untried(): StepResult {
  return {
    outcome: 'unknown',
    finding: l10n.t('Cannot be checked without a log stream.'),
  };
}

function denied(error: HumanError): StepResult {
  const blocked = blockedStep(error);
  // Throttling and network errors say nothing about permissions.
  return error.nature === 'passing'
    ? { ...blocked, remedy: l10n.t('Run the check again in a minute.') }
    : { ...blocked, outcome: 'failed' };
}
