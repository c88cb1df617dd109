/** Languages for month and weekday names. No name means different months in two of them. */
const languages = 'en de de-AT fr es ja it pt nl sv da nb zh ko'.split(' ');

interface CalendarNames {
  /** The names of each month, January first. */
  readonly months: readonly (readonly string[])[];
  readonly weekdays: readonly string[];
}

/** Cached, because building it is far slower than a lookup. */
let known: CalendarNames | undefined;

/** The month (1 to 12) for a name, or for an unambiguous prefix of three or more letters. */
export function parseMonthName(word: string): number | undefined {
  const name = normaliseName(word);
  if (/^mr[zt]$/.test(name)) return 3; // as Windows shortens März and maart
  if (name.length < 3) return undefined;
  known ??= buildCalendarNames();
  const found = known.months.flatMap((names, index) =>
    names.some((one) => one.startsWith(name)) ? index + 1 : [],
  );
  return found.length === 1 ? found[0] : undefined;
}

/** Whether a word is the whole name of a month. */
export function isMonthName(word: string): boolean {
  known ??= buildCalendarNames();
  return known.months.flat().includes(normaliseName(word));
}

/** Whether a word names a day of the week: `Donnerstag`, `Do`, `木`. */
export function isWeekday(word: string): boolean {
  const name = normaliseName(word);
  if (/^[a-z]?$/.test(name)) return false;
  known ??= buildCalendarNames();
  return known.weekdays.some((one) => one.startsWith(name));
}

function buildCalendarNames(): CalendarNames {
  const [months = [], weekdays = []] = [
    { month: 'long' } as const,
    { weekday: 'long' } as const,
  ].map((part) =>
    languages.map((language) => new Intl.DateTimeFormat(language, { ...part, timeZone: 'UTC' })),
  );
  return {
    months: Array.from({ length: 12 }, (_, month) =>
      months.map((format) => normaliseName(format.format(Date.UTC(2026, month)))),
    ),
    weekdays: Array.from({ length: 7 }, (_, day) =>
      weekdays.map((format) => normaliseName(format.format(Date.UTC(2026, 0, 1 + day)))),
    ).flat(),
  };
}

/** Lower case, without accents or dots. */
function normaliseName(word: string): string {
  return word
    .normalize('NFD')
    .replace(/[^\p{L}]/gu, '')
    .toLowerCase();
}
