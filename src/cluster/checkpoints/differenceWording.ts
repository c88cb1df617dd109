/** The sentences of a finding about events that differ from a checkpoint. */
import * as l10n from '@vscode/l10n';
import { formatHex } from '../../log/text/exactNumber';
import { formatFromTo } from '../../log/text/lists';
import { formatEventCount, formatInteger } from '../../log/text/quantities';
import { formatName } from '../phrases';
import { type BootName, formatDayNumber } from './checkpoint';
import type { LossAdvice } from './oldestLoss';
import type { ComparedRange, RangeRun } from './ranges';

/** Says how many of some lost events are audited all the same, without a full stop. */
export function describeCachedShare(cached: number, lost: number): string {
  if (cached < lost)
    return l10n.t('This audit has {0} of them from the cache', formatInteger(cached));
  return lost === 1
    ? l10n.t('This audit has it from the cache')
    : l10n.t('This audit has them from the cache');
}

function formatLog({ kind, hsm }: BootName): string {
  if (hsm !== undefined) return formatName(hsm);
  return kind === 'certificates' ? l10n.t('the certificate log') : l10n.t('an unnamed HSM');
}

export function describeCacheDifference({ boot, day }: ComparedRange): string {
  return l10n.t(
    'With its lost events from the cache, {0} differs from the checkpoint ({1}), so their cached text may be forged.',
    formatLog(boot),
    formatDayNumber(day),
  );
}

export function describeDifference(
  { first, last, events, cached }: RangeRun,
  lossAdvice: LossAdvice | undefined,
): string {
  const log = formatLog(first.boot);
  const days = formatFromTo(formatDayNumber(first.day), formatDayNumber(last.day));
  const numbers = formatFromTo(formatHex(first.sequences?.[0]), formatHex(last.sequences?.[1]));
  const where = numbers === '' ? days : l10n.t('{0}, sequence {1}', days, numbers);
  if (first.isOfLocalCopy) {
    const count = formatEventCount(events);
    return first.verdict === 'changed'
      ? l10n.t('CloudWatch and the local copy differ in {0} of {1} ({2}).', count, log, where)
      : l10n.t('CloudWatch has lost {0} of {1} that the local copy has ({2}).', count, log, where);
  }
  if (cached > 0) {
    const lost = l10n.t(
      'CloudWatch has lost {0} of {1} ({2}).',
      formatEventCount(events),
      log,
      where,
    );
    return `${lost} ${describeCachedShare(cached, events)}.`;
  }
  if (lossAdvice?.isOfOtherDays)
    return l10n.t('The files lack {0} of {1} ({2}).', formatEventCount(events), log, where);
  if (events === 1)
    return first.verdict === 'changed'
      ? l10n.t('An event of {0} has changed ({1}).', log, where)
      : l10n.t('An event of {0} is gone ({1}).', log, where);
  return first.verdict === 'changed'
    ? l10n.t(
        'At least one of {0} events of {1} has changed ({2}).',
        formatInteger(events),
        log,
        where,
      )
    : l10n.t('{0} events of {1} are gone ({2}).', formatInteger(events), log, where);
}
