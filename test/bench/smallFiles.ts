/**
 * Compares an archive from Firehose with the same records in three files. CLOUDHSM_BENCH_FILES sets its size.
 * node out/test/bench/smallFiles.js [BUNDLE_FOLDER]
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { zipOf } from '../fixtures/archives';
import { writeFirehoseArchive } from './fixtures/firehoseArchive';
import { amount, milliseconds } from './measure';
import { PeakMemory } from './peakMemory';
import { countWords, printTable, runBench, timeWords } from './report';
import { cliFile, runProcess } from './wholeProcess';

const fileCount = amount(Number(process.env.CLOUDHSM_BENCH_FILES ?? 30_000), 20);
const maxTimeRatio = 3;
const maxMemoryRatio = 2;
const tasks = [
  { name: 'audit', args: [cliFile, 'audit'] },
  { name: 'audit of a zip', args: [cliFile, 'audit'], input: 'many.zip' },
  { name: 'summary', args: [cliFile, 'summary'] },
  { name: 'decode', args: [cliFile, 'decode'] },
  { name: 'explorer, without a window', args: [path.join(__dirname, 'exploreOnce.js')] },
];

function measure(folder: string, args: readonly string[], input: string) {
  const memory = new PeakMemory(folder);
  const all = [...memory.nodeOptions, ...args, path.join(folder, input)];
  const { ms } = runProcess(process.execPath, all, 'ignore')!;
  memory.note(input);
  const bytes = memory.of(input);
  return { ms, bytes, text: `${timeWords(ms)}, ${Math.round(bytes / 1e6)} MB` };
}

runBench(() => {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const files = writeFirehoseArchive(folder, fileCount);
    writeFileSync(path.join(folder, 'many.zip'), zipOf(files));
    const readingMs = milliseconds(() => {
      for (const [name] of files) gunzipSync(readFileSync(path.join(folder, 'many', name)));
    });
    const rows = tasks.map(({ name, args, input = 'many' }) => {
      const [few, many] = [measure(folder, args, 'few'), measure(folder, args, input)];
      const [time, memory] = [many.ms / (few.ms + readingMs), many.bytes / few.bytes];
      const goal = time <= maxTimeRatio && memory <= maxMemoryRatio ? 'met' : '**not met**';
      return [
        name,
        many.text,
        few.text,
        time.toFixed(1),
        memory.toFixed(1),
        name === 'audit' ? goal : '',
      ];
    });
    console.log('## Small files\n');
    console.log(
      `One run each. Reading and unpacking the files takes ${timeWords(readingMs)}, which the time ratio adds to 3 files.\n`,
    );
    const goal = `At most ${maxTimeRatio} and ${maxMemoryRatio}`;
    printTable(
      ['What', `${countWords(files.length)} files`, '3 files', 'Time ratio', 'Memory ratio', goal],
      rows,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
