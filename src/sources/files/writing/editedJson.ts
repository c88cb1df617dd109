import * as l10n from '@vscode/l10n';
import { HumanError } from '../../humanError';
import { fromWindows1252, detectEncoding, decodeFileText } from '../textEncoding';

const encoders = {
  'utf-8': [(json: string) => Buffer.from(json), toWindows1252],
  'utf-16le': [(json: string) => Buffer.from(json, 'utf16le')],
  'utf-16be': [(json: string) => Buffer.from(json, 'utf16le').swap16()],
};

/**
 * Changes the text of a JSON file, and keeps its encoding and byte order mark.
 * @throws HumanError if no encoding gives the same bytes back, or whatever `change` throws
 */
export function editJsonBytes(bytes: Uint8Array, change: (text: string) => string): Buffer {
  const text = decodeFileText(bytes);
  const { name, mark } = detectEncoding(bytes);
  const encode = encoders[name].find((one) => one(text).equals(bytes.subarray(mark)));
  if (encode === undefined)
    throw new HumanError(
      l10n.t('The rules file mixes text encodings. Save it as UTF-8, and try again.'),
    );
  return Buffer.concat([bytes.subarray(0, mark), encode(change(text))]);
}

function toWindows1252(json: string): Buffer {
  const all = fromWindows1252(Uint8Array.from({ length: 256 }, (_, byte) => byte));
  return Buffer.from(Array.from(escapeNonAscii(json, all), (one) => all.indexOf(one)));
}

/** Writes the characters that are neither ASCII nor in `allowed` as `\u20ac`. */
export function escapeNonAscii(json: string, allowed: string): string {
  return json.replace(/[\x80-\uffff]/g, (one) =>
    allowed.includes(one) ? one : `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
