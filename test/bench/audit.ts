/**
 * Times `audit` and `count` beside `state` on 50 MB of envelope encryption, and checks that its time stays linear
 * where many refused logins precede many exports.
 * node out/test/bench/audit.js [BUNDLE_FOLDER]
 */
import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { smallCluster } from '../fixtures/cluster/clusterStory';
import { keyList, verboseKey } from '../fixtures/listings';
import { knownClusters } from '../fixtures/workloads/knownClusters';
import { writeCluster } from '../fixtures/workloads/recipe';
import { amount, mediansInTurn } from './measure';
import {
  countWords,
  printReport,
  ratio,
  runBench,
  sizeWords,
  timeWords,
  type Figure,
} from './report';
import { cliFile, runProcess } from './wholeProcess';

const rounds = 5;
const formats = ['text', 'html', 'md', 'sarif'] as const;
const maxRatio = 1.5;
const attempts = amount(8000, 50);
/** How many times larger the second log of refusals is. Quadratic time would take its square. */
const growth = 4;
/** The most that a cluster holds. */
const listedKeys = amount(16_666, 50);
const maxListingMs = 500;

function run(...args: readonly string[]): () => number {
  return () => runProcess(process.execPath, [cliFile, ...args])?.ms ?? NaN;
}

/** Writes the logs of a user who is refused `count` times, logs in, and exports as often. */
function writeRefusals(folder: string, count: number): string {
  const cluster = smallCluster(1, false);
  const [hsm] = cluster.hsms;
  for (let left = count; left > 0; left--) cluster.tryPassword('payments_app', hsm!);
  const client = cluster.connect(hsm).logIn('payments_app');
  for (let key = 1; key <= count; key++) client.exportKey(1000 + key, 77);
  return writeLogs(folder, cluster);
}

function writeLogs(folder: string, cluster: ReturnType<typeof smallCluster>): string {
  mkdirSync(folder);
  for (const { name, events } of cluster.hsms)
    writeFileSync(
      path.join(folder, `${name}.log`),
      events.map(({ text }) => `${text}\n\n`).join(''),
    );
  return folder;
}

/** Writes the logs of a cluster that creates `listedKeys` keys, and a verbose list of them. */
function writeLogsAndKeyList(folder: string): { readonly logs: string; readonly listing: string } {
  const cluster = smallCluster(1, false);
  const client = cluster.connect(cluster.hsms[0]).logIn('payments_app');
  const keys = Array.from({ length: listedKeys }, (_, at) =>
    verboseKey(client.makeTokenKey(), `tenant-${at}`, 'payments_app'),
  );
  const listing = `${folder}-keys.json`;
  writeFileSync(listing, keyList(keys));
  return { logs: writeLogs(folder, cluster), listing };
}

function auditBench(): void {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const recipe = knownClusters.find(({ name }) => name === 'envelope-encryption')!;
    const files = writeCluster(
      recipe.generate({ scale: amount(3, 0.02) }),
      path.join(folder, 'envelope'),
    );
    const audit = (format: string): (() => number) => run('audit', '--format', format, ...files);
    const { logs, listing } = writeLogsAndKeyList(path.join(folder, 'listed'));
    const ms = mediansInTurn(
      {
        unlisted: run('audit', logs),
        listed: run('audit', logs, listing),
        state: run('state', ...files),
        text: audit('text'),
        html: audit('html'),
        md: audit('md'),
        sarif: audit('sarif'),
        count: run('count', '--by', 'who,what', '--per', 'month', ...files),
        few: run('audit', writeRefusals(path.join(folder, 'few'), attempts)),
        many: run('audit', writeRefusals(path.join(folder, 'many'), growth * attempts)),
      },
      rounds,
    );
    const figures = formats.map((format): Figure => ({
      what: `\`audit --format ${format}\``,
      measured: timeWords(ms[format]),
      beside: ratio(ms[format], '`state`', ms.state),
      goal: { words: `at most ${maxRatio} times`, met: ms[format] <= maxRatio * ms.state },
    }));
    const size = files.reduce((sum, file) => sum + statSync(file).size, 0);
    printReport(
      'Audit',
      [
        `${sizeWords(size)} of envelope encryption over 90 days. Whole processes, medians of ${rounds} runs in turn.`,
      ],
      [
        ...figures,
        {
          what: `\`audit\` with a list of ${countWords(listedKeys)} verbose keys`,
          measured: timeWords(ms.listed),
          beside: ratio(ms.listed, 'without it', ms.unlisted),
          goal: {
            words: `at most ${timeWords(maxListingMs)} more`,
            met: ms.listed <= ms.unlisted + maxListingMs,
          },
        },
        {
          what: '`count --by who,what --per month`',
          measured: timeWords(ms.count),
          beside: ratio(ms.count, '`state`', ms.state),
          goal: { words: 'no longer', met: ms.count <= ms.state },
        },
        {
          what: `\`audit\` of ${countWords(growth * attempts)} refused logins, then as many exports`,
          measured: timeWords(ms.many),
          beside: ratio(ms.many, `${countWords(attempts)} of each`, ms.few),
          goal: { words: `at most ${growth} times`, met: ms.many <= growth * ms.few },
        },
      ],
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

runBench(auditBench);
