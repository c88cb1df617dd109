/** A list that is newer than the log may differ from it by what has happened since. */
import * as l10n from '@vscode/l10n';
import { formatUtcDay } from '../../../../log/time/moments';
import type { ComparedListing } from '../../../record/names/comparedListings';
import { endsBeforeListing } from '../../../record/names/listedKeys';
import { dayOf } from '../../../series';
import type { RecordFacts } from '../../activity/recordFacts';

/** Why a list is too much later than the log to be compared with it, if it is. */
export function explainEarlyEnd(
  { knownUntilUsecs }: RecordFacts,
  { time }: ComparedListing,
): string | undefined {
  if (!endsBeforeListing({ lastUsecs: knownUntilUsecs }, time)) return undefined;
  return l10n.t(
    'It needs the log up to the list of {0}, and the log ends on {1}.',
    formatUtcDay(time.at),
    formatUtcDay(knownUntilUsecs),
  );
}

/** The doubt about a list of a later day. One of the same day is trusted, or a job could never compare the two. */
export function explainLaterList(
  { knownUntilUsecs }: RecordFacts,
  { time }: ComparedListing,
): string | undefined {
  return dayOf(time.from) > dayOf(knownUntilUsecs)
    ? l10n.t(
        'The list is of a later day than the log, so this may have happened since. Read a later log.',
      )
    : undefined;
}
