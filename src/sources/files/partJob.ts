import { parentPort } from 'node:worker_threads';
import type { LogBytes } from '../../log/scan/logBytes';
import { FileBytes } from './fileBytes';
import { FileParts, type FilePart, type PartPlan, type PartStartFinder } from './fileParts';

/** How one thread indexes the parts of a kind of log, and how a result crosses threads. */
export interface PartJob<Part, Message> {
  /** The file name of the worker's program, and what it needs to create the same job. */
  readonly worker: string;
  readonly setup: object;
  readonly partStart: PartStartFinder;
  index(log: LogBytes, part: FilePart): Generator<undefined, Part, undefined>;
  /** Packs a part in a worker. */
  send(part: Part): { readonly message: Message; readonly buffers: ArrayBuffer[] };
  /** Returns a function that unpacks the messages of one worker, in order. */
  receiver(): (message: Message) => Part;
}

/** A worker's `workerData`. */
export interface WorkerTask<Setup = object> {
  readonly setup: Setup;
  readonly descriptor: number;
  readonly start: number;
  readonly plan: PartPlan;
  /** Shared by all threads: see `Counter`. */
  readonly counters: Int32Array;
}

/** Indexes into `counters`. */
export const Counter = {
  /** The next unclaimed part. */
  nextPart: 0,
  isStopped: 1,
  /** The number of parts consumed. */
  read: 2,
  /** How far workers may run ahead of `read`. */
  ahead: 3,
} as const;

/** Claims the next part; undefined if none is left or indexing has stopped. */
export function takePart(counters: Int32Array, parts: FileParts): number | undefined {
  if (Atomics.load(counters, Counter.isStopped) !== 0) return undefined;
  const part = Atomics.add(counters, Counter.nextPart, 1);
  return part < parts.count ? part : undefined;
}

/** Backpressure: blocks a worker so that parts do not pile up for a slow consumer. */
function waitForTurn(counters: Int32Array, part: number): void {
  for (;;) {
    const read = Atomics.load(counters, Counter.read);
    const isWanted = part < read + Atomics.load(counters, Counter.ahead);
    if (isWanted || Atomics.load(counters, Counter.isStopped) !== 0) return;
    Atomics.wait(counters, Counter.read, read);
  }
}

/** Runs in a worker: indexes parts of the file until none are left. */
export function runWorker<Part, Message>(
  job: PartJob<Part, Message>,
  { descriptor, start, plan, counters }: WorkerTask,
): void {
  const log = new FileBytes(descriptor, start);
  const parts = new FileParts(log, plan, job.partStart);
  for (;;) {
    const number = takePart(counters, parts);
    if (number === undefined) return;
    waitForTurn(counters, number);
    const steps = job.index(log, parts.part(number));
    let step = steps.next();
    while (step.done !== true) {
      if (Atomics.load(counters, Counter.isStopped) !== 0) return;
      step = steps.next();
    }
    const { message, buffers } = job.send(step.value);
    parentPort?.postMessage([number, message], buffers);
  }
}
