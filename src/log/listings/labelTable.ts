import * as l10n from '@vscode/l10n';
import { looksLikeClientLog } from '../client/lines/looksLikeClientLog';
import { parseCsvRows, type Separator, separators as ofCsv } from '../containers/csv/csvRecord';
import { parseCellInteger } from '../containers/fields/spreadsheetValues';
import { type ExactNumber, parseKeyHandle } from '../text/exactNumber';
import { printable } from '../text/printable';
import { type ListedKey, type Listing, noListing } from './listing';

/** A space stands for any run of blanks and bars, as in a script's output or in Markdown. */
type Delimiter = Separator | ' ';

const separators: readonly Delimiter[] = [...ofCsv, ' '];
const handleTitle = /^(?:key[-_ ]?)?(?:handle|ref|reference)$/i;
const labelTitle = /^(?:key[-_ ]?)?label$/i;

const alignedTitles = /(?:handle|ref|reference)(?: {2}|\t| ?\|)|(?: {2}|\t|\| ?)label/i;

/** A title and empty rows may precede the header. */
const maxRowsAbove = 10;
const maxHeadLength = 4096;

interface Header {
  readonly separator: Delimiter;
  readonly handle: number;
  readonly label: number;
  /** The number of rows above the first key. */
  readonly row: number;
  /** Whether the columns were recognised by their content, for lack of titles. */
  readonly isGuessed?: true;
}

function* splitRows(text: string, separator: Delimiter): Generator<readonly string[], void> {
  if (separator !== ' ') for (const { cells } of parseCsvRows(text, separator)) yield cells;
  else
    for (const [line] of text.matchAll(/^.*$(?:\r\n)?/gm))
      yield (line.match(/"[^"]*"|[^\s|]+/g) ?? [])
        .filter((cell) => !/^:?-{2,}:?$/.test(cell))
        .map((cell) => cell.replace(/^"(.*)"$/, '$1'));
}

/** Finds the columns of a table of handles and labels at the start of a text. */
export function findLabelHeader(text: string): Header | undefined {
  // A raw log has handles too, and trying each separator takes longer than reading a small one.
  if (/^\s*Time: .{24}, usecs:/.test(text)) return undefined;
  const head = text.slice(0, maxHeadLength);
  const named = /label/i.test(head) ? findTitledColumns(head) : undefined;
  if (named !== undefined || !handleRow.test(head.slice(0, 1024))) return named;
  const whole = head.length < text.length ? head.slice(0, head.lastIndexOf('\n')) : head;
  const guessed = separators.map((one) => guessColumns(whole, one)).find(Boolean);
  return guessed && !looksLikeClientLog(head) ? guessed : undefined;
}

/** A number of the size of a key handle. Counts and ports are smaller, and times far larger. */
const likelyHandle = String.raw`(?:0x[\da-f]{5,16}|[1-9]\d{5,7})`;
const handleRow = new RegExp(
  String.raw`^[| "']{0,4}${likelyHandle}["']?[,;\s]|[,;\t ]["']?${likelyHandle}["' |,;]{0,4}\r?$`,
  'im',
);
const handleCell = new RegExp(`^${likelyHandle}$`, 'i');

/** An empty row, or the fence of a Markdown block. */
function isBlank(cells: readonly string[]): boolean {
  return /^(?:```)?$/.test(cells.join(''));
}

/** Recognises a table without usable titles by its two columns: one of handles and one of text. */
function guessColumns(head: string, separator: Delimiter): Header | undefined {
  const rows: (readonly string[])[] = [];
  let above = 0;
  let hasHeader = false;
  for (const cells of splitRows(head, separator)) {
    const isTitle = rows.length === 0 && !cells.some((cell) => parseKeyHandle(cell) !== undefined);
    if (isTitle && ++above > maxRowsAbove) return undefined;
    if (isTitle) hasHeader = cells.filter(Boolean).length === 2;
    if (isTitle || isBlank(cells)) continue;
    if (cells.length < 2 || cells.slice(2).join('') !== '') return undefined;
    rows.push(cells);
  }
  const [handle, other] = [0, 1].filter((at) =>
    rows.every((cells) => parseKeyHandle(cells[at] ?? '') !== undefined),
  );
  if (handle === undefined || other !== undefined) return undefined;
  const likely = rows.map((cells) => cells[handle] ?? '').filter((cell) => handleCell.test(cell));
  // Below another header, decimal numbers may be anything.
  const isHandles =
    likely.length * 2 >= rows.length &&
    (!hasHeader || likely[0]?.startsWith('0x') === true || /handle|\bref/i.test(head));
  return isHandles
    ? { separator, handle, label: 1 - handle, row: above, isGuessed: true }
    : undefined;
}

function findTitledColumns(head: string): Header | undefined {
  for (const separator of separators) {
    let row = 0;
    for (const cells of splitRows(head, separator)) {
      if (++row > maxRowsAbove) break;
      const titles = cells.map((cell) => cell.trim().replace(/\s/g, ' '));
      // Our own tables have such columns too.
      if (titles[0] === 'table' || titles.some((title) => /^opcode$/i.test(title))) break;
      const handle = titles.findIndex((title) => handleTitle.test(title));
      const label = titles.findIndex((title) => labelTitle.test(title));
      // A sentence may have both words. A table aligns its columns.
      if (separator === ' ' && cells.length > 2 && !alignedTitles.test(head)) continue;
      if (handle >= 0 && label >= 0) return { separator, handle, label, row };
    }
  }
  return undefined;
}

/** Undoes a spreadsheet's number formats: `262,152`, `262 152`, `262152.00`, `'262152`, `="262152"`. */
function plainNumber(cell: string): string {
  const text = cell.trim().replace(/^'|^="(.*)"$/, '$1');
  return parseCellInteger(text.replaceAll('’', "'")) ?? text;
}

export function readLabelTable(text: string, header: Header, isCut: boolean): Listing {
  const keys: ListedKey[] = [];
  let row = 0;
  let bad = 0;
  let firstRow = 0;
  let firstCell = '';
  for (const cells of splitRows(text, header.separator)) {
    const { [header.handle]: cell = '', [header.label]: label = '' } = cells;
    if (++row <= header.row || isBlank([cell, label]) || handleTitle.test(cell)) continue;
    const handle = parseKeyHandle(plainNumber(cell));
    if (handle !== undefined)
      keys.push({ handle, source: 'table', facts: label === '' ? {} : { label } });
    else if (bad++ === 0) [firstRow, firstCell] = [row, cell];
  }
  const problems = isCut ? [l10n.t('it is cut off, so labels may be missing. Save it again.')] : [];
  if (header.isGuessed)
    problems.push(
      l10n.t(
        'column {0} is read as key handles and column {1} as labels. To be sure, title the columns “handle” and “label”.',
        header.handle + 1,
        header.label + 1,
      ),
    );
  if (bad > 0)
    problems.push(
      l10n.t(
        'rows without a valid handle are left out: {0}. The first is row {1}, with “{2}”. Write a handle as 262152 or 0x40008.',
        bad,
        firstRow,
        printable(firstCell, 40),
      ),
    );
  else if (keys.length === 0) problems.push(l10n.t('this table of labels has no rows.'));
  const doubtful = findAmbiguousHandles(keys);
  if (doubtful.size > 0)
    problems.push(
      l10n.t(
        'handles with more than one label are left out: {0}. The first is {1}. For a reused handle, save a table for each date.',
        doubtful.size,
        String([...doubtful][0]),
      ),
    );
  const sure = keys.filter(({ handle }) => !doubtful.has(handle));
  return { ...noListing, keys: sure, problems };
}

function findAmbiguousHandles(keys: readonly ListedKey[]): ReadonlySet<ExactNumber> {
  const named = keys.filter(({ facts }) => facts.label !== undefined);
  const labels = new Map(named.map(({ handle, facts }) => [handle, facts.label]));
  return new Set(
    named.flatMap(({ handle, facts }) => (labels.get(handle) === facts.label ? [] : [handle])),
  );
}
