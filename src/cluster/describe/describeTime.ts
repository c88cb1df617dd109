import * as l10n from '@vscode/l10n';
import { quoted } from '../../log/text/printable';
import type { TimeField } from '../../log/event/auditEvent';
import {
  formatDuration,
  isoMicroseconds,
  localTime,
  relativeTime,
  type Locale,
} from '../../log/time/moments';
import type { ValueWords } from '../../log/reference/description';
import { fieldFacts, fieldSentences, type FieldFact } from '../../log/reference/fields';

/** Gives UTC, local and relative time, and warns if the text and `usecs` disagree. */
export function describeTime(field: TimeField, locale: Locale): ValueWords {
  const own = describeMoment(
    fieldFacts[field.id],
    field.usecs ?? field.textUsecs,
    field.value,
    locale,
  );
  return { ...own, sentences: [...warnings(field), ...own.sentences] };
}

function warnings({ usecs, textUsecs, text }: TimeField): readonly string[] {
  if (usecs === undefined || usecs === textUsecs) return [];
  if (textUsecs === undefined) return [l10n.t('The date is not valid, so usecs is used.')];
  return [
    l10n.t(
      'Warning: the text and usecs disagree by {0}. The text says {1}, but usecs is used.',
      formatDuration(usecs - textUsecs),
      isoMicroseconds(textUsecs) ?? text,
    ),
  ];
}

/**
 * @param usecs Unix µs
 * @param printed the value, for a time that is not valid
 */
export function describeMoment(
  fact: FieldFact,
  usecs: bigint | undefined,
  printed: string,
  locale: Locale,
): ValueWords {
  const [iso, local] =
    usecs === undefined ? [] : [isoMicroseconds(usecs), localTime(usecs, locale)];
  if (usecs === undefined || iso === undefined || local === undefined)
    return { sentences: [l10n.t('{0} is not a valid time.', quoted(printed, 96))] };
  return {
    ...fieldSentences(fact, relativeTime(usecs, locale)),
    facts: [
      [l10n.t('UTC'), iso],
      [l10n.t('Local'), local],
    ],
  };
}
