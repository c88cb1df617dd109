/**
 * Times `checkpoint` and `verify` of 1 GB beside `sha256sum` and `summary`, and measures their memory
 * beside that of `check`.
 * node out/test/bench/verify.js [BUNDLE_FOLDER]
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { busyHsm, writeBusyYear } from './fixtures/busyYear';
import { amount, mediansInTurn } from './measure';
import { PeakMemory } from './peakMemory';
import { type Figure, printReport, ratio, runBench, sizeWords, timeWords } from './report';
import { cliFile, runProcess } from './wholeProcess';

const rounds = 3;
const maxRatio = 3;

function verifyBench(folder: string): void {
  const log = path.join(folder, `${busyHsm}.log`);
  const saved = path.join(folder, 'checkpoint.json');
  writeBusyYear(log, amount(1e9, 2e6));
  const memory = new PeakMemory(folder);
  const nodeArgs = [...memory.nodeOptions, cliFile];
  const run =
    (command: string, ...args: readonly string[]) =>
    (): number => {
      const result = runProcess(process.execPath, [...nodeArgs, command, log, ...args]);
      if (command === 'checkpoint') writeFileSync(saved, result?.output ?? '');
      memory.note(command);
      return result?.ms ?? NaN;
    };
  const ms = mediansInTurn(
    {
      sha256sum: () =>
        (runProcess('sha256sum', [log]) ?? runProcess('shasum', ['-a', '256', log]))?.ms ?? NaN,
      summary: run('summary'),
      checkpoint: run('checkpoint'),
      verify: run('verify', '--against', saved),
    },
    rounds,
  );
  // The log has a gap, for which `check` exits with 1.
  const { status } = spawnSync(process.execPath, [...nodeArgs, 'check', log], { stdio: 'ignore' });
  if (status !== 0 && status !== 1) throw new Error(`check: exit code ${status}`);
  memory.note('check');
  const [both, ofCheck] = [ms.sha256sum + ms.summary, memory.of('check')];
  const figures = (['checkpoint', 'verify'] as const).flatMap((command): Figure[] => {
    const peak = memory.of(command);
    return [
      {
        what: `\`${command}\``,
        measured: timeWords(ms[command]),
        beside: ratio(ms[command], '`sha256sum` plus `summary`', both),
        goal: { words: `at most ${maxRatio} times`, met: ms[command] <= maxRatio * both },
      },
      {
        what: `\`${command}\`, peak memory`,
        measured: sizeWords(peak),
        beside: { what: '`check`', measured: sizeWords(ofCheck), ratio: peak / ofCheck },
        goal: { words: 'no more', met: peak <= ofCheck },
      },
    ];
  });
  printReport(
    'Checkpoints',
    [
      `${sizeWords(statSync(log).size)}: a year of a busy HSM, whose checkpoint has ${sizeWords(statSync(saved).size)}. Whole processes, medians of ${rounds} runs in turn.`,
    ],
    figures,
  );
}

runBench(() => {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    verifyBench(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
