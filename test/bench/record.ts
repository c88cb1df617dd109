/**
 * Times the replay of a million events from three HSMs, against a one-off script that joins logins
 * and commands by session handle.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { ClusterRecord } from '../../src/cluster/record/clusterRecord';
import { buildClusterState } from '../../src/cluster/record/clusterState';
import type { RecordLog } from '../../src/cluster/record/recordLog';
import { AuditLog } from '../../src/log/table/auditLog';
import { smallCluster, simulateWork } from '../fixtures/cluster/clusterStory';
import { amount, mediansInTurn, milliseconds, timerFor } from './measure';
import { countWords, printReport, runBench, sizeWords, timeWords, type Figure } from './report';
import { runProcess } from './wholeProcess';

const minEvents = amount(1_000_000, 2000);
const actionsAtOnce = 1000;
const seed = 20_210_304;
const rounds = 3;
const maxMs = 1000;
/** How long one step may block the event loop. */
const maxStepMs = 50;

/**
 * Attributes each command to the last login on its connection, ignoring logouts, gaps, copies and
 * other HSMs.
 */
const awkWho = `/^Opcode/{o=$3}/^Session Handle/{h=substr($NF,1,length($NF)-4)}/^Response/{ok=/SUCCESS/}
/^User Name/{if(o=="CN_LOGIN"&&ok)u[h]=$NF}/^$/{print o"\\t"u[h]}`;

function clusterTexts(): ReadonlyMap<string, string> {
  const cluster = smallCluster(seed, false);
  const count = (): number => cluster.hsms.reduce((sum, { events }) => sum + events.length, 0);
  while (count() < minEvents) simulateWork(cluster, actionsAtOnce);
  return new Map(
    cluster.hsms.map(({ name, events }) => [
      name,
      events.map(({ text }) => `${text}\n\n`).join(''),
    ]),
  );
}

/** The longest replay step. A hover waits at most this plus one time slice. */
function longestStep(logs: readonly RecordLog[]): number {
  const steps = ClusterRecord.buildInSteps(logs);
  let longest = 0;
  for (;;) {
    const results: IteratorResult<unknown>[] = [];
    const ms = milliseconds(() => results.push(steps.next()));
    longest = Math.max(longest, ms);
    if (results[0]?.done === true) return longest;
  }
}

function recordBench(): void {
  const texts = clusterTexts();
  const folder = mkdtempSync(path.join(tmpdir(), 'cloudhsm-bench-'));
  try {
    const files = Array.from(texts, ([name, text]) => {
      const file = path.join(folder, `${name}.log`);
      writeFileSync(file, text);
      return file;
    });
    const logs = Array.from(texts, ([name, text]): RecordLog => {
      const { table } = AuditLog.of(text);
      return { table, name, streamOf: () => name };
    });
    const record = new ClusterRecord(logs);
    const events = logs.reduce((sum, { table }) => sum + table.length, 0);
    const ms = mediansInTurn(
      {
        replay: timerFor(() => new ClusterRecord(logs)),
        who: timerFor(() => {
          for (const [log, { table }] of logs.entries()) {
            for (let row = 0; row < table.length; row++) record.senderAt(log, row);
          }
        }),
        awk: () =>
          runProcess('sh', ['-c', `awk '${awkWho}' ${files.join(' ')} | tail -1`])?.ms ?? NaN,
        state: timerFor(() =>
          buildClusterState(record, (record.firstUsecs + record.lastUsecs) / 2),
        ),
        step: () => longestStep(logs),
      },
      rounds,
    );
    const beside = (what: string, timeMs: number, goal?: Figure['goal']): Figure => ({
      what,
      measured: timeWords(timeMs),
      beside: {
        what: '`awk`: last login by session',
        measured: timeWords(ms.awk),
        ratio: timeMs / ms.awk,
      },
      ...(goal && { goal }),
    });
    const goal = {
      words: `under ${timeWords(maxMs)} a million`,
      met: ms.replay < (maxMs * events) / 1e6,
    };
    const size = [...texts.values()].reduce((sum, { length }) => sum + length, 0);
    printReport(
      'Record',
      [
        `${countWords(events)} events of ${logs.length} HSMs, ${sizeWords(size)} of log, seed ${seed};`,
        `medians of ${rounds} runs in turn. The index is there already; awk reads the files from the page cache.`,
      ],
      [
        beside('Replay: users, keys, logins, copies, gaps', ms.replay, goal),
        beside('Who sent each of the commands, then', ms.who),
        { what: 'The state of one moment, then', measured: timeWords(ms.state) },
        {
          what: 'Longest step of the replay',
          measured: timeWords(ms.step),
          goal: { words: `under ${timeWords(maxStepMs)}`, met: ms.step < maxStepMs },
        },
      ],
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

runBench(recordBench);
