/**
 * Times indexing a 1 GB file end to end against alternative tools, all from the page cache.
 * node out/test/bench/index.js [BUNDLE_FOLDER, default out/test]
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, cpus, hostname, tmpdir } from 'node:os';
import * as path from 'node:path';
import { auditEvents, certificateEvents } from './fixtures/auditLog';
import { writeLog } from './fixtures/writeLog';
import { lnavArguments } from './lnav';
import { amount, mediansInTurn } from './measure';
import { countWords, printReport, runBench, timeWords, type Figure } from './report';
import { runProcess } from './wholeProcess';

const bytes = amount(1_000_000_000, 1_000_000);
/** lnav needs a minute for the whole file, so measure its rate on a part. */
const lnavBytes = amount(100_000_000, 100_000);
const certificateBytes = amount(200_000_000, 200_000);
/** Production bundles give realistic startup times. */
const bundles = path.resolve(process.argv[2] ?? path.join(__dirname, '..'));
const seed = 20_210_304;
const rounds = 5;
const maxFirstMs = 20;
const maxRowBytes = 40;

/** What test/bench/indexFileOnce.ts prints. */
interface IndexRun {
  readonly events: number;
  readonly firstMs: number;
  readonly firstEvents: number;
  readonly totalMs: number;
  readonly bytesAnEvent: number;
  readonly decodeMs: number;
}

function indexFile(file: string, ...args: readonly string[]): IndexRun & { readonly ms: number } {
  const { ms, output } = runProcess(process.execPath, [
    path.join(bundles, 'bench/indexFileOnce.js'),
    file,
    ...args,
  ])!;
  return { ...(JSON.parse(output) as IndexRun), ms };
}

function indexBench(): void {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const file = path.join(folder, 'audit.log');
    const part = path.join(folder, 'part.log');
    const certificates = path.join(folder, 'certificates.log');
    writeLog(file, auditEvents(seed), bytes);
    writeLog(part, auditEvents(seed), lnavBytes);
    writeLog(certificates, certificateEvents(seed), certificateBytes, '\n');
    measure(folder, file, part, certificates);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function measure(folder: string, file: string, part: string, certificates: string): void {
  const lnav = lnavArguments(folder, part);
  const isInstalled = (command: string): boolean =>
    runProcess(command, ['--version']) !== undefined;
  const command =
    (name: string, ...args: readonly string[]) =>
    (): number =>
      runProcess(name, args)!.ms;
  const runs: IndexRun[] = [];
  const subjects: Record<string, () => number> = {
    index: () => {
      const run = indexFile(file);
      runs.push(run);
      return run.ms;
    },
    wc: command('wc', '-l', file),
    alone: () => indexFile(file, '0').ms,
    decode: () => indexFile(file, 'decode').decodeMs,
    certificates: () => indexFile(certificates, '0').totalMs,
    ...(isInstalled('lnav') ? { lnav: command('lnav', ...lnav) } : {}),
  };
  const ms: Readonly<Record<string, number>> = mediansInTurn<string>(subjects, rounds);
  const missing = ['lnav'].filter((name) => ms[name] === undefined);
  const last = runs[runs.length - 1]!;
  const medianOf = (of: (run: IndexRun) => number): number =>
    runs.map(of).sort((a, b) => a - b)[Math.floor(runs.length / 2)]!;
  const rate = (size: number, time: number): string =>
    `${timeWords(time)} (${countWords(size / 1000 / time)} MB/s)`;
  const index = ms.index!;
  const beside = (what: string, time: number): Figure => ({
    what: `Index of ${countWords(bytes / 1e6)} MB, a process`,
    measured: rate(bytes, index),
    beside: { what, measured: rate(bytes, time), ratio: index / time },
  });
  const firstMs = medianOf(({ firstMs: first }) => first);
  const decodeMs = ms.decode!;
  const lnavRatio = ms.lnav === undefined ? 0 : (ms.lnav / lnavBytes / index) * bytes;
  printReport(
    'Index of a file',
    [
      `${countWords(bytes)} bytes, ${countWords(last.events)} events of both generations, seed ${seed}, in the page cache; medians of ${rounds} runs in turn, whole processes.`,
      `${hostname()}: ${availableParallelism()} cores, ${cpus()[0]?.model ?? 'unknown'}.`,
      ...(missing.length === 0 ? [] : [`Not installed here: ${missing.join(', ')}.`]),
    ],
    [
      beside('`wc -l`', ms.wc!),
      ...(ms.lnav === undefined
        ? []
        : [
            {
              what: `Index of ${countWords(bytes / 1e6)} MB, a process`,
              measured: rate(bytes, index),
              beside: {
                what: `\`lnav -n\` with a format, ${countWords(lnavBytes / 1e6)} MB`,
                measured: rate(lnavBytes, ms.lnav),
                ratio: 1 / lnavRatio,
              },
            },
          ]),
      beside('the same in one thread', ms.alone!),
      {
        what: `First ${countWords(last.firstEvents)} events, from opening`,
        measured: timeWords(firstMs),
        goal: { words: `at most ${maxFirstMs} ms`, met: firstMs <= maxFirstMs },
      },
      {
        what: 'Columns of the index, for one event',
        measured: `${last.bytesAnEvent.toFixed(1)} B`,
        beside: {
          what: 'its text',
          measured: `${(bytes / last.events).toFixed(0)} B`,
          ratio: (last.bytesAnEvent * last.events) / bytes,
        },
        goal: { words: `at most ${maxRowBytes} B`, met: last.bytesAnEvent <= maxRowBytes },
      },
      {
        what: 'Read and decode one event anywhere in the file, after 4,000 others',
        measured: timeWords(decodeMs),
      },
      {
        what: `Certificate events, ${countWords(certificateBytes / 1e6)} MB, in one thread`,
        measured: rate(certificateBytes, ms.certificates!),
      },
    ],
  );
}

runBench(indexBench);
