import { statSync } from 'node:fs';
import * as path from 'node:path';
import { mediansInTurn } from './measure';
import { countWords, printReport, timeWords, type Figure } from './report';
import { runProcess } from './wholeProcess';

/** Shell commands to compare. */
export interface Comparison {
  readonly ours: string;
  readonly theirs?: string;
  /** The file to state a rate for. */
  readonly rate?: { readonly of: string };
}

/** Times whole processes in turn, and prints each beside its alternative. */
export function printComparisons(
  title: string,
  inputs: string,
  compared: readonly Comparison[],
  folder: string,
  rounds = 5,
): void {
  if (runProcess('sh', ['-c', ':']) === undefined)
    throw new Error('This bench needs sh, grep and awk. On Windows, run it in Git Bash or WSL.');
  const program = process.argv[2];
  const cli =
    program === undefined
      ? path.join(__dirname, '../../src/cli/main.js')
      : path.join(program, 'cli.js');
  // `check` exits with 1 if it has findings.
  const run = (script: string): number =>
    runProcess('sh', [
      '-c',
      `{ ${script.replace('cloudhsm-logs', `'${process.execPath}' '${cli}'`)}; } > /dev/null || [ $? = 1 ]`,
    ])!.ms;
  const scripts = compared.flatMap(({ ours, theirs = [] }) => [`cloudhsm-logs ${ours}`, theirs]);
  const ms = mediansInTurn<string>(
    Object.fromEntries(scripts.flat().map((script) => [script, () => run(script)])),
    rounds,
  );
  const shown = (script: string): string =>
    `\`${script.replaceAll(`${folder}/`, '').replace(/(?<=^awk ')[^']+/, '…')}\``;
  printReport(
    title,
    [`${inputs}; whole processes, output to /dev/null, medians of ${rounds} runs in turn.`],
    compared.map(({ ours, theirs, rate }): Figure => {
      const its = ms[`cloudhsm-logs ${ours}`]!;
      const beside = theirs === undefined ? undefined : ms[theirs]!;
      const pace = rate && statSync(rate.of).size / 1000 / its;
      return {
        what: shown(ours),
        measured: timeWords(its) + (pace === undefined ? '' : ` (${countWords(pace)} MB/s)`),
        ...(theirs !== undefined &&
          beside !== undefined && {
            beside: { what: shown(theirs), measured: timeWords(beside), ratio: its / beside },
          }),
      };
    }),
  );
}
