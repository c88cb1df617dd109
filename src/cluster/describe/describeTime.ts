import type { TimeField } from '../../log/syntax/auditEvent';
import { inCode, prose, warningPhrase } from '../../log/reference/hoverDescription';
import type { Phrase } from '../../log/text/phrase';
import { capitalised } from '../../log/text/printable';
import {
  formatDuration,
  isoMicroseconds,
  localTime,
  relativeTime,
  type Locale,
} from '../../log/time/moments';

/** Warns if the text of a time and its `usecs` disagree. */
export function timeWarning({ usecs, textUsecs }: TimeField): Phrase {
  if (usecs === undefined || usecs === textUsecs) return [];
  if (textUsecs === undefined) return warningPhrase('The date is not valid, so “usecs” is used.');
  const difference = formatDuration(usecs - textUsecs);
  return warningPhrase('The text and “usecs” disagree by {0}, so “usecs” is used.', difference);
}

/** Unix µs as an age, in the user's time zone and in UTC. */
export function momentPhrase(usecs: bigint | undefined, locale: Locale): Phrase {
  const [iso, local] =
    usecs === undefined ? [] : [isoMicroseconds(usecs), localTime(usecs, locale)];
  if (usecs === undefined || iso === undefined || local === undefined)
    return prose('This is not a valid time.');
  return prose('{0} · {1} · {2}', capitalised(relativeTime(usecs, locale)), local, inCode(iso));
}
