import * as l10n from '@vscode/l10n';
import { quoted } from '../text/printable';
import { numericDates, normaliseTimeText } from './typedDate';

/** Hours ahead of UTC, by abbreviation. NaN for one that stands for several zones. */
export const zoneHours: Readonly<Partial<Record<string, number>>> = {
  ...{ WET: 0, WEST: 1, CET: 1, MEZ: 1, CEST: 2, MESZ: 2, EET: 2, EEST: 3, MSK: 3 },
  ...{ WAT: 1, SAST: 2, EAT: 3, IDT: 3, PKT: 5, WIB: 7, SGT: 8, HKT: 8, JST: 9, KST: 9 },
  ...{ AWST: 8, ACST: 9.5, ACDT: 10.5, AEST: 10, AEDT: 11, NZST: 12, NZDT: 13, HST: -10 },
  ...{ NDT: -2.5, NST: -3.5, BRT: -3, EDT: -4, EST: -5, CDT: -5, MDT: -6, MST: -7, PDT: -7 },
  ...{ PST: -8, AKDT: -8, AKST: -9, ADT: NaN, AST: NaN, BST: NaN, CST: NaN, IST: NaN },
};
const zoneAfterTime = new RegExp(
  `(?:\\d:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?|\\d\\s?[ap]\\.?m\\.?)\\s*[([]?(${Object.keys(zoneHours).join('|')})[)\\]]?(?:\\s+\\d{4})?\\W*$`,
  'i',
);

/**
 * The zone abbreviation after a time at the end of the text. Typed times reject it: `CST` is used
 * in the US, China and Cuba, and `PDT` is meaningless for a winter date.
 */
export function zoneAbbreviation(text: string): string | undefined {
  return zoneAfterTime.exec(text.slice(-60))?.[1]?.toUpperCase();
}

/** Ambiguous forms, each with a message that suggests what to write instead. */
const ambiguousForms: readonly (readonly [
  form: RegExp,
  words: (found: string, ...parts: readonly string[]) => string | undefined,
])[] = [
  [
    // Excludes the log's own format, which is known to put the month first.
    /(?<![\d/-])(?!\d\d\/\d\d\/\d\d \d\d:\d\d:\d\d(?! ?[ap]))\d\d?([/-])\d\d?\1(?:\d{4}|\d\d)(?![\d/-])/gi,
    (date) => {
      const days = numericDates(date);
      return days.length > 1
        ? l10n.t('{0} can be {1}. Write one of these.', quoted(date), days.join(l10n.t(' or ')))
        : undefined;
    },
  ],
  [
    /(?<![\d/])\d\d?\/\d\d?(?![\d/])/g,
    (date) =>
      l10n.t(
        '{0} does not say which number is the month. Write it as a word (12 Mar), or the year first (2026-03-12).',
        quoted(date),
      ),
  ],
  [
    /(?<![\d.,])(\d+) ?M\b/g,
    (length, amount = '') =>
      l10n.t('{0} can be minutes or months. Write {1}min or {1}mo.', quoted(length), amount),
  ],
  [
    /^(?:[3-6]\d{4}[.,]\d+|\d[.,]?\d*E\+\d+)$/gi,
    (number) =>
      l10n.t(
        '{0} is how a spreadsheet counts days or rounds a number. Format its cell as a date, and copy that.',
        quoted(number),
      ),
  ],
  [
    /(?<!\d)(\d\d?:\d\d) ?-(\d\d(?::\d\d)?)$/g,
    (found, start = '', end = '') =>
      l10n.t(
        '{0} can be a range or a time with an offset. Write {1} to {2}, or {1} UTC-{2}.',
        quoted(found),
        start,
        end,
      ),
  ],
];

/**
 * Explains why a time or range is ambiguous and what to write instead. Returns undefined if it is
 * not ambiguous.
 */
export function ambiguousTimeMessage(text: string): string | undefined {
  const typed = normaliseTimeText(text.slice(0, 1000));
  const zone = zoneAbbreviation(typed);
  if (zone !== undefined) {
    return l10n.t(
      '{0} is not supported: time zone abbreviations are ambiguous. Write a UTC offset (+01:00, UTC-7), leave it out for UTC, or write “local” for the time of this machine.',
      zone,
    );
  }
  for (const [form, describe] of ambiguousForms) {
    for (const [found, ...parts] of typed.matchAll(form)) {
      const message = describe(found, ...parts);
      if (message !== undefined) return message;
    }
  }
  return undefined;
}
