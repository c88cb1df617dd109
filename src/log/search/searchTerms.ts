import { opcodeNames } from './opcodeInput';
import { unprintable } from '../text/printable';
import type { SearchField } from './searchFields';
import { quoteSearchValue } from './searchTokens';

/** A value that needs no quotes. */
const plainValue = /^[^\s,*"“”()|]+$/;
/** Whether a name is a full HSM id. */
function isWholeHsm(name: string): boolean {
  return /^hsm-[0-9a-z]{11}$/.test(name);
}

/** The term that matches a value exactly, quoted if needed: `user:payments_app`, `user:"a b"`. */
export function formatTerm(field: SearchField | 'text', value: string | bigint | number): string {
  const text = String(value);
  if (field === 'text') return quoteSearchValue(text);
  const isPlain =
    plainValue.test(text) &&
    !text.includes('&&') &&
    !text.startsWith('//') && // `user://x` is read as an address
    text.search(unprintable) < 0 &&
    (field !== 'hsm' || isWholeHsm(text)) &&
    (field !== 'opcode' || opcodeNames.includes(text));
  return `${field}:${isPlain ? text : quoteSearchValue(text)}`;
}

/** The search term for the events of an incident, or for the lines of a client's failure. */
export function incidentTerm(id: string): string {
  return `incident:${id}`;
}
