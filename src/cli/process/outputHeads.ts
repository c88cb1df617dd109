/** Recognises this program's own output by how it begins. */
import { columnTitle, eventColumns } from '../../log/export/decodedColumns';
import { withoutColours } from '../../log/text/printable';
import type { Io } from '../io';

/** These would be taken for a client log if they quote an error. */
const answerStarts = [
  /^From \d{4}-.* to \d{4}-/, // audit, state --compare
  /^At \d{4}-.*: .*\busers?\b/, // state
  /^(?:Events +\d|Failures of the client, in |No failure was found in )/, // summary, state
  /^Time \(.{1,40}\) +(?:Outcome|Level) /, // decode
  /^.*(?: Events +Commands|,events,commands(?:,label)?)\r?\n/, // count
  /^\{"v":\d+,"(?:at|events|result|rows|version|user|key)":/,
  /^table,\w+,\w+,/, // audit, life, state
  /^Checked [\d,]+ events?\b/, // check
  /^\S.*\n(?: {2}.*\n)* {2}(?:Source|What to do): /, // explain
];

const exportStart = /^(?:kind,time,|\{"v":\d+,"kind":)/;

/** A query chooses its own columns. Other exports of a log look alike, so only what they lack counts. */
const queryResultStarts = [
  // A table.
  /^(?:[\w(]*@\w+\)?|[@\w][^\s:]*(?: {2,}[^\s:]+)+)\r?\n/,
  // CSV. The console writes an `@` before a name, a time as a number, or an event on several lines.
  /^(?!@)[^\s:"]+\r\n(?!\d{13},|Time:)(?:[^"\r\n]|"[^"\r\n]*")*(?:\r\n|(?:"[^"\r\n]*)?$)/,
  // JSON lines, with a field or function of Logs Insights.
  /^\{(?:"[^"\n]*":"(?:[^"\\]|\\.)*",)*"(?:@message":"|\w+\([^"]*\)":"|@timestamp":"[\d-]+ )/,
];

/** The first kilobyte of a file. */
export async function readHead(file: string, io: Io): Promise<string> {
  const opened = await io.open(file);
  await opened.close();
  return withoutColours(new TextDecoder().decode(opened.head.subarray(0, 1024)));
}

export function beginsAnswer(head: string): boolean {
  return answerStarts.some((start) => start.test(head));
}

/** Whether it is decoded events as CSV or JSON lines. */
export function beginsExport(head: string): boolean {
  return exportStart.test(head);
}

export function beginsQueryResult(head: string): boolean {
  return queryResultStarts.some((start) => start.test(head));
}

/** Whether it is a table of events with any columns. */
export function hasTableHeader(head: string): boolean {
  const titles = eventColumns.map(columnTitle);
  const firstCells = head.split('\n').map((line) => line.trim().split('  ')[0] ?? '');
  return firstCells.some((cell) => titles.includes(cell) || /^Time \([^()]+\)$/.test(cell));
}
