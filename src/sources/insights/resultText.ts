import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { pluralise } from '../../log/text/quantities';
import { formatIsoRange } from '../model/timeRange';
import { type MsRange, secondMs } from '../../log/time/units';
import type { QueryResult } from './queryResultStore';
import { scannedMessage } from './queryCost';
import { tableLines } from './tableText';
import { maxDocumentCharacters } from '../model/storedEvents';

/** Missing ranges to list. */
const maxNamed = 5;

/** A rendered result: a header, notes that start with `!`, then one line per row. */
export interface ResultText {
  readonly text: string;
  /** Zero-based line of the first row. */
  readonly firstRow: number;
  /** How many rows are shown. */
  readonly rows: number;
}

/** @param locale formats the numbers in the notes */
export function renderQueryResult(result: QueryResult, locale: string): ResultText {
  const { columns, rows } = result.table;
  const lines: string[] = [];
  let characters = 0;
  for (const line of tableLines(result.table)) {
    characters += line.length + 1;
    if (characters > maxDocumentCharacters) break;
    lines.push(line);
  }
  const [header, ...rowLines] = lines;
  const notes = [...notesOf(result, locale)];
  if (rowLines.length < rows.length) {
    notes.push(
      l10n.t(
        '{0} more rows do not fit into one tab. Export the result to get all rows.',
        (rows.length - rowLines.length).toLocaleString(locale),
      ),
    );
  }
  const head = [
    ...(columns.length === 0 || header === undefined ? [] : [header]),
    ...notes.map((note) => `! ${printable(note, 2000)}`),
  ];
  return {
    text: `${[...head, ...rowLines].join('\n')}\n`,
    firstRow: head.length,
    rows: rowLines.length,
  };
}

/** A typed end time is inclusive and stored as 1 ms later. Show it as typed. */
function rangeAsTyped({ from, to }: MsRange): MsRange {
  return { from, to: to % secondMs === 0 ? to : to - 1 };
}

function* notesOf({ title, query, table }: QueryResult, locale: string): Generator<string> {
  const { statistics, rows, unread } = table;
  const count = (number: number): string => number.toLocaleString(locale);
  // Separate lines keep the range visible in a narrow window.
  yield l10n.t('{0}, of {1}', title, printable(query.logGroups.join(', '), 500));
  yield formatIsoRange(rangeAsTyped(query.range));
  const found = rows.length === 1 ? l10n.t('1 row.') : l10n.t('{0} rows.', count(rows.length));
  yield statistics === undefined
    ? found
    : l10n.t(
        '{0} {1} of {2} events matched.',
        found,
        count(statistics.recordsMatched),
        count(statistics.recordsScanned),
      );
  yield scannedMessage(statistics);
  if (rows.length === 0 && unread.length === 0) {
    yield l10n.t('Nothing matches. Widen the time range or the filter and run the query again.');
  }
  for (const { range, reason } of unread.slice(0, maxNamed)) {
    yield l10n.t('Not fully read: {0}. {1}', formatIsoRange(range), reason);
  }
  const more = unread.length - maxNamed;
  if (more > 0)
    yield pluralise(more, '1 more part was not fully read.', '{0} more parts were not fully read.');
}
