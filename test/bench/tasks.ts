/**
 * Times the commands in docs/performance.md on 1 GB of a busy cluster, printed as real HSMs print it,
 * and on 1 GB of a client's debug log.
 * node out/test/bench/tasks.js [BUNDLE_FOLDER]
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { clientLogLines } from '../fixtures/clientLines';
import { timeScript } from './comparisons';
import { writeBusyCluster } from './fixtures/busyYear';
import { writeLargeClientLog } from './fixtures/clientLog';
import { amount, mediansInTurn } from './measure';
import { printOpcodeCounts } from './opcodeCounts';
import { PeakMemory } from './peakMemory';
import { countWords, printTable, runBench, timeWords } from './report';

const bytes = amount(1e9, 5e5);
const rounds = 3;
const commands = [
  'summary cluster',
  'check cluster',
  'decode --format ndjson cluster',
  'decode cluster',
  'audit cluster',
  'summary client.log',
  'decode client.log',
];

function printCommands(folder: string): void {
  const memory = new PeakMemory(folder);
  const timerFor = (command: string) => (): number => {
    const ms = timeScript(`cd '${folder}' && cloudhsm-logs ${command}`, memory.nodeOptions);
    memory.note(command);
    return ms;
  };
  const ms = mediansInTurn<string>(
    Object.fromEntries(commands.map((command) => [command, timerFor(command)])),
    rounds,
  );
  console.log(`Whole processes, output to /dev/null, medians of ${rounds} runs in turn.\n`);
  printTable(
    ['Command', 'Median', 'Most memory'],
    commands.map((command) => [
      `\`${command}\``,
      timeWords(ms[command]!),
      `${countWords(memory.of(command) / 1e6)} MB`,
    ]),
  );
}

runBench(() => {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const logs = path.join(folder, 'cluster');
    const { events } = writeBusyCluster(logs, bytes);
    writeLargeClientLog(path.join(folder, 'client.log'), clientLogLines(1), bytes);
    console.log(`## Everyday tasks

cluster: a year of three HSMs with tabs, ${countWords(bytes / 1e6)} MB, ${countWords(events)} events; client.log: a debug log of that size.`);
    printCommands(folder);
    printOpcodeCounts(logs, events, rounds);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
