import { csvHeader, csvLine, whoCells, whoColumns } from '../../audit/export/csv';
import { ndjsonLine, whoMembers } from '../../audit/export/ndjson';
import { clientJson } from '../../client/clientJson';
import { clientCsv } from '../client/clientRow';
import type { Format } from './format';

/** Formats for programs have a place for whatever an event holds. */
const otherLines = ['other-text', 'other-label'] as const;

/** The public JSON format, a line an event. */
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

/** The same with who sent each command: version 2 of the JSON format, and columns behind the others. */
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
