/** Counts events by opcode with `summary`, ripgrep and DuckDB, and checks that they agree. */
import assert from 'node:assert/strict';
import { mediansInTurn } from './measure';
import { printReport, ratio, timeFigure } from './report';
import { cliFile, runProcess } from './wholeProcess';

type Counts = Readonly<Record<string, number>>;

/** Each prints lines like `447 Opcode : CN_LOGIN (0xd)`. Grouping whole lines spares them the splitting of each. */
const rivals = [
  {
    name: 'ripgrep with awk',
    program: 'rg',
    // A literal is faster than `^Opcode`, and awk is faster than `sort | uniq -c`. With one thread,
    // ripgrep streams its lines to awk instead of holding them back until a file ends.
    script: `rg --no-config --mmap -j1 -INF Opcode *.log | LC_ALL=C awk '{n[$0]++} END {for (line in n) print n[line], line}'`,
  },
  {
    name: 'DuckDB',
    program: 'duckdb',
    // Its parallel CSV reader takes each line as one column, without sniffing or quotes.
    script: `duckdb -init /dev/null -list -noheader -separator ' ' -c "SELECT count(*), line FROM read_csv('*.log', columns={line:'VARCHAR'}, delim='|', quote='', escape='', header=false, auto_detect=false) WHERE line LIKE 'Opcode%' GROUP BY line"`,
  },
] as const;

export function countsInLines(output: string): Counts {
  const lines = output.matchAll(/^ *(\d+) Opcode\s*: (\w+)/gm);
  return Object.fromEntries(Array.from(lines, ([, count, opcode = '']) => [opcode, Number(count)]));
}

export function countsInSummary(output: string): Counts {
  const { opcodes } = JSON.parse(output) as { opcodes: { name: string; events: number }[] };
  return Object.fromEntries(opcodes.map(({ name, events }) => [name, events]));
}

/** @param folder has the logs, with so many `events` in all */
export function printOpcodeCounts(folder: string, events: number, rounds: number): void {
  const run = (script: string) => runProcess('sh', ['-c', `cd '${folder}' && ${script}`])!;
  const summary = `'${process.execPath}' '${cliFile}' summary --format json *.log`;
  const expected = countsInSummary(run(summary).output);
  assert.equal(
    Object.values(expected).reduce((sum, count) => sum + count),
    events,
  );
  const known = rivals.map((rival) => ({
    ...rival,
    version: runProcess(rival.program, ['--version'])?.output.match(/\d+(?:\.\d+)+/)?.[0],
  }));
  const installed = known.filter(({ version }) => version !== undefined);
  for (const { script } of installed) assert.deepEqual(countsInLines(run(script).output), expected);
  const scripts = [summary, ...installed.map(({ script }) => script)];
  const ms = mediansInTurn<string>(
    Object.fromEntries(scripts.map((script) => [script, () => run(script).ms])),
    rounds,
  );
  const ours = timeFigure('`summary`', ms[summary]!);
  printReport(
    'Count events by opcode',
    [
      `Whole processes, medians of ${rounds} runs in turn. Their counts are the same.`,
      ...known.map(({ program, version, script }) =>
        version === undefined
          ? `Not installed here: \`${program}\`.`
          : `${program} ${version}: \`${script}\``,
      ),
    ],
    installed.length === 0
      ? [ours]
      : installed.map(({ name, script }) => ({
          ...ours,
          beside: ratio(ms[summary]!, name, ms[script]!),
        })),
  );
}
