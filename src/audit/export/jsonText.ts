import { unprintable } from '../text/printable';

/** Text that needs no escaping for JSON or a terminal. */
const plain = /^[ !#-[\]-~]*$/;

/**
 * Encodes a JSON string. Control, bidi and format characters are escaped too, so the text
 * round-trips but cannot drive a terminal or hide anything.
 */
export function jsonString(text: string): string {
  if (plain.test(text)) return `"${text}"`;
  return JSON.stringify(text).replace(unprintable, escapeUnits);
}

function escapeUnits(character: string): string {
  let escaped = '';
  for (let at = 0; at < character.length; at++) {
    escaped += `\\u${character.charCodeAt(at).toString(16).padStart(4, '0')}`;
  }
  return escaped;
}

/** Builds a JSON object from already encoded values, in order. An empty object is undefined. */
export class JsonMembers {
  private text = '';

  /**
   * @param key letters only; use `addLabel` for arbitrary text
   * @param json undefined omits the member
   */
  add(key: string, json: string | undefined): this {
    if (json === undefined) return this;
    this.text += this.text === '' ? `{"${key}":${json}` : `,"${key}":${json}`;
    return this;
  }

  addString(key: string, text: string | undefined): this {
    return text === undefined ? this : this.add(key, jsonString(text));
  }

  /** Adds a member whose key comes from a log. */
  addLabel(label: string, text: string): this {
    this.text += `${this.text === '' ? '{' : ','}${jsonString(label)}:${jsonString(text)}`;
    return this;
  }

  get object(): string | undefined {
    return this.text === '' ? undefined : `${this.text}}`;
  }
}
