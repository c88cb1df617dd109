/** Times the command line end to end on a 1 GB client log, against `wc -l`. */
import {
  appendFileSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { clientLogLines, containerLines } from '../fixtures/clientLines';
import { amount, mediansInTurn } from './measure';
import { countWords, printReport, runBench, timeWords, type Figure } from './report';
import { runProcess } from './wholeProcess';

const size = amount(1_000_000_000, 100_000);
/** The file repeats one part ten times, too few for a unique line to be learned. */
const copies = 10;
const rounds = 1;
const commands = ['summary', 'decode --format ndjson', 'decode --format csv', 'decode'];

/** @returns the number of lines */
function writeLog(file: string, log: Iterator<string, never>): number {
  let lines = 0;
  for (let bytes = 0; bytes < size / copies; lines += 100) {
    const text = Array.from({ length: 100 }, () => `${log.next().value}\n`).join('');
    appendFileSync(file, text);
    bytes += text.length;
  }
  const part = readFileSync(file);
  for (let copy = 1; copy < copies; copy++) appendFileSync(file, part);
  return lines * copies;
}

function clientBench(title: string, generated: Iterator<string, never>): void {
  const cli = path.join(process.argv[2] ?? 'dist', 'cli.js');
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const log = path.join(folder, 'client.log');
    const lines = writeLog(log, generated);
    const bytes = statSync(log).size;
    const peak = path.join(folder, 'peak');
    writeFileSync(
      `${peak}.js`,
      `process.on('exit', () => require('fs').writeFileSync('${peak}', String(process.resourceUsage().maxRSS)));`,
    );
    const peakKb = new Map<string, number>();
    const run = (command: string): number => {
      const { ms } = runProcess('sh', [
        '-c',
        `'${process.execPath}' -r '${peak}.js' '${cli}' ${command} '${log}' > /dev/null`,
      ])!;
      peakKb.set(command, Number(readFileSync(peak, 'utf8')));
      return ms;
    };
    const ms = mediansInTurn<string>(
      {
        wc: () => runProcess('wc', ['-l', log])!.ms,
        ...Object.fromEntries(commands.map((command) => [command, () => run(command)])),
      },
      rounds,
    );
    printReport(
      title,
      [
        `${countWords(bytes)} bytes, ${countWords(lines)} lines; output to /dev/null, one run each.`,
      ],
      commands.map((command): Figure => {
        const own = ms[command]!;
        const rate = bytes / 1000 / own;
        const ratio = own / ms.wc!;
        return {
          what: `\`${command}\``,
          measured: `${timeWords(own)} (${countWords(rate)} MB/s), ${countWords(peakKb.get(command)! / 1024)} MB of memory`,
          beside: { what: '`wc -l`', measured: timeWords(ms.wc!), ratio },
          goal:
            command === 'summary'
              ? { words: 'at most 3 times', met: ratio <= 3 }
              : { words: 'at least 500 MB/s', met: rate >= 500 },
        };
      }),
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

runBench(() => {
  clientBench('A debug log of the client', clientLogLines(1));
  clientBench('The output of a container', containerLines(1));
});
