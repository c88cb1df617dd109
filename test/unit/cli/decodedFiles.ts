import { runCommand, type Content } from './fakeIo';

/** An event at the given second, or without a time. */
export function eventAt(second: number | undefined, sequence: number): string {
  const time =
    second === undefined
      ? 'Time: 03/12/26 xx:xx'
      : `Time: 03/12/26 03:12:${String(second).padStart(2, '0')}.000000, usecs:${1_773_285_120_000_000 + second * 1_000_000}`;
  return `${time}\nSequence No : 0x${sequence.toString(16)}\nOpcode : CN_LOGIN (0xd)\n\n`;
}

export const runDecode = (
  files: Readonly<Record<string, Content>>,
  ...options: readonly string[]
) => runCommand(['decode', ...options, ...Object.keys(files)], files);

interface PrintedRecord {
  readonly sequence: string;
  readonly stream?: string;
  readonly source: {
    readonly file: string;
    readonly line: number;
    readonly offset?: number;
    readonly length?: number;
    readonly record?: number;
  };
}

export function parseRecords(output: string): readonly PrintedRecord[] {
  return output
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as PrintedRecord);
}

export async function decodeSequences(
  files: Readonly<Record<string, Content>>,
): Promise<readonly number[]> {
  const { stdout } = await runDecode(files, '--format', 'ndjson');
  return parseRecords(stdout).map(({ sequence }) => Number(sequence));
}
