/**
 * Compares archives with the same logs as .gz files, in few large and in many small members.
 * node out/test/bench/archives.js [BUNDLE_FOLDER]
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { archiveForms, packArchive } from '../fixtures/archives';
import { writeBusyCluster } from './fixtures/busyYear';
import { amount, isTrial, mediansInTurn } from './measure';
import { countWords, printTable, runBench, timeWords } from './report';
import { cliFile, runProcess } from './wholeProcess';

const shapes = [
  { bytes: amount(300e6, 1e5), memberBytes: Infinity },
  { bytes: amount(10e6, 1e5), memberBytes: 5000 },
];
const commands = isTrial ? ['summary'] : ['summary', 'audit'];
const forms = ['gz', ...archiveForms];
const rounds = 3;
const maxRatio = 2;

/** Writes a cluster in each form, and returns the number of members. */
async function writeForms(folder: string, bytes: number, memberBytes: number): Promise<number> {
  const plain = path.join(folder, 'plain');
  writeBusyCluster(plain, bytes);
  mkdirSync(path.join(folder, 'logs.gz'));
  const members: [string, Buffer][] = [];
  for (const name of readdirSync(plain)) {
    const log = readFileSync(path.join(plain, name));
    for (let from = 0, to; from < log.length; from = to) {
      to = log.indexOf('\nTime:', Math.min(from + memberBytes, log.length)) + 1 || log.length;
      members.push([`${name}.${String(members.length).padStart(6, '0')}`, log.subarray(from, to)]);
    }
  }
  for (const [name, content] of members)
    writeFileSync(path.join(folder, 'logs.gz', `${name}.gz`), gzipSync(content));
  for (const form of archiveForms)
    writeFileSync(path.join(folder, `logs.${form}`), await packArchive(form, members));
  return members.length;
}

runBench(async () => {
  const rows: string[][] = [];
  for (const { bytes, memberBytes } of shapes) {
    const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
    try {
      const members = await writeForms(folder, bytes, memberBytes);
      for (const command of commands) {
        const timerFor = (form: string) => () =>
          runProcess(process.execPath, [cliFile, command, `${folder}/logs.${form}`], 'ignore')!.ms;
        const runs = Object.fromEntries(forms.map((form) => [form, timerFor(form)]));
        const [gz = NaN, ...others] = Object.values(mediansInTurn(runs, rounds));
        rows.push([
          `${command}, ${countWords(bytes / 1e6)} MB in ${countWords(members)} files`,
          timeWords(gz),
          ...others.map((ms) => (ms / gz).toFixed(2)),
          others.every((ms) => ms <= maxRatio * gz) ? 'met' : '**not met**',
        ]);
      }
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }
  console.log('## Archives\n');
  console.log(`Time, and its ratio to .gz files; medians of ${rounds} runs in turn.\n`);
  printTable(['What', ...forms, `At most ${maxRatio}`], rows);
});
