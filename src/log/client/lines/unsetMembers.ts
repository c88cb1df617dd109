/** `"failed":0` and `"retry":false` deny what their names say, so a search for a word skips those names. */

/** A quote as it is, within a JSON string, within a CSV cell, or as .NET escapes it. */
const quote = String.raw`\\{0,7}"{1,2}|\\u0022`;
const unsetValues = [
  'false',
  'null',
  // In the text of a pattern, `\0` stands for any digit, and so may be 0.
  String.raw`[0\0](?:\.[0\0]+)?`,
  // An empty string, in the same quotes as the name.
  String.raw`\1\1`,
  String.raw`\[\s*\]`,
  String.raw`\{\s*\}`,
];
const unsetName = new RegExp(
  String.raw`(${quote})[^"\\]{1,256}(?=\1\s*:\s*(?:${unsetValues.join('|')})(?![\w.\0]))`,
  'g',
);

/** A JSON record without the names of its members that are false, 0, null or empty. */
export function withoutUnsetNames(record: string): string {
  return record.replace(unsetName, '$1');
}
