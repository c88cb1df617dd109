/**
 * npm run fuzz: corrupts generated logs and checks that index and decoder agree. Prints its seed;
 * `--seed N --log N` reproduces one log.
 */
import { parseArgs } from 'node:util';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { fuzzRun, type Fault } from './fuzzRun';
import { waitMs } from '../host/timeouts';

interface Task {
  readonly seed: number;
  readonly log: number;
  readonly events: number;
}

interface Progress {
  readonly log: number;
  readonly events: number;
  readonly fault?: Fault;
  readonly done?: boolean;
}

const maxFaults = 5;

function work({ seed, log: first, events: eventTarget }: Task): void {
  let events = 0;
  let faults = 0;
  let lastReportMs = Date.now();
  const report = (progress: Progress): void => parentPort?.postMessage(progress);
  for (const result of fuzzRun(seed, first)) {
    if ('message' in result) {
      report({ log: result.log, events, fault: result });
      if (++faults === maxFaults) break;
      continue;
    }
    events += result.events;
    const isDone = events >= eventTarget;
    if (isDone || Date.now() - lastReportMs > 1000) {
      report({ log: result.log, events, done: isDone });
      lastReportMs = Date.now();
    }
    if (isDone) return;
  }
}

function main(): void {
  const { values } = parseArgs({
    options: {
      events: { type: 'string', default: '10000000' },
      seed: { type: 'string', default: String(Math.floor(Math.random() * 2 ** 31)) },
      log: { type: 'string', default: '0' },
    },
  });
  const task: Task = {
    seed: Number(values.seed),
    log: Number(values.log),
    events: Number(values.events),
  };
  console.log(`Seed ${task.seed}, from log ${task.log} on, until ${task.events} events.`);
  const startMs = Date.now();
  const worker = new Worker(__filename, { workerData: task });
  let last: Progress = { log: task.log, events: 0 };
  let lastPrintMs = 0;
  let faults = 0;
  let hangTimer = setTimeout(exitOnHang, waitMs);
  function exitOnHang(): void {
    console.error(`No answer for ${waitMs / 1000} s behind log ${last.log} of seed ${task.seed}.`);
    process.exit(1);
  }
  const formatProgress = (): string =>
    `${last.events} events in ${last.log - task.log + 1} logs, ${Math.round((Date.now() - startMs) / 1000)} s, ${faults} faults`;
  worker.on('message', (progress: Progress) => {
    clearTimeout(hangTimer);
    hangTimer = setTimeout(exitOnHang, waitMs);
    last = progress;
    if (progress.fault) {
      faults++;
      const { seed, log, text, message } = progress.fault;
      console.error(`Seed ${seed}, log ${log}: ${message}\n${JSON.stringify(text)}`);
    }
    if (Date.now() - lastPrintMs > 10_000 || progress.done === true) {
      lastPrintMs = Date.now();
      console.log(formatProgress());
    }
  });
  worker.on('error', (error) => {
    faults++;
    console.error(error);
  });
  worker.on('exit', () => {
    clearTimeout(hangTimer);
    console.log(`Ended: ${formatProgress()}.`);
    process.exitCode = faults === 0 ? 0 : 1;
  });
}

if (isMainThread) main();
else work(workerData as Task);
