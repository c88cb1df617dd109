import type { SenderNeed } from '../../answers/logSet/senderNeed';
import type { Irregularity } from '../../log/table/irregularity';
import type { EventFormat } from '../../log/print/eventTemplate';
import type { LocatedClientLine } from '../../answers/input/clientBatch';
import type { Batch } from '../../answers/input/eventBatch';
import { csvCell, csvHeader, formatCsvEvent, formatSenderCells } from '../../log/export/csv';
import { jsonString } from '../../log/export/jsonText';
import { formatNdjsonEvent, formatSenderMembers } from '../../log/export/ndjson';
import { formatClientJson } from '../../log/client/lines/clientJson';
import { formatClientCsv } from '../../log/client/lines/clientCsv';
import type { LabelAt } from '../../log/event/keyLabel';

/** An output format for events. A batch's rows are requested in ascending runs. */
export interface OutputFormat extends EventFormat {
  /** The header, given the first events to be printed, or the first client lines if there are none. */
  head(batch: Batch, from: number, to: number): string;
  /** Marks the line of an event that arrived late. */
  late?(line: string): string;
  /** Formats a client line, including the newline. For `ahead`, see `formatLocalIso`. */
  client(line: LocatedClientLine, ahead?: number): string;
  /** Whether the header was for client lines alone: time, level and message. */
  readonly isClientOnly?: boolean;
  /** Whether it prints what to do about a client line. */
  readonly showsRemedies?: true;
  /** Whether it prints local time. */
  readonly isLocal?: boolean;
  /** Whether it prints who sent each command. */
  readonly needsWho: boolean;
  /** Whether it also prints the login behind that name, and the original of a replicated event. */
  readonly needsEvidence?: true;
  /** Whether it prints the labels that `useLabels` gives it. */
  readonly showsLabels?: boolean;
  useLabels?(labelAt: LabelAt): void;
  /** The irregularities that are visible in the output and need no warning. */
  readonly shows: readonly Irregularity[];
  /** Formats stray text as a line. Undefined if the format cannot show it. */
  readonly between: ((text: string, line: number | undefined) => string) | undefined;
}

/** JSON and CSV keep unrecognised lines. */
const otherLines = ['other-text', 'other-label'] as const;

/** The public JSON format, one event per line. */
export const ndjsonFormat: OutputFormat = {
  shows: otherLines,
  needsWho: false,
  showsRemedies: true,
  printName: jsonString,
  head: () => '',
  cells: (event, text, origin) => [
    { text: `${formatNdjsonEvent(event, text, origin)}\n`, width: 0 },
  ],
  client: ({ line, source }) => `${formatClientJson(line, source)}\n`,
  between: undefined,
};

export const csvFormat: OutputFormat = {
  shows: otherLines,
  needsWho: false,
  showsRemedies: true,
  printName: csvCell,
  head: () => csvHeader(),
  cells: (event, text, origin) => [{ text: formatCsvEvent(event, text, origin), width: 0 }],
  client: ({ line, source }) => formatClientCsv(line, source),
  between: undefined,
};

/** `--who` selects version 2 of the JSON format, and appends columns to CSV. */
export const ndjsonWhoFormat: OutputFormat = {
  ...ndjsonFormat,
  needsWho: true,
  needsEvidence: true,
  printWho: formatSenderMembers,
};

export const csvWhoFormat: OutputFormat = {
  ...csvFormat,
  head: () => csvHeader(true),
  client: ({ line, source }) => formatClientCsv(line, source, true),
  needsWho: true,
  needsEvidence: true,
  printWho: formatSenderCells,
};

/** What a format shows of each event's sender. Raw output has no format. */
export function senderShownBy(format: OutputFormat | undefined): SenderNeed['shows'] {
  if (format?.needsWho !== true) return 'nothing';
  return format.needsEvidence === true ? 'name and login' : 'name';
}
