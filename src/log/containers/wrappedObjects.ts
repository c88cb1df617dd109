/**
 * Unwraps the inputs that are read whole, such as lists and CloudTrail records, with the parts that
 * unwrap audit events as they stream. A reader only says which objects it wants.
 */
import { countLineEnds } from '../syntax/textPositions';
import { terminalCodes } from '../text/printable';
import { isHeader } from './csv/columns';
import { parseCsvRows, type Separator, separators } from './csv/csvRecord';
import { findJsonValueEnd } from './json/jsonCutter';
import {
  leafText,
  type JsonMembers,
  asJsonMembers,
  tryParseJson,
  valuesAt,
} from './json/parsedJson';
import { stripLinePrefixes } from './lines/prefixedJson';
import { withLineFeeds } from './text/bareReturns';

export interface ObjectFilter {
  /** Text that shows these objects in any wrapping, or the header of their table. */
  readonly mark: RegExp;
  /** Whether an object is wanted. If not, its members are searched. */
  is(members: JsonMembers): boolean;
}

export interface UnwrappedObjects {
  /** The wanted objects, and the text between them. What was inside strings comes last. */
  readonly parts: readonly (JsonMembers | string)[];
  /** The other text alone. */
  readonly rest: string;
  /** The lines that hold only other text, from 1. None if the text is cut off. */
  readonly otherLines: readonly number[];
  /** Set if wanted objects may be lost: the text is cut off, or is broken in the middle. */
  readonly damage: 'cut' | 'broken' | undefined;
}

/** A JSON value, a row of a table, or the text between them. */
interface Piece {
  readonly text: string;
  readonly value?: unknown;
  readonly damage?: UnwrappedObjects['damage'];
}

/** Limits for strings in strings, and for objects in objects. */
const maxWrappings = 5;
const maxDepth = 32;

/** Finds objects behind colours and prefixes, in CSV, and under any key of JSON or JSON in strings. */
export function unwrapObjects(
  given: string,
  wanted: ObjectFilter,
  wrappings = 0,
): UnwrappedObjects {
  const pieces = splitPieces(withLineFeeds(given.replace(terminalCodes, '')), wanted.mark);
  /** The lines of the strings under each name. A collector writes one record for each line. */
  const strings = new Map<string, string>();
  const search = (value: unknown, name: string, depth: number): readonly JsonMembers[] => {
    if (typeof value === 'string')
      strings.set(name, (strings.get(name) ?? '') + (value.endsWith('\n') ? value : `${value}\n`));
    if (typeof value !== 'object' || value === null || depth > maxDepth) return [];
    const rows = athenaRows(value);
    if (rows !== undefined) return search(rows, name, depth + 1);
    const members = toRecord(value);
    if (members !== undefined && wanted.is(members)) return [members];
    return Object.entries(members ?? value).flatMap(([own, inner]) =>
      search(inner, members ? own : name, depth + 1),
    );
  };
  const found = pieces.map(({ value }) => search(value, '', 0));
  // Ansible and Logstash repeat a text under another name.
  const texts = new Map(Array.from(strings.values(), (one) => [one.replace(/\s+/g, ''), one]));
  const isWrapped = (text: string): boolean => wrappings < maxWrappings && wanted.mark.test(text);
  const hasWrapped = [...texts.values()].some(isWrapped);

  const parts: (JsonMembers | string)[] = [];
  const otherLines = new Set<number>();
  let line = 1;
  let takenLine = 0;
  let between = '';
  for (const [at, { text, value }] of pieces.entries()) {
    const objects = found[at] ?? [];
    if (objects.length > 0 || (hasWrapped && value !== undefined)) {
      for (const part of [between, ...objects]) parts.push(part);
      otherLines.delete(line);
      takenLine = line += countLineEnds(text, 0, text.length);
      between = '';
      continue;
    }
    between += text;
    for (const [index, own] of text.split('\n').entries()) {
      if (index > 0) line++;
      if (line !== takenLine && /\w/.test(own)) otherLines.add(line);
    }
  }
  parts.push(between);
  let damage = pieces.findLast((one) => one.damage)?.damage;
  for (const text of hasWrapped ? texts.values() : []) {
    const inner = isWrapped(text) ? unwrapObjects(text, wanted, wrappings + 1) : undefined;
    for (const part of inner?.parts ?? [text]) parts.push(part);
    damage ??= inner?.damage;
  }
  const rest = parts.filter((part) => typeof part === 'string').join('\n');
  return { parts, rest, otherLines: damage === 'cut' ? [] : [...otherLines], damage };
}

function splitPieces(text: string, mark: RegExp): readonly Piece[] {
  const value = tryParseJson(text);
  if (value !== undefined) return [{ text, value }];
  const rows = tablePieces(text, mark);
  if (rows !== undefined) return rows;
  const pieces = [...jsonPieces(text, mark)];
  const isLeft = pieces.some((one) => one.value === undefined && mark.test(one.text));
  return isLeft ? [...jsonPieces(stripLinePrefixes(text.split('\n')), mark)] : pieces;
}

/** The start of an object, of a list of objects or strings, or of a string with an escape. */
const valueStart = /\{\s*(?:"|$)|\[\s*["[{]|(?<=^|[\s=:])"(?=[^"\\]*\\["nr])/g;

/** Splits a text into JSON values and the text between them. Recovers intact values from a damaged one. */
function* jsonPieces(text: string, mark: RegExp): Iterable<Piece> {
  // A terminal breaks long lines anywhere, and a web page or an email indents with no-break spaces.
  const flat = text.replace(/[\n\u00a0]/g, ' ');
  const repair = (json: string): string =>
    json.replace(/[\r\n]+[ \u00a0]*\u00a0|[\r\n]+/g, '').replace(/":\u00a0/g, '":');
  const starts = new RegExp(valueStart);
  let from = 0;
  for (let start; (start = starts.exec(flat)?.index) !== undefined;) {
    const end = findJsonValueEnd(flat, start, true, () => undefined);
    const json = text.slice(start, typeof end === 'number' ? end : end?.at);
    const value =
      typeof end === 'number' ? (tryParseJson(json) ?? tryParseJson(repair(json))) : undefined;
    starts.lastIndex = start + (value === undefined ? 1 : json.length);
    if (value !== undefined) {
      yield* [{ text: text.slice(from, start) }, { text: json, value }];
      from = starts.lastIndex;
    } else if (end === undefined && !json.startsWith('"')) yield { text: '', damage: 'cut' };
    else if (mark.test(json)) yield { text: '', damage: 'broken' };
  }
  yield { text: text.slice(from) };
}

/** Where a table's header must be: in characters, and in rows. */
const maxHeadLength = 1 << 14;
const maxTitleRows = 8;
/** A short row is not cut off if it has a line end, is blank, or is a table's border or count. */
const wholeRow = /[\r\n]$|^[\s+-]*$|^\(?\d+ rows?\b/;

/** The rows of CSV, or of a table that is drawn with bars, as objects; undefined for any other text. */
function tablePieces(text: string, mark: RegExp): readonly Piece[] | undefined {
  const head = text.slice(0, maxHeadLength);
  const isNames = (cells: readonly string[]): boolean =>
    cells.length > 1 &&
    cells.every((cell) => !/["'=]|\d{4}/.test(cell)) &&
    (isHeader(cells) || cells.some((cell) => mark.test(cell)));
  const hasHeader = (one: Separator): boolean =>
    [...parseCsvRows(head, one)].slice(0, maxTitleRows).some(({ cells }) => isNames(cells));
  const [json, before = ','] = /(?:^|([,;\t]))"[^"]*""[\w-]+"" ?:/m.exec(head) ?? [];
  const all = [...separators, '|' as const];
  const separator = all.find(hasHeader) ?? all.find((one) => json && one === before);
  if (separator === undefined) return undefined;
  let names: readonly string[] = [];
  return Array.from(parseCsvRows(text, separator), ({ cells, text: row, lost }): Piece => {
    if (isNames(cells)) names = cells;
    const isCut = lost === 'cut' || (cells.length < names.length && !wholeRow.test(row));
    // Nothing escapes a bar in a value, which moves the cells after it.
    const isMoved = separator === '|' && cells.length > names.length && names.length > 0;
    const value = names === cells || isCut || isMoved ? {} : nameCells(names, cells);
    return { text: row, value, damage: isCut ? 'cut' : lost || isMoved ? 'broken' : undefined };
  });
}

function nameCells(names: readonly string[], cells: readonly string[]): JsonMembers {
  return Object.fromEntries(cells.map((cell, at) => [names[at] ?? at, cell]));
}

/** The rows of `aws athena get-query-results` as objects, if the first has the names. */
function athenaRows(list: object): readonly JsonMembers[] | undefined {
  if (!Array.isArray(list) || !Array.isArray(asJsonMembers(list[0])?.Data)) return undefined;
  const [names = [], ...rows] = list.map((row) =>
    valuesAt(row, 'Data').map((cell) => leafText(asJsonMembers(cell)?.VarCharValue) ?? ''),
  );
  return /^\w[\w,]*$/.test(names.join()) ? rows.map((cells) => nameCells(names, cells)) : undefined;
}

/** An object or a list of fields as one record, with dotted names nested; undefined for other lists. */
function toRecord(value: object): JsonMembers | undefined {
  const entries = Array.isArray(value) ? fieldsOf(value) : Object.entries(value);
  if (entries === undefined) return undefined;
  if (!entries.some(([name]) => name.includes('.')))
    return asJsonMembers(value) ?? Object.fromEntries(entries);
  const record = Object.create(null) as Record<string, unknown>;
  const created = new Set<unknown>();
  for (const [name, leaf] of entries) {
    // Splunk ends the name of a list with `{}`, and Logs Insights numbers its items.
    const [first = '', ...steps] = name.replaceAll('{}', '').split('.', maxDepth);
    let holder = record;
    let key = first;
    for (const step of steps) {
      if (!created.has(holder[key])) created.add((holder[key] = Object.create(null)));
      [holder, key] = [holder[key] as typeof record, step];
    }
    if (!created.has(holder[key])) holder[key] = leaf;
  }
  return record;
}

/** A row of Logs Insights is a list of `{field, value}`, and one of CloudTrail Lake of `{NAME: VALUE}`. */
function fieldsOf(list: readonly unknown[]): readonly (readonly [string, unknown])[] | undefined {
  const fields = new Map<string, unknown>();
  for (const item of list) {
    const { field, ...rest } = asJsonMembers(item) ?? {};
    const [only, other] = Object.entries(rest);
    if (only === undefined || other !== undefined) return undefined;
    fields.set(typeof field === 'string' ? field : only[0], only[1]);
  }
  return fields.size === list.length ? [...fields] : undefined;
}
