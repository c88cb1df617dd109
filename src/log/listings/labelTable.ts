import * as l10n from '@vscode/l10n';
import { csvRecord, type Separator } from '../containers/csv/csvRecord';
import type { ExactNumber } from '../text/exactNumber';
import { printable } from '../text/printable';
import { handleIn } from './listedMembers';
import type { ListedKey, Listing } from './listing';

const separators: readonly Separator[] = [',', ';', '\t'];
const handleTitle = /^(?:key[-_ ]?)?(?:handle|reference)$/i;
const labelTitle = /^(?:key[-_ ]?)?label$/i;

/** A title and empty rows may precede the header. */
const maxRowsAbove = 10;
const maxHeadLength = 4096;

interface Header {
  readonly separator: Separator;
  readonly handle: number;
  readonly label: number;
  /** Its row, from 1. */
  readonly row: number;
}

function* rowsOf(text: string, separator: Separator): Generator<readonly string[], void> {
  for (let at = 0; at < text.length;) {
    const record = csvRecord(text, at, true, separator);
    if (record === undefined) return;
    yield record.cells.map(({ start, end, quoted }) =>
      quoted ? text.slice(start, end).replaceAll('""', '"') : text.slice(start, end).trim(),
    );
    at = record.next;
  }
}

/** Finds the header of a `handle,label` table at the start of a text. */
export function labelHeader(text: string): Header | undefined {
  const head = text.slice(0, maxHeadLength);
  if (!/label/i.test(head)) return undefined;
  for (const separator of separators) {
    let row = 0;
    for (const cells of rowsOf(head, separator)) {
      if (++row > maxRowsAbove) break;
      const titles = cells.map((cell) => cell.trim().replace(/\s/g, ' '));
      // Our own tables have such columns too.
      if (titles[0] === 'table' || titles.some((title) => /^opcode$/i.test(title))) break;
      const handle = titles.findIndex((title) => handleTitle.test(title));
      const label = titles.findIndex((title) => labelTitle.test(title));
      if (handle >= 0 && label >= 0) return { separator, handle, label, row };
    }
  }
  return undefined;
}

/** Undoes a spreadsheet's number formats: `262,152`, `262 152`, `262152.00`, `'262152`, `="262152"`. */
function plainNumber(cell: string): string {
  const text = cell.trim().replace(/^'|^="(.*)"$/, '$1');
  const whole = text.replace(/[.,]0{1,2}$/, '');
  return /^\d{1,3}(?:[,.'’\s]\d{3})+$/.test(whole) ? whole.replace(/\D/g, '') : whole;
}

export function readLabelTable(text: string, header: Header): Listing {
  const keys: ListedKey[] = [];
  let [row, bad, firstRow, firstCell] = [0, 0, 0, ''];
  for (const cells of rowsOf(text, header.separator)) {
    const { [header.handle]: cell = '', [header.label]: label = '' } = cells;
    if (++row <= header.row || cell + label === '' || handleTitle.test(cell)) continue;
    const handle = handleIn(plainNumber(cell));
    if (handle !== undefined)
      keys.push({ handle, source: 'table', facts: label === '' ? {} : { label } });
    else if (bad++ === 0) [firstRow, firstCell] = [row, cell];
  }
  const problems: string[] = [];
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
  const doubtful = withTwoLabels(keys);
  if (doubtful.size > 0)
    problems.push(
      l10n.t(
        'handles with more than one label are left out: {0}. The first is {1}. For a reused handle, save a table for each date.',
        doubtful.size,
        String([...doubtful][0]),
      ),
    );
  const sure = keys.filter(({ handle }) => !doubtful.has(handle));
  return {
    keys: sure,
    pages: [],
    users: [],
    problems,
    isClientLog: false,
    looksLikeClientLog: false,
  };
}

function withTwoLabels(keys: readonly ListedKey[]): ReadonlySet<ExactNumber> {
  const named = keys.filter(({ facts }) => facts.label !== undefined);
  const labels = new Map(named.map(({ handle, facts }) => [handle, facts.label]));
  return new Set(
    named.flatMap(({ handle, facts }) => (labels.get(handle) === facts.label ? [] : [handle])),
  );
}
