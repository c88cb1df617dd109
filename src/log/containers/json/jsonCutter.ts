import { findMatchEnd } from '../../text/matchAt';
import { hasHsmId } from '../../syntax/hsmId';
import type { Damage } from '../notes/describeDamage';
import { maxStartLength, recordStart, rowStart } from './recordStart';

/** A range of the text passed to `JsonCutter.cut`. */
export type JsonPiece =
  /** A value that may hold events. */
  | { readonly kind: 'value'; readonly start: number; readonly end: number }
  /** Invalid JSON, from the start of the enclosing value. */
  | {
      readonly kind: 'damage';
      readonly start: number;
      readonly end: number;
      readonly damage: Damage;
    }
  /** Non-JSON lines (`text`), or input skipped between damage and the next record (`lost`). */
  | { readonly kind: 'text' | 'lost'; readonly start: number; readonly end: number };

/** Response arrays that are streamed element by element: concatenated pages can reach gigabytes. */
const streamed = /"(?:events|results)"\s*:\s*\[/iy;
const streamedCut = /"(?:events|results)"\s*(?::\s*)?$/iy;

const maxEnvelopeLength = 1 << 16;

/** The start of a string, object or array, possibly cut off by the end of the text. */
const valueStart =
  /"|\{\s{0,64}(?:["}]|$)|\[\s{0,64}(?:["[\]{]|$|(?:-?[\d.]{1,20}|true|false|null)\s{0,64}(?:[,\]]|$))/y;
/** Where to resume after non-JSON text: a value at the start of a line. */
const lineOfValue = new RegExp(`(?<=\\n[ \\t]{0,64})(?:${valueStart.source})`, 'g');

/** The key of a member that `grep` took out of its object. */
const keyAlone = /"[^"\\\n]{1,64}"[ \t]{0,8}:/y;
const keyCut = /"[^"\\\n]{0,64}(?:"[ \t]{0,8})?$/y;

const maxRowLength = 2048;
const minEventLength = 48;
const ofEvent = /Time(?:\\t|[ \t])*:|"object_handle/;

/** Nesting limit: more than any log needs, and low enough to protect the parser's stack. */
const maxDepth = 64;

/**
 * Splits streaming JSON into the values that may hold events. They can be concatenated, one per
 * line, in an array, or in the array of an API response. The envelope is skipped.
 */
export class JsonCutter {
  /** Stack of open arrays and API responses. */
  private readonly enclosing: ('list' | 'answer')[] = [];
  /** Whether the last token in a response was a colon. */
  private afterColon = false;
  /** The members of the open response, other than its events. */
  private envelope = '';
  /** The text of the open response before its events. */
  heading = '';
  /** After damage, brackets may be unbalanced. */
  private damaged = false;
  /** Whether members have appeared outside any object. */
  private hasMembers = false;
  /** Whether the last token was a value. An array that lost its brackets still has commas. */
  private afterValue = false;
  /** While skipping invalid input, the pattern at which to resume. */
  private resumePattern: RegExp | undefined;

  /**
   * @param emit called for each piece
   * @param consumeTemplated fast path: consumes records that match a template and returns the offset after them
   * @param onPage called at the end of each response
   */
  constructor(
    private readonly emit: (piece: JsonPiece) => void,
    private readonly consumeTemplated: (at: number) => number,
    private readonly onPage?: (envelope: string) => void,
  ) {}

  /** Whether an array or response is still open. Always false after damage. */
  get isOpen(): boolean {
    return this.enclosing.length > 0 && !this.damaged;
  }

  /** Whether this character starts a record of undamaged input. */
  private startsRecord(code: string | undefined): boolean {
    const enclosing = this.enclosing.at(-1);
    if (this.damaged || this.hasMembers || enclosing === 'answer') return false;
    return code === '{' || code === '"' || (code === '[' && enclosing === 'list');
  }

  /**
   * @param text starts at the offset returned by the last call
   * @param ended whether this is the end of the input
   * @returns the offset of the unconsumed text, to be passed again with more input
   */
  cut(text: string, ended: boolean): number {
    let at = 0;
    for (;;) {
      if (this.resumePattern !== undefined) {
        this.resumePattern.lastIndex = at;
        const found = this.resumePattern.exec(text);
        const next = found?.index ?? (ended ? text.length : earliestCutStart(text, at));
        if (next > at) {
          this.emit({
            kind: this.resumePattern === lineOfValue ? 'text' : 'lost',
            start: at,
            end: next,
          });
        }
        if (found === null) return next;
        this.resumePattern = undefined;
        at = next;
      }
      at = skipSpace(text, at);
      if (at >= text.length) return at;
      const behind = this.startsRecord(text[at]) ? this.consumeTemplated(at) : at;
      this.afterValue ||= behind > at;
      const next = behind > at ? behind : this.step(text, at, ended);
      if (next === undefined) return at;
      at = next;
    }
  }

  /** @returns the next offset, or undefined if more input is needed */
  private step(text: string, at: number, ended: boolean): number | undefined {
    const enclosing = this.enclosing.at(-1);
    const code = text[at];
    const isAfterValue = this.afterValue;
    this.afterValue = false;
    if (
      code === ',' &&
      (enclosing !== undefined || this.damaged || this.hasMembers || isAfterValue)
    )
      return at + 1;
    if (code === ']' || code === '}') {
      const opened = code === ']' ? 'list' : 'answer';
      if (enclosing === opened) {
        this.heading = '';
        if (this.enclosing.pop() === 'answer') this.onPage?.(this.envelope);
        return at + 1;
      }
      if (this.damaged) return at + 1;
    }
    if (enclosing === 'answer') return this.stepInResponse(text, at, ended);
    const isInSoundList = enclosing === 'list' && !this.damaged;
    return isInSoundList ? this.value(text, at, ended) : this.stepAtTopLevel(text, at, ended);
  }

  /** Steps over other text, a stray key, a list's bracket or a value. After damage, any level may be the top. */
  private stepAtTopLevel(text: string, at: number, ended: boolean): number | undefined {
    if (!this.damaged) {
      if (findMatchEnd(valueStart, text, at) < 0) {
        this.resumePattern = lineOfValue;
        return at;
      }
      if (valueStart.lastIndex === text.length && !ended) return undefined;
    }
    if (text[at] === '"') {
      keyAlone.lastIndex = keyCut.lastIndex = at;
      if (keyAlone.test(text)) {
        this.hasMembers = true;
        return keyAlone.lastIndex;
      }
      if (!ended && keyCut.test(text)) return undefined;
    }
    if (text[at] === '[') {
      rowStart.lastIndex = at;
      // `jq -c` writes rows without a list around them, and without spaces.
      const startsRow = (this.damaged || /["1]/.test(text.charAt(at + 1))) && rowStart.test(text);
      const isRow = startsRow || isRowWithId(text.slice(at, at + maxRowLength));
      if (isRow === undefined && !ended) return undefined;
      if (!isRow) {
        this.enclosing.push('list');
        return at + 1;
      }
    }
    return this.value(text, at, ended);
  }

  /** Steps over a response's members other than its events. */
  private stepInResponse(text: string, at: number, ended: boolean): number | undefined {
    if (text[at] === ':') {
      this.afterColon = true;
      return at + 1;
    }
    const isValue = this.afterColon;
    if (!isValue && (text[at] === '{' || text[at] === '[')) {
      // The response was never closed, and another starts here.
      this.enclosing.pop();
      this.emit({ kind: 'damage', start: at, end: at, damage: 'json' });
      return at;
    }
    if (!isValue && text[at] === '"') {
      const list = this.enterEventArray(text, at, ended);
      if (list !== 'none') return list;
    }
    const end = findJsonValueEnd(text, at, ended, () => undefined);
    if (end === undefined && !ended) return undefined;
    this.afterColon = false;
    if (typeof end === 'number') {
      if (this.envelope.length < maxEnvelopeLength)
        this.envelope += text.slice(at, Math.min(end, at + 1024)) + (isValue ? ',' : ':');
      // Only tokens and streams belong here, so an event must have lost its envelope.
      if (end - at > minEventLength && ofEvent.test(text.slice(at, end))) {
        this.emit({ kind: 'value', start: at, end });
      }
      return end;
    }
    if (end === undefined) return this.fault(at, text.length, 'cut');
    return this.fault(at, end.at, end.damage);
  }

  private value(text: string, at: number, ended: boolean): number | undefined {
    /** Offset of the response's event array, once its key is found. */
    const list: { at: number | undefined | 'none' } = { at: 'none' };
    const end = findJsonValueEnd(text, at, ended, (key) => {
      if (text[at] !== '{') return undefined;
      list.at = this.enterEventArray(text, key, ended);
      return list.at === 'none' ? undefined : key;
    });
    if (list.at !== 'none') {
      const key = typeof end === 'number' ? end : at;
      // Only metadata precedes a response's events. A message there is left from a damaged record.
      if (list.at !== undefined && /"@?message"\s*:/.test(text.slice(at, key))) {
        this.emit({ kind: 'lost', start: at, end: key });
      }
      if (list.at !== undefined) this.envelope = this.heading = text.slice(at, key);
      return list.at;
    }
    if (typeof end === 'number') {
      this.emit({ kind: 'value', start: at, end });
      this.afterValue = true;
      return end;
    }
    if (end === undefined) return ended ? this.fault(at, text.length, 'cut') : undefined;
    return this.fault(at, end.at, end.damage);
  }

  /** Enters the event array whose key is at `at` and returns the offset after its bracket. */
  private enterEventArray(text: string, at: number, ended: boolean): number | undefined | 'none' {
    streamed.lastIndex = streamedCut.lastIndex = at;
    if (streamed.test(text)) {
      if (this.enclosing.at(-1) !== 'answer') this.enclosing.push('answer');
      this.enclosing.push('list');
      return streamed.lastIndex;
    }
    return !ended && streamedCut.test(text) ? undefined : 'none';
  }

  private fault(start: number, end: number, damage: Damage): number {
    this.emit({ kind: 'damage', start, end, damage });
    this.damaged = true;
    this.resumePattern = recordStart;
    return Math.max(end, start + 1);
  }
}

/** Whether a text starts with a short list of cells that has an HSM id; undefined if more input is needed. */
function isRowWithId(text: string): boolean | undefined {
  if (!/^\[\s*["\d]/.test(text)) return text.length < maxStartLength ? undefined : false;
  const end = findJsonValueEnd(text, 0, false, () => undefined);
  if (end === undefined && text.length < maxRowLength) return undefined;
  return typeof end === 'number' && hasHsmId(text.slice(0, end));
}

/** The earliest offset at which an incomplete record start could begin. */
function earliestCutStart(text: string, at: number): number {
  return Math.max(at, text.length - maxStartLength);
}

interface Fault {
  readonly at: number;
  readonly damage: Damage;
}

function skipSpace(text: string, at: number): number {
  for (; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) break;
  }
  return at;
}

const literal = /[-+.\w]+/y;
const validLiteral = /^(?:true|false|null|-?\d[-+.\deE]*)$/;

/**
 * Finds the end of the value at `start`; undefined if more input is needed.
 * @param key called with the offset of each top-level string; returning an offset stops the search
 */
export function findJsonValueEnd(
  text: string,
  start: number,
  ended: boolean,
  key: (at: number) => number | undefined,
): number | Fault | undefined {
  const open: string[] = [];
  /** First character of the previous token. */
  let behind = '';
  for (let at = start; ;) {
    at = skipSpace(text, at);
    const code = text[at];
    if (code === undefined) return undefined;
    if (code === '"') {
      if (open.length === 1 && key(at) !== undefined) return at;
      const end = findStringEnd(text, at);
      if (typeof end !== 'number') return end;
      at = end;
    } else if (code === '{' || code === '[') {
      // A bracket after a value or in place of a key starts a new record: this one was truncated.
      const isInObject = open.at(-1) === '}';
      const follows = at === start || behind === ':' || (!isInObject && /[[,]/.test(behind));
      if (!follows) return { at, damage: 'json' };
      if (open.length === maxDepth) return { at, damage: 'deep' };
      open.push(code === '{' ? '}' : ']');
      at++;
    } else if (code === '}' || code === ']') {
      if (open.pop() !== code) return { at, damage: 'json' };
      at++;
    } else if ((code === ',' || code === ':') && open.length > 0) {
      at++;
    } else {
      const end = findMatchEnd(literal, text, at);
      if (end < 0) return { at, damage: 'json' };
      if (end === text.length && !ended) return undefined;
      // Inside an object, a bad literal only spoils one member.
      if (open.length === 0 && !validLiteral.test(text.slice(at, end))) {
        return { at: end, damage: 'json' };
      }
      at = end;
    }
    if (open.length === 0) return at;
    behind = code;
  }
}

/** Finds the end of the string at `start`; undefined if more input is needed. */
export function findStringEnd(text: string, start: number): number | Fault | undefined {
  for (let from = start + 1; ;) {
    const quote = text.indexOf('"', from);
    // A raw newline means the string was truncated or lost its quote.
    const newLine = text.slice(from, quote < 0 ? text.length : quote).indexOf('\n');
    if (newLine >= 0) return { at: from + newLine, damage: 'json' };
    if (quote < 0) return undefined;
    let slashes = 0;
    while (text.charCodeAt(quote - 1 - slashes) === 0x5c) slashes++;
    if (slashes % 2 === 0) return quote + 1;
    from = quote + 1;
  }
}
