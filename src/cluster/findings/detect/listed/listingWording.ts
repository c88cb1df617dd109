import * as l10n from '@vscode/l10n';
import { formatUtcDay } from '../../../../log/time/moments';
import type { ComparedListing } from '../../../record/names/comparedListings';
import type { Wording } from '../../activity/wording';

/** Returns the headline and the sentence for what some lists show. The sentence also names the lists. */
export function describeListed(
  clause: (isShort: boolean) => string,
  members: readonly Listed[],
): Wording {
  const sentence = l10n.t('{0}, according to {1}.', clause(false), formatListings(members));
  return { headline: clause(true), sentence };
}

interface Listed {
  readonly listing: ComparedListing;
}

/** `the list of 2026-04-17` */
function formatListings(members: readonly Listed[]): string {
  const times = [...new Set(members.map(({ listing }) => listing.time))];
  if (times.some(({ source }) => source === 'assumed')) return l10n.t('the list');
  const days = [...new Set(times.map(({ at }) => formatUtcDay(at)))].sort();
  return days.length === 1
    ? l10n.t('the list of {0}', days[0] ?? '')
    : l10n.t('the lists of {0} to {1}', days[0] ?? '', days.at(-1) ?? '');
}

export function unmatchedReason(): string {
  return l10n.t('A list does not match the current keys in the log, so it is not used.');
}

/** Says if a list is incomplete. The part that was read is still compared. */
export function explainCutLists(listings: readonly ComparedListing[]): readonly string[] {
  const isCut = listings.some(
    ({ isCut, lists }) => isCut === true || lists.some(({ keys, total = 0 }) => keys.size < total),
  );
  return isCut ? [l10n.t('A list is incomplete, or was not read whole.')] : [];
}
