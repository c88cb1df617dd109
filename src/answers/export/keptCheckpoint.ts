/**
 * Tells an auditor how to compare evidence with a checkpoint that was kept elsewhere. `verify` believes no expiry that
 * evidence claims, since a cut would look the same. So only the auditor can give up the oldest days, with `--since`.
 */
import * as l10n from '@vscode/l10n';
import { formatDayNumber } from '../../cluster/checkpoints/checkpoint';
import { type CheckpointTest, isChangedOrMissing } from '../../cluster/checkpoints/checkpointTest';
import { sumEvents } from '../../cluster/checkpoints/verifiedShare';
import { formatEventCount } from '../../log/text/quantities';

export interface ExpiryAdvice {
  readonly explanation: string;
  /** The day after the last expired one, as `2026-03-04`. Absent if the days before it cannot be given up. */
  readonly since?: string;
}

/** Goes by the audit's comparison with the checkpoint. Undefined if no event had expired. */
export function adviseOnExpiry({ ranges, shortened }: CheckpointTest): ExpiryAdvice | undefined {
  const expired = ranges.filter(({ verdict }) => verdict === 'expired');
  if (expired.length === 0) return undefined;
  const lastDay = expired.reduce((last, { day }) => Math.max(last, day), -Infinity);
  const known = ranges.filter(({ verdict }) => verdict !== 'added');
  const givenUp = known.filter(({ day }) => day <= lastDay);
  const lack = l10n.t('Events of the checkpoint had expired, so the evidence lacks them.');
  const fact = shortened === undefined ? lack : `${lack} ${shortened}`;
  if (givenUp.some(isChangedOrMissing)) {
    const sentence =
      '{0} They count as missing, because leaving out their days would also hide a change that the audit found.';
    return { explanation: l10n.t(sentence, fact) };
  }
  if (givenUp.length === known.length) {
    const sentence =
      '{0} They count as missing, and no later day is left to compare. Use a newer checkpoint.';
    return { explanation: l10n.t(sentence, fact) };
  }
  const since = formatDayNumber(lastDay + 1);
  const explanation = l10n.t(
    '{0} The command below gives up the days before {1}, with {2} of the checkpoint: an edit or a removal in those days goes unnoticed. Accept that only if the log group’s retention explains it.',
    fact,
    since,
    formatEventCount(sumEvents(givenUp)),
  );
  return { explanation, since };
}
