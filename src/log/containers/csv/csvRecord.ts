/** Spreadsheets use `;` in locales with a decimal comma, and tabs in text files. */
export const separators = [',', ';', '\t'] as const;
/** A database's shell draws its tables with `|`. */
export type Separator = (typeof separators)[number] | '|';

/** The range of a cell's text, excluding quotes. */
export interface CsvCell {
  readonly start: number;
  readonly end: number;
  /** If true, quotes inside the cell are doubled. */
  readonly quoted: boolean;
}

/** A CSV record and the offset of the next one. */
export interface CsvRecord {
  readonly cells: readonly CsvCell[];
  readonly next: number;
  /**
   * Set if the last cell has no closing quote: `cut` at the end of the text, `csv` if another
   * record follows.
   */
  readonly lost?: 'cut' | 'csv';
}

/**
 * Parses the record at `start` (RFC 4180, with any line ending and separator).
 * Recovers from a missing closing quote in two ways. A quote followed by more text is taken to open
 * a cell of the next record. In an overlong cell, a line that looks like the start of a record ends
 * this one.
 * @returns undefined if more input is needed
 */
export function parseCsvRecord(
  text: string,
  start: number,
  ended: boolean,
  separator: Separator,
): CsvRecord | undefined {
  const cells: CsvCell[] = [];
  for (let at = start; ;) {
    let stop: number;
    if (text[at] === '"') {
      const quote = closingQuote(text, at + 1);
      // A final quote may be the first of an escaped pair.
      const isOpen = quote === undefined || quote + 1 === text.length;
      if (isOpen && !ended && text.length - at < maxCellLength) return undefined;
      const isClosed = quote !== undefined && isCellEnd(text, quote + 1, separator);
      if (!isClosed || quote - at > maxCellLength) {
        // Search only this cell, to stay linear.
        const cell = text.slice(at, quote);
        const line = quote === undefined || isClosed ? 0 : cell.lastIndexOf('\n') + 1;
        const next = at + (findRecordStart(cell) ?? line);
        if (next > at) {
          cells.push({ start: at + 1, end: next - 1, quoted: true });
          return { cells, next, lost: 'csv' };
        }
      }
      if (quote === undefined) {
        if (!ended) return undefined;
        cells.push({ start: at + 1, end: text.length, quoted: true });
        return { cells, next: text.length, lost: 'cut' };
      }
      if (quote + 1 === text.length && !ended) return undefined;
      stop = cellEnd(text, quote + 1, separator);
      // Text after a stray quote belongs to the cell.
      cells.push({ start: at + 1, end: isClosed ? quote : stop, quoted: true });
    } else {
      stop = cellEnd(text, at, separator);
      cells.push({ start: at, end: stop, quoted: false });
    }
    if (text[stop] === separator) {
      at = stop + 1;
      continue;
    }
    if (stop === text.length) return ended ? { cells, next: stop } : undefined;
    if (text[stop] === '\r' && stop + 1 === text.length && !ended) return undefined;
    const next = text[stop] === '\r' && text[stop + 1] === '\n' ? stop + 2 : stop + 1;
    return { cells, next };
  }
}

/** The records of a whole text, each with its own text and that of its cells. */
export function* parseCsvRows(
  text: string,
  separator: Separator,
): Iterable<Pick<CsvRecord, 'lost'> & { readonly cells: string[]; readonly text: string }> {
  for (
    let at = 0, record;
    at < text.length && (record = parseCsvRecord(text, at, true, separator));
  ) {
    const cells = record.cells.map(({ start, end, quoted }) =>
      quoted ? text.slice(start, end).replaceAll('""', '"') : text.slice(start, end).trim(),
    );
    yield { ...record, cells, text: text.slice(at, (at = record.next)) };
  }
}

/** Longer than any HSM event. A longer cell has probably lost its closing quote. */
const maxCellLength = 1 << 16;

/** A typical first cell: a Logs Insights or console timestamp, a log group, or an HSM's stream. */
const recordStart =
  /\n(?:\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:\.\d{1,9})?Z?|\d{13}|\d{12}:[^\s,;"]{1,512}|hsm-[a-z0-9]{1,64})[,;\t]/;

/** Offset of the first later line in a cell that looks like the start of a record. */
function findRecordStart(cell: string): number | undefined {
  const index = cell.search(recordStart);
  return index < 0 ? undefined : index + 1;
}

function isCellEnd(text: string, at: number, separator: Separator): boolean {
  return at === text.length || text[at] === separator || text[at] === '\r' || text[at] === '\n';
}

const cellStops: Readonly<Record<Separator, RegExp>> = {
  ',': /[,\r\n]/g,
  ';': /[;\r\n]/g,
  '\t': /[\t\r\n]/g,
  '|': /[|\r\n]/g,
};

function cellEnd(text: string, at: number, separator: Separator): number {
  const stop = cellStops[separator];
  stop.lastIndex = at;
  return stop.test(text) ? stop.lastIndex - 1 : text.length;
}

function closingQuote(text: string, from: number): number | undefined {
  for (let at = text.indexOf('"', from); at >= 0; at = text.indexOf('"', at + 2)) {
    if (text[at + 1] !== '"') return at;
  }
  return undefined;
}
