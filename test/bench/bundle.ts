/**
 * Measures bundle sizes and activation time in fresh processes.
 * node out/test/bench/bundle.js [BUNDLE_FOLDER, default dist]
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { projectRoot } from '../host/projectPaths';
import type { Activation } from './activateOnce';
import { amount, median } from './measure';
import { printReport, runBench, sizeWords, timeWords, type Figure } from './report';
import { runProcess } from './wholeProcess';

const processes = amount(15, 1);
const maxActivationMs = 10;
/** The budget for JavaScript loaded before a log is open. */
const maxBytes = 60_000;
/** The baseline cost of loading any file. */
const emptyExtension = "'use strict';\nexports.activate = () => {};\n";

function measureActivation(file: string): Activation {
  const script = path.join(__dirname, 'activateOnce.js');
  const result = runProcess(process.execPath, [script, file])!;
  return JSON.parse(result.output) as Activation;
}

function sizeFigures(folder: string): readonly Figure[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.js'))
    .sort()
    .map((name) => {
      const content = readFileSync(path.join(folder, name));
      const zipped = gzipSync(content, { level: 9 }).length;
      return {
        what: `Size of \`dist/${name}\``,
        measured: sizeWords(content.length),
        beside: {
          what: 'with gzip',
          measured: sizeWords(zipped),
          ratio: content.length / zipped,
        },
      };
    });
}

function startFigures(folder: string, empty: string): readonly Figure[] {
  const bundle = path.join(folder, 'extension.js');
  const ours: Activation[] = [];
  const theirs: Activation[] = [];
  for (let round = 0; round < processes; round++) {
    ours.push(measureActivation(bundle));
    theirs.push(measureActivation(empty));
  }
  const figure = (what: string, of: (activation: Activation) => number): Figure => {
    const [own, reference] = [median(ours.map(of)), median(theirs.map(of))];
    return {
      what,
      measured: timeWords(own),
      beside: {
        what: 'an extension that does nothing',
        measured: timeWords(reference),
        ratio: own / reference,
      },
    };
  };
  const totalMs = ({ loadMs, activateMs }: Activation): number => loadMs + activateMs;
  const files = [...new Set(ours.flatMap((start) => start.files))];
  const bytes = files.reduce((sum, file) => sum + statSync(path.join(folder, file)).size, 0);
  return [
    figure('Load `extension.js`', ({ loadMs }) => loadMs),
    figure('`activate()`', ({ activateMs }) => activateMs),
    {
      ...figure('Load and activate', totalMs),
      goal: {
        words: `under ${maxActivationMs} ms`,
        met: median(ours.map(totalMs)) < maxActivationMs,
      },
    },
    {
      what: `JavaScript loaded by it (${files.join(', ')})`,
      measured: sizeWords(bytes),
      goal: { words: `under ${sizeWords(maxBytes)}`, met: bytes < maxBytes },
    },
  ];
}

function bundleBench(): void {
  const folder = path.resolve(projectRoot, process.argv[2] ?? 'dist');
  const scratch = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const empty = path.join(scratch, 'extension.js');
    writeFileSync(empty, emptyExtension);
    printReport(
      'Bundles and activation',
      [
        `Production bundles. Times are medians of ${processes} fresh processes each, in turn, over a stand-in for the`,
        '`vscode` module; the start of Node itself is not in them.',
      ],
      [...sizeFigures(folder), ...startFigures(folder, empty)],
    );
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

runBench(bundleBench);
