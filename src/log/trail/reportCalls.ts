/**
 * The file of an evidence export that has the calls of its report. They say nothing about the time between them, so no
 * release may take it for a trail. Every release finds records under any key and in any string, by their `eventSource`,
 * and takes a bare `eventName` for the trace of an unreadable log. So an entry has both in one member, `action`.
 */
import { looksLikeClientLog } from '../client/lines/looksLikeClientLog';
import { hasEventTrace } from '../containers/notes/eventTraces';
import { plainName } from '../containers/fields/fieldNames';
import { type JsonMembers, textsAt } from '../containers/json/parsedJson';
import { escapeUnprintable } from '../export/jsonText';
import { callCell } from '../reference/trailEvents';

/** Without the word `eventVersion`, a reader takes the error of a refused call for that of a client. */
const header =
  '"format":"cloudhsm-report-calls/1","omitted":"eventVersion, and all other members that an audit does not read"';

export function beginsReportCalls(head: string): boolean {
  return /^\s*\{\s*"format"\s*:\s*"cloudhsm-report-calls\//.test(head);
}

/** @param records as `formatKeptRecord` returns them */
export function formatReportCalls(records: readonly string[]): string {
  return `{${header},"calls":[\n${records.map(formatEntry).join(',\n')}\n]}\n`;
}

function formatEntry(json: string): string {
  const record = JSON.parse(json) as JsonMembers;
  const [source = ''] = textsAt(record, 'eventSource');
  const [name = ''] = textsAt(record, 'eventName');
  const action = `${source.replace(/\.amazonaws\.com$/, '')}:${name}`;
  const rest = Object.entries(record).filter(
    ([own]) => !/^event(?:source|name)$/.test(plainName(own)),
  );
  const entry = { action, ...Object.fromEntries(rest) };
  return escapeUnprintable(JSON.stringify(entry, encodeImitation));
}

/** A caller chooses names and parameters. One that imitates a record or a log is percent-encoded, letters too. */
function encodeImitation(_name: string, value: unknown): unknown {
  if (typeof value !== 'string') return value;
  const imitatesCall = /event.?source/i.test(value) || callCell.test(`"${value}"`);
  const imitatesLog =
    /[\r\n]/.test(value) || hasEventTrace(value) || looksLikeClientLog(`${header} ${value}`);
  if (!imitatesCall && !imitatesLog) return value;
  const bytes = new TextEncoder().encode(value);
  return Array.from(bytes, (byte) => `%${byte.toString(16).padStart(2, '0')}`).join('');
}
