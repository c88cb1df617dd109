/** A long computation that yields about every millisecond. */
export type Steps<Result> = Generator<undefined, Result, undefined>;

/**
 * How a front end runs steps: the command line at once, the editor in slices.
 * @param task for a progress display, such as `Replaying the events`
 */
export type StepRunner = <Result>(steps: Steps<Result>, task: string) => Result | Promise<Result>;

/** How a long computation shares the thread with everything else. */
export interface Slicing {
  /** Monotonic clock, in ms. */
  readonly nowMs: () => number;
  /** Yields to other pending work. */
  readonly pause: () => Promise<void>;
  readonly sliceMs: number;
}

/** A queue of paused computations that resumes one per event loop turn. */
export class PauseQueue {
  private readonly first: (() => void)[] = [];
  private readonly lowPriority: (() => void)[] = [];
  private isAwaited = false;

  /** @param next schedules a callback for the next turn */
  constructor(private readonly next: (then: () => void) => void) {}

  readonly pause = (): Promise<void> => this.wait(this.first);

  /** A low-priority pause: resumes only when no normal pause is waiting. */
  readonly pauseLowPriority = (): Promise<void> => this.wait(this.lowPriority);

  private wait(queue: (() => void)[]): Promise<void> {
    return new Promise((resolve) => {
      queue.push(resolve);
      this.await();
    });
  }

  private await(): void {
    if (this.isAwaited || this.first.length + this.lowPriority.length === 0) return;
    this.isAwaited = true;
    this.next(() => {
      this.isAwaited = false;
      const resolve = this.first.shift() ?? this.lowPriority.shift();
      this.await(); // if it pauses again, it goes to the back of the queue
      resolve?.();
    });
  }
}

/** Shared by the whole thread. Holds no state of any computation. */
const hostTurns = new PauseQueue(setImmediate);

/** For the extension host: input waits one slice at most, however many computations run. */
export const hostSlicing: Slicing = {
  nowMs: () => performance.now(),
  pause: hostTurns.pause,
  sliceMs: 12,
};

/** For low-priority work, such as building an outline while a log is read and checked. */
export const backgroundSlicing: Slicing = { ...hostSlicing, pause: hostTurns.pauseLowPriority };

/** Runs a step generator to completion without pausing. */
export function atOnce<Result>(steps: Generator<unknown, Result, undefined>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/**
 * Runs a step generator in time slices. It also pauses before the first slice, because all callers
 * that awaited the same promise resume in the same turn.
 * @param signal aborts at the next pause
 */
export async function inSlices<Result>(
  steps: Generator<unknown, Result, undefined>,
  { nowMs, pause, sliceMs }: Slicing,
  signal?: AbortSignal,
): Promise<Result> {
  try {
    for (;;) {
      await pause();
      signal?.throwIfAborted();
      const end = nowMs() + sliceMs;
      do {
        const step = steps.next();
        if (step.done === true) return step.value;
      } while (nowMs() < end);
    }
  } finally {
    // Lets an aborted generator release its resources.
    steps.return(undefined as Result);
  }
}
