/**
 * Times `audit` of 1 GB of random events beside `state` and `wc -l`, measures its memory, and checks
 * that its time grows no faster than the number of exceptions and incidents.
 * node out/test/bench/verdict.js [BUNDLE_FOLDER]
 */
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { smallCluster } from '../fixtures/cluster/clusterStory';
import { auditEvents } from './fixtures/auditLog';
import { writeLog } from './fixtures/writeLog';
import { amount, mediansInTurn } from './measure';
import { PeakMemory } from './peakMemory';
import { countWords, printReport, ratio, runBench, sizeWords, timeWords } from './report';
import { cliFile, runProcess } from './wholeProcess';

const rounds = 3;
const maxBesideState = 1.3;
const maxBesideWc = 50;
const maxBytes = 900e6;
const exceptions = amount(2000, 5);
const growth = 10;

/**
 * Writes a log of exports, each an incident of its own, and rules with an exception for every other key.
 * @returns the arguments of `audit`
 */
function writeLogWithExceptions(name: string, count: number): readonly string[] {
  const cluster = smallCluster(1, false);
  const [hsm] = cluster.hsms;
  const client = cluster.connect(hsm).logIn('payments_app');
  for (let key = 0; key < 2 * count; key++) {
    cluster.pass(7 * 3600);
    client.exportKey(1000 + key, 77);
  }
  const rules = {
    levels: { 'key-exported': 'high' },
    exceptions: Array.from({ length: count }, (_, at) => ({
      rule: 'key-exported',
      where: { by: 'payments_app', key: 1000 + 2 * at },
      reason: 'Escrow',
      until: '2100-01-01',
    })),
  };
  writeFileSync(`${name}.log`, hsm!.events.map(({ text }) => `${text}\n\n`).join(''));
  writeFileSync(`${name}.json`, JSON.stringify(rules));
  return ['--rules', `${name}.json`, `${name}.log`];
}

function verdictBench(folder: string): void {
  const log = path.join(folder, 'random.log');
  writeLog(log, auditEvents(20_210_304), amount(1e9, 2e6));
  const memory = new PeakMemory(folder);
  const run =
    (name: string, ...args: readonly string[]) =>
    (): number => {
      const result = runProcess(
        process.execPath,
        [...memory.nodeOptions, cliFile, ...args],
        'ignore',
      );
      memory.note(name);
      return result?.ms ?? NaN;
    };
  const ms = mediansInTurn(
    {
      wc: () => runProcess('wc', ['-l', log])?.ms ?? NaN,
      state: run('state', 'state', log),
      audit: run('audit', 'audit', log),
      few: run('few', 'audit', ...writeLogWithExceptions(path.join(folder, 'few'), exceptions)),
      many: run(
        'many',
        'audit',
        ...writeLogWithExceptions(path.join(folder, 'many'), growth * exceptions),
      ),
    },
    rounds,
  );
  const [peak, ofState] = [memory.of('audit'), memory.of('state')];
  printReport(
    'The verdict',
    [
      `${sizeWords(statSync(log).size)} of random events. Whole processes, medians of ${rounds} runs in turn.`,
    ],
    [
      {
        what: '`audit`',
        measured: timeWords(ms.audit),
        beside: ratio(ms.audit, '`state`', ms.state),
        goal: {
          words: `at most ${maxBesideState} times`,
          met: ms.audit <= maxBesideState * ms.state,
        },
      },
      {
        what: '`audit`',
        measured: timeWords(ms.audit),
        beside: ratio(ms.audit, '`wc -l`', ms.wc),
        goal: { words: `at most ${maxBesideWc} times`, met: ms.audit <= maxBesideWc * ms.wc },
      },
      {
        what: '`audit`, peak memory',
        measured: sizeWords(peak),
        beside: { what: '`state`', measured: sizeWords(ofState), ratio: peak / ofState },
        goal: { words: `at most ${sizeWords(maxBytes)}`, met: peak <= maxBytes },
      },
      {
        what: `\`audit\` with ${countWords(growth * exceptions)} exceptions and as many incidents`,
        measured: timeWords(ms.many),
        beside: ratio(ms.many, `${countWords(exceptions)} of each`, ms.few),
        goal: { words: `at most ${growth} times`, met: ms.many <= growth * ms.few },
      },
    ],
  );
}

runBench(() => {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    verdictBench(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
