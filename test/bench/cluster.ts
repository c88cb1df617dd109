/**
 * Times the command line on 1 GB of a busy cluster, printed as real HSMs print it.
 * node out/test/bench/cluster.js [BUNDLE_FOLDER]
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { printComparisons } from './comparisons';
import { writeBusyCluster } from './fixtures/busyYear';
import { amount } from './measure';
import { countWords, runBench } from './report';

const bytes = amount(1e9, 5e5);
const rounds = 3;
const commands = ['check', 'decode --format ndjson', 'decode --format csv', 'decode', 'state'];

runBench(() => {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const logs = path.join(folder, 'cluster');
    const { events } = writeBusyCluster(logs, bytes);
    printComparisons(
      'A busy cluster',
      `A year of three HSMs with tabs: ${countWords(bytes / 1e6)} MB, ${countWords(events)} events`,
      [
        { ours: `summary ${logs}`, theirs: `wc -l ${logs}/*` },
        ...commands.map((command) => ({ ours: `${command} ${logs}` })),
        { ours: `audit ${logs}`, theirs: `cloudhsm-logs state ${logs}` },
      ],
      folder,
      rounds,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
