/** Fills the `{0}`, `{1}` placeholders of a localised string. */
export function filled(sentence: string, ...values: readonly (string | number)[]): string {
  return values.reduce<string>(
    // A callback, because `replace` would expand `$` patterns in a string.
    (text, value, index) => text.replace(`{${index}}`, () => String(value)),
    sentence,
  );
}

/** Formats a count: `1,234`. */
export function countText(count: number): string {
  return count.toLocaleString('en-US');
}
