/**
 * The explorer on a large log, beside the filter and the counts of the decoded view: a typed letter with all that stands
 * around the lines, first lines, and how long a step holds the thread up.
 *
 *     node out/test/bench/explorer.js
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { ExplorerModel } from '../../src/audit/explore/explorerModel';
import { atOnce } from '../../src/audit/slices';
import { openIndexedFile } from '../../src/sources/files/indexedFile';
import { filteredRows } from '../fixtures/filters';
import { auditEvents } from './fixtures/auditLog';
import { writeLog } from './fixtures/writeLog';
import { amount, mediansInTurn, milliseconds, timed } from './measure';
import { countWords, printReport, runBench, timeWords, type Figure } from './report';

const bytes = amount(1_000_000_000, 1_000_000);
const seed = 20_210_304;
const rounds = 5;
const mostLetterMs = 100;
const mostLinesMs = 30;

/** The longest step of a search, in ms: so long the editor waits. */
function longestStep(model: ExplorerModel, text: string): number {
  const steps = model.search(text);
  let [longest, isDone] = [0, false];
  while (!isDone) {
    longest = Math.max(
      longest,
      milliseconds(() => (isDone = steps.next().done === true)),
    );
  }
  return longest;
}

async function explorerBench(): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const file = path.join(folder, 'hsm-aaaaaaaaaaa.log');
    writeLog(file, auditEvents(seed), bytes);
    const { log } = await openIndexedFile(file);
    measure(log);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function measure(log: Awaited<ReturnType<typeof openIndexedFile>>['log']): void {
  const { table } = log;
  const model = new ExplorerModel({ now: () => Date.UTC(2026, 2, 12), locale: 'en-GB' });
  const taken = milliseconds(() => atOnce(model.take([{ log, table, name: 'hsm-aaaaaaaaaaa' }])));
  const search = (text: string) => timed(() => atOnce(model.search(text)));
  const ms = mediansInTurn(
    {
      failed: search('is:failed'),
      filterFailed: timed(() => filteredRows(table, { outcomes: ['failure'] })),
      user: search('user:backup_operator'),
      filterUser: timed(() => filteredRows(table, { users: ['backup_operator'] })),
      letter: search('backup_o'),
      all: search(''),
      lines: timed(() => model.lines(Math.floor(model.overview.lines / 2), 100)),
      step: () => longestStep(model, 'is:failed'),
    },
    rounds,
  );
  const beside = (what: string, own: number, other: string, its: number): Figure => ({
    what,
    measured: timeWords(own),
    beside: { what: other, measured: timeWords(its), ratio: own / its },
    goal: { words: `at most ${mostLetterMs} ms`, met: own <= mostLetterMs },
  });
  printReport(
    'Explorer',
    [
      `${countWords(table.length)} events, seed ${seed}; medians of ${rounds} runs in turn. Each search counts all filters and draws the chart too.`,
    ],
    [
      beside('Search for failures', ms.failed, 'the filter alone', ms.filterFailed),
      beside('Search for a user', ms.user, 'the filter alone', ms.filterUser),
      beside('A letter typed', ms.letter, 'the filter alone', ms.filterUser),
      beside('All events', ms.all, 'the filter alone', ms.filterUser),
      {
        what: '100 lines in the middle',
        measured: timeWords(ms.lines),
        goal: { words: `at most ${mostLinesMs} ms`, met: ms.lines <= mostLinesMs },
      },
      { what: 'The longest step of a search', measured: timeWords(ms.step) },
      { what: 'Taking in the indexed log, once', measured: timeWords(taken) },
    ],
  );
}

runBench(explorerBench);
