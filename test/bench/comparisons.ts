import { statSync } from 'node:fs';
import { mediansInTurn } from './measure';
import { countWords, printReport, timeWords, type Figure } from './report';
import { cliFile, runProcess } from './wholeProcess';

/** Shell commands to compare. */
export interface Comparison {
  readonly ours: string;
  readonly theirs?: string;
  /** The file to state a rate for. */
  readonly rate?: { readonly of: string };
}

/** Runs a shell script in which `cloudhsm-logs` is the build under test. @returns its time in ms */
export function timeScript(script: string, nodeOptions: readonly string[] = []): number {
  const cli = [process.execPath, ...nodeOptions, cliFile].map((arg) => `'${arg}'`).join(' ');
  // `check` exits with 1 if it has findings.
  const whole = `{ ${script.replace('cloudhsm-logs', cli)}; } > /dev/null || [ $? = 1 ]`;
  const run = runProcess('sh', ['-c', whole]);
  if (run === undefined)
    throw new Error('This bench needs sh, grep and awk. On Windows, run it in Git Bash or WSL.');
  return run.ms;
}

/** Times whole processes in turn, and prints each beside its alternative. */
export function printComparisons(
  title: string,
  inputs: string,
  compared: readonly Comparison[],
  folder: string,
  rounds = 5,
): void {
  const scripts = compared.flatMap(({ ours, theirs = [] }) => [`cloudhsm-logs ${ours}`, theirs]);
  const ms = mediansInTurn<string>(
    Object.fromEntries(scripts.flat().map((script) => [script, () => timeScript(script)])),
    rounds,
  );
  const formatScript = (script: string): string =>
    `\`${script.replaceAll(`${folder}/`, '').replace(/(?<=^awk ')[^']+/, '…')}\``;
  printReport(
    title,
    [`${inputs}; whole processes, output to /dev/null, medians of ${rounds} runs in turn.`],
    compared.map(({ ours, theirs, rate }): Figure => {
      const oursMs = ms[`cloudhsm-logs ${ours}`]!;
      const beside = theirs === undefined ? undefined : ms[theirs]!;
      const pace = rate && statSync(rate.of).size / 1000 / oursMs;
      return {
        what: formatScript(ours),
        measured: timeWords(oursMs) + (pace === undefined ? '' : ` (${countWords(pace)} MB/s)`),
        ...(theirs !== undefined &&
          beside !== undefined && {
            beside: {
              what: formatScript(theirs),
              measured: timeWords(beside),
              ratio: oursMs / beside,
            },
          }),
      };
    }),
  );
}
