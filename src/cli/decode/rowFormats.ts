import { csvHeader, csvLine, whoCells, whoColumns } from '../../audit/export/csv';
import { ndjsonLine, whoMembers } from '../../audit/export/ndjson';
import { clientJson } from '../../client/clientJson';
import { clientCsv } from '../client/clientRow';
import type { Format } from './format';

/** JSON and CSV keep unrecognised lines. */
const otherLines = ['other-text', 'other-label'] as const;

/** The public JSON format, one event per line. */
export const ndjsonFormat: Format = {
  shows: otherLines,
  needsWho: false,
  head: () => '',
  cells: (batch, row) => {
    const line = ndjsonLine(batch.event(row), batch.eventText(row), batch.origin(row));
    return [{ text: `${line}\n`, width: 0 }];
  },
  client: ({ line, source }) => `${clientJson(line, source)}\n`,
  between: undefined,
};

export const csvFormat: Format = {
  shows: otherLines,
  needsWho: false,
  head: () => csvHeader(),
  cells: (batch, row) => [
    { text: csvLine(batch.event(row), batch.eventText(row), batch.origin(row)), width: 0 },
  ],
  client: clientCsv,
  between: undefined,
};

/** `--who` selects version 2 of the JSON format, and appends columns to CSV. */
export const ndjsonWhoFormat: Format = {
  ...ndjsonFormat,
  needsWho: true,
  needsEvidence: true,
  printWho: whoMembers,
};

export const csvWhoFormat: Format = {
  ...csvFormat,
  head: () => csvHeader(true),
  client: (line) => `${clientCsv(line).slice(0, -2)}${','.repeat(whoColumns.length)}\r\n`,
  needsWho: true,
  needsEvidence: true,
  printWho: whoCells,
};
