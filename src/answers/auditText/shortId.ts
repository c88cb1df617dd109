import type { Verdict } from '../../cluster/findings/verdict';

/** Fewer characters could match an incident by accident. */
export const minShortIdLength = 4;

/** The shortest unique suffix of an id, of at least four characters. */
export function shortId(id: string, { incidents }: Pick<Verdict, 'incidents'>): string {
  // An end that begins with a hyphen would look like an option.
  const isUnclear = (end: string): boolean =>
    end.startsWith('-') || incidents.some((one) => one.id !== id && one.id.endsWith(end));
  let length = minShortIdLength;
  while (length < id.length && isUnclear(id.slice(-length))) length++;
  return id.slice(-length);
}
