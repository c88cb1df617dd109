import { unprintable } from '../text/printable';

/** Text that needs no escaping for JSON or a terminal. */
const plain = /^[ !#-[\]-~]*$/;

/**
 * Encodes a value as JSON. Members that are undefined are omitted. Control, bidi and format characters
 * are escaped too, so the text round-trips but cannot drive a terminal or hide anything.
 */
export function jsonString(value: unknown): string {
  if (typeof value === 'string' && plain.test(value)) return `"${value}"`;
  return escapeUnprintable(JSON.stringify(value));
}

/** Like `jsonString`, indented by `step` per level. */
export function indentedJson(value: unknown, step = '  '): string {
  // Inside strings, tabs and line breaks are escaped already.
  return JSON.stringify(value, undefined, step).replace(/[^\t\n]+/g, escapeUnprintable);
}

/** Escapes the control, bidi and format characters in one line of JSON. */
export function escapeUnprintable(json: string): string {
  // Skipping ASCII first is much faster than testing it for Unicode properties.
  return json.replace(/[^ -~]+/g, (run) => run.replace(unprintable, escapeUnits));
}

function escapeUnits(character: string): string {
  let units = '';
  for (let at = 0; at < character.length; at++) {
    units += `\\u${character.charCodeAt(at).toString(16).padStart(4, '0')}`;
  }
  return units;
}
