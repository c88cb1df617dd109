/** Tells whether an export of `decode` can be made again, by making it again. */
import { csvColumns, csvHeader } from '../../log/export/csv';
import type { CliCommand, CommandArgs } from '../command';
import type { Io } from '../io';

const cell = '(?:(?:"[^"]*")+|[^",]+)';
/** Where an event was read, which changes when a log is renamed or compressed. A download has none. */
const locations = {
  csv: new RegExp(String.raw`^((?:${cell}?,){${csvColumns.indexOf('file')}})${cell}(?:,\d*){4},`),
  ndjson: /(,"source":)\{"file":"(?:[^"\\]|\\.)*"(?:,"(?:line|offset|length|record)":\d+)*\}/,
} as const;

/** How far an event may have moved, as when logs are merged in another order. It bounds the memory. */
const maxWaitingLines = 100_000;

/**
 * Tests whether `decode` prints every line of a CSV or NDJSON file for its operands, apart from the locations. So an edited
 * cell, a further column or an event that no log has any longer all count as a difference.
 * @param io must not list the file itself
 */
export async function repeatExport(
  file: string,
  decode: CliCommand,
  { operands, values }: CommandArgs,
  io: Io,
): Promise<'repeated' | 'differs' | 'no-export'> {
  const lines = readLines(file, io);
  try {
    const { value: first = '' } = await lines.next();
    const isCsv = first === csvHeader() || first === csvHeader(true);
    if (!isCsv && !/^\{"v":\d+,"kind":/.test(first)) return 'no-export';
    const format = isCsv ? 'csv' : 'ndjson';
    // No line has a line break inside, so one without a location equals none that has one.
    const withoutLocation = (line: string): string => line.replace(locations[format], '$1\n');
    const waiting = new Set(isCsv ? [] : [withoutLocation(first)]);
    const readAhead = async (): Promise<void> => {
      while (waiting.size < maxWaitingLines) {
        const { value } = await lines.next();
        if (value === undefined) return;
        waiting.add(withoutLocation(value));
      }
    };
    const printed = new LineCutter();
    await readAhead();
    // A client's lines have version 1 even with --who, and may come first.
    const who = first === csvHeader(true) || [...waiting].some((one) => one.startsWith('{"v":2,'));
    // A pipe can be read only once, and the events of a log group expire.
    const stored = operands.filter((one) => one !== '-' && io.identify?.(one)?.isPipe === false);
    await decode.run(
      { operands: stored, values: { format, who, stream: values.stream } },
      {
        ...io,
        complain: () => undefined,
        async write(text) {
          for (const line of printed.cut(text)) {
            if (waiting.delete(withoutLocation(line))) await readAhead();
          }
        },
      },
    );
    return waiting.size === 0 ? 'repeated' : 'differs';
  } finally {
    await lines.return(undefined);
  }
}

async function* readLines(file: string, io: Io): AsyncGenerator<string, undefined> {
  const cutter = new LineCutter();
  try {
    for await (const chunk of io.read(file)) yield* cutter.cut(chunk);
    if (cutter.rest !== '') yield cutter.rest;
  } catch {
    yield ''; // equals no line, so the file is kept
  }
}

/** Cuts chunks into lines with their line breaks, and one character for each byte. */
class LineCutter {
  rest = '';

  cut(chunk: string | Uint8Array): readonly string[] {
    const lines = Buffer.from(chunk).toString('latin1').split('\n');
    lines[0] = this.rest + (lines[0] ?? '');
    this.rest = lines.pop() ?? '';
    return lines.map((line) => `${line}\n`);
  }
}
