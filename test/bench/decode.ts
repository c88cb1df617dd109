/** Times the index and decoder on a 50 MB log. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { AuditLog } from '../../src/log/table/auditLog';
import { auditLogOfSize } from './fixtures/auditLog';
import { scanLines } from './lineScan';
import { amount, mediansInTurn, timerFor } from './measure';
import { countWords, printReport, ratio, runBench, timeWords, type Figure } from './report';
import { runProcess } from './wholeProcess';

const bytes = amount(50_000_000, 100_000);
const seed = 20_210_304;
const rounds = 5;
const maxTableBytes = 40;

/** Decodes every event. The return value stops V8 from optimising the work away. */
function decodeAll(log: AuditLog): number {
  let fields = 0;
  for (let row = 0; row < log.length; row++) fields += log.event(row).fields.length;
  return fields;
}

/** `812 ms (62 MB/s, 190,123 events/s)`. */
function speedWords(ms: number, events: number): string {
  const seconds = ms / 1000;
  return `${timeWords(ms)} (${countWords(bytes / 1e6 / seconds)} MB/s, ${countWords(events / seconds)} events/s)`;
}

/** Compares the index and decoder with a simple scanner, in process. */
function inProcessFigures(text: string, events: number): readonly Figure[] {
  const log = AuditLog.of(text);
  if (log.length !== events) throw new Error(`The index has ${log.length} events, not ${events}.`);
  const ms = mediansInTurn(
    {
      index: timerFor(() => AuditLog.of(text)),
      decode: timerFor(() => decodeAll(log)),
      scan: timerFor(() => scanLines(text)),
    },
    rounds,
  );
  const scan = 'Line-by-line scan in JavaScript';
  const tableBytes = log.table.byteLength / log.length;
  return [
    {
      what: 'Index (`AuditLog.of`)',
      measured: speedWords(ms.index, events),
      beside: {
        what: scan,
        measured: speedWords(ms.scan, events),
        ratio: ms.index / ms.scan,
      },
    },
    {
      what: 'Decode every event',
      measured: speedWords(ms.decode, events),
      beside: {
        what: scan,
        measured: speedWords(ms.scan, events),
        ratio: ms.decode / ms.scan,
      },
    },
    {
      what: 'Decode one event',
      measured: timeWords(ms.decode / events),
      beside: {
        what: scan,
        measured: timeWords(ms.scan / events),
        ratio: ms.decode / ms.scan,
      },
    },
    {
      what: 'Columns of the index, for one event',
      measured: `${countWords(tableBytes)} B`,
      beside: {
        what: 'its text',
        measured: `${countWords(text.length / events)} B`,
        ratio: tableBytes / (text.length / events),
      },
      goal: { words: `at most ${maxTableBytes} B`, met: tableBytes <= maxTableBytes },
    },
  ];
}

/** Compares a process that reads and indexes the file with `wc -l`. */
function processFigure(file: string, events: number): Figure {
  const ms = mediansInTurn(
    {
      index: () => runProcess(process.execPath, [path.join(__dirname, 'indexOnce.js'), file])!.ms,
      wc: () => runProcess('wc', ['-l', file])!.ms,
    },
    rounds,
  );
  return {
    what: 'Index as a process: `node` starts, reads, indexes',
    measured: speedWords(ms.index, events),
    beside: ratio(ms.index, '`wc -l`', ms.wc),
  };
}

function decodeBench(): void {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const file = path.join(folder, 'audit.log');
    const { text: written, events } = auditLogOfSize(bytes, seed);
    writeFileSync(file, written);
    // Read it back from disk: V8 represents concatenated strings differently.
    const text = readFileSync(file, 'utf8');
    printReport(
      'Index and decode',
      [
        `${countWords(text.length)} bytes, ${countWords(events)} events of both generations, seed ${seed}; medians of ${rounds} runs in turn.`,
      ],
      [...inProcessFigures(text, events), processFigure(file, events)],
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

runBench(decodeBench);
