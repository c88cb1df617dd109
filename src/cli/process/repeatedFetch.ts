/** Decides whether a `fetch` may replace the file that it saved before, although events would be lost. */
import * as l10n from '@vscode/l10n';
import { formatRetention } from '../../cluster/checkpoints/retention';
import { formatSome } from '../../cluster/phrases';
import { findUnexpiredLosses } from '../../log/retention/savedLogExpiry';
import { formatFromTo } from '../../log/text/lists';
import { printable } from '../../log/text/printable';
import { formatEventCount } from '../../log/text/quantities';
import { formatUtcDay } from '../../log/time/moments';
import { msToUsecs } from '../../log/time/units';
import { HumanError } from '../../sources/humanError';
import type { FetchedPeriod } from '../io';
import type { LostEntries, SavedLogComparison } from './lostEntries';

/**
 * @param savedDays the retention that the file records
 * @throws HumanError if events would be lost that should not have expired, or that are of a fixed period
 */
export function assertOnlyExpired(
  { losses, file, oldestKeptMs }: SavedLogComparison,
  { hasEnded, streams, retentionDays: presentDays, nowMs }: FetchedPeriod,
  savedDays: number | undefined,
): void {
  // A stream of unknown age counts as the one that was saved.
  const created = new Map(streams.map(({ name, creationTime = 0 }) => [name, creationTime]));
  const ofStreams = losses.map((loss) => ({
    ...loss,
    isDeleted: (created.get(loss.stream) ?? Infinity) > file.lastMs,
  }));
  const facts = { file, savedDays, presentDays, oldestKeptMs, nowMs };
  const refused = hasEnded ? losses : findUnexpiredLosses(ofStreams, facts);
  if (refused.length === 0) return;
  const formatLoss = (loss: LostEntries): string =>
    l10n.t(
      '{0} of {1} ({2})',
      formatEventCount(loss.count),
      printable(loss.stream, 64),
      formatDays([loss]),
    );
  const cause = hasEnded
    ? l10n.t('The period has ended, so fetching it again can only lose events.')
    : describeCause(savedDays, presentDays);
  throw new HumanError(
    l10n.t(
      'it was not replaced, because it may be the only copy of events that CloudWatch did not return: {0}. {1} To go on, move the file to a safe place, or give --output another name.',
      formatSome(refused, formatLoss, 10),
      cause,
    ),
  );
}

/** A shortened retention may remove its first event months later, when nobody remembers the change. */
function describeCause(savedDays?: number, presentDays?: number): string {
  const question = l10n.t(
    'Was a stream deleted, the retention shortened, or another region or account read?',
  );
  if (savedDays === undefined) return question;
  const saved = l10n.t(
    'The file records that the retention was set to {0}.',
    formatRetention(savedDays),
  );
  const present =
    presentDays === undefined
      ? l10n.t('The present retention could not be read.')
      : l10n.t('It is now set to {0}.', formatRetention(presentDays));
  return `${saved} ${present} ${question}`;
}

/** The note on a file that was replaced. */
export function describeExpiredEntries({ losses }: SavedLogComparison): string | undefined {
  if (losses.length === 0) return undefined;
  return l10n.t(
    'it was replaced, and has lost {0} ({1}) that CloudWatch no longer has. Expiry may explain that. To keep events that expire, run “cloudhsm-logs audit” with --cache regularly.',
    formatEventCount(losses.reduce((sum, { count }) => sum + count, 0)),
    formatDays(losses),
  );
}

function formatDays(losses: readonly LostEntries[]): string {
  const firstMs = Math.min(...losses.map((loss) => loss.firstMs));
  const lastMs = Math.max(...losses.map((loss) => loss.lastMs));
  return formatFromTo(formatUtcDay(msToUsecs(firstMs)), formatUtcDay(msToUsecs(lastMs)));
}
