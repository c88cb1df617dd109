/**
 * Times the first and further questions of an assistant on 50 MB of envelope encryption.
 * node out/test/bench/assistant.js [BUNDLE_FOLDER]
 */
import * as path from 'node:path';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { Assistant, type Row } from '../fixtures/assistant';
import { knownClusters } from '../fixtures/workloads/knownClusters';
import { writeCluster } from '../fixtures/workloads/recipe';
import { temporaryFolder } from '../host/temporaryFolder';
import { amount, median } from './measure';
import { printReport, ratio, runBench, timeWords, type Figure } from './report';

const rounds = 5;
const maxMs = 200;

async function assistantBench(): Promise<void> {
  const cli = path.join(process.argv[2] ?? 'dist', 'cli.js');
  const folder = await temporaryFolder('cloudhsm-bench');
  const recipe = knownClusters.find(({ name }) => name === 'envelope-encryption')!;
  const logs = recipe.generate({ scale: amount(3, 0.02) });
  const args = [cli, 'mcp', ...writeCluster(logs, path.join(folder.path, 'logs'))];
  const assistant = await Assistant.connect(
    new StdioClientTransport({ command: process.execPath, args }),
  );
  const time = async (name: string, input: Row): Promise<number> => {
    const start = performance.now();
    await assistant.page(name, input);
    return performance.now() - start;
  };
  try {
    const first = await time('overview', {});
    const [busiest] = (await assistant.lists('count', { by: ['who'] })).rows ?? [];
    const user = String(busiest?.who);
    const figures: Figure[] = [{ what: 'The first question', measured: timeWords(first) }];
    for (const [name, input] of [
      ['findings', {}],
      ['findings', { where: `user:${user}` }],
      ['events', {}],
      ['events', { where: 'is:failed' }],
      ['count', { by: ['who', 'what'], per: 'month' }],
      ['history', { user }],
      ['state', {}],
    ] as const) {
      const times: number[] = [];
      while (times.length < rounds) times.push(await time(name, input));
      const ms = median(times);
      figures.push({
        what: `\`${name} ${JSON.stringify(input)}\``,
        measured: timeWords(ms),
        beside: ratio(ms, 'the first', first),
        goal: { words: `under ${maxMs} ms`, met: ms < maxMs },
      });
    }
    printReport(
      'Assistant',
      [`50 MB of envelope encryption over 90 days. Round trips, medians of ${rounds}.`],
      figures,
    );
  } finally {
    await assistant.client.close();
    await folder.remove();
  }
}

runBench(assistantBench);
