import * as l10n from '@vscode/l10n';
import { formatDuration } from '../../log/time/moments';
import { formatBytes } from '../../log/text/quantities';
import { type Clock, systemClock } from '../../sources/clock';
import type { Io } from '../io';
import { assertMemory } from '../../answers/input/memory';
import type { RunAtOnce } from '../../answers/logSet/senderAttribution';
import { msToSeconds, secondMs, secondsToBigUsecs } from '../../log/time/units';

const redrawMs = 200;

/**
 * Shows the progress of a long task on the terminal's last line: `1.2 GB (31 %), 310 MB/s, 9 s
 * left`.
 */
export class Progress {
  private readonly begun: number;
  private nextRedrawMs: number;
  private last = { amount: 0, part: NaN };

  /** @param formatAmount formats a number of bytes or events, for example */
  constructor(
    private readonly io: Pick<Io, 'status'>,
    private readonly clock: Pick<Clock, 'nowMs'>,
    private readonly formatAmount: (amount: number) => string,
  ) {
    this.begun = clock.nowMs();
    this.nextRedrawMs = this.begun + redrawMs;
  }

  /** Runs a task that waits for the network, and keeps the line up to date while no answer comes. */
  async during<Result>(task: () => Promise<Result>): Promise<Result> {
    const timer = setInterval(() => this.update(this.last.amount, this.last.part), 2 * redrawMs);
    try {
      return await task();
    } finally {
      clearInterval(timer);
    }
  }

  /**
   * @param amount the total done so far
   * @param part the fraction done; an estimate is shown from 1 % on, as earlier ones are far off
   */
  update(amount: number, part = NaN): void {
    this.last = { amount, part };
    const now = this.clock.nowMs();
    if (this.io.status === undefined || now < this.nextRedrawMs) return;
    this.nextRedrawMs = now + redrawMs;
    const seconds = msToSeconds(now - this.begun);
    const [done, pace] = [
      this.formatAmount(amount),
      this.formatAmount(Math.round(amount / seconds)),
    ];
    if (!(part >= 0.01 && part <= 1)) {
      this.io.status(l10n.t('{0}, {1}/s', done, pace));
      return;
    }
    const secondsLeft = Math.ceil((seconds * (1 - part)) / part);
    const left =
      secondsLeft < 60
        ? l10n.t('{0} s', secondsLeft)
        : formatDuration(secondsToBigUsecs(secondsLeft));
    const percent = Math.floor(part * 100);
    this.io.status(l10n.t('{0} ({1} %), {2}/s, {3} left', done, percent, pace, left));
  }
}

/**
 * Shows progress through a set of files.
 * @returns a callback for each batch read
 */
export async function trackReading(
  io: Pick<Io, 'status' | 'sizeOf'>,
  files: readonly { readonly name: string }[],
): Promise<(batch: { readonly size: number }) => void> {
  const sizes = io.status === undefined ? [] : files.map(async ({ name }) => io.sizeOf?.(name));
  const whole = (await Promise.all(sizes)).reduce<number>((sum, size = NaN) => sum + size, 0);
  const progress = new Progress(io, systemClock, formatBytes);
  let read = 0;
  return ({ size }) => {
    read += size;
    progress.update(read, read / whole);
  };
}

/**
 * Runs a computation of unknown length, shows how long it has taken, and watches its memory.
 * @param task such as `Replaying the events`
 * @throws OutOfMemory
 */
export function runWithStatus<Result>(
  steps: Generator<unknown, Result, undefined>,
  task: string,
  io: Pick<Io, 'status'>,
  clock: Pick<Clock, 'nowMs'> = systemClock,
): Result {
  const begun = clock.nowMs();
  let updatedAt = begun;
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) {
    assertMemory();
    if (clock.nowMs() < updatedAt + redrawMs) continue;
    updatedAt = clock.nowMs();
    io.status?.(l10n.t('{0}, {1} s', task, Math.ceil(msToSeconds(updatedAt - begun))));
  }
  if (updatedAt > begun) io.status?.('');
  return step.value;
}

/**
 * Waits for the network, and shows for how long.
 * @param task such as `Waiting for CloudTrail`
 */
export async function waitWithStatus<Result>(
  answer: Promise<Result>,
  task: string,
  io: Pick<Io, 'status'>,
  clock: Clock = systemClock,
): Promise<Result> {
  const { status } = io;
  if (status === undefined) return answer;
  const ended = new AbortController();
  const showSeconds = async (): Promise<void> => {
    for (let seconds = 1; ; seconds++) {
      await clock.sleep(secondMs, ended.signal);
      status(l10n.t('{0}, {1} s', task, seconds));
    }
  };
  showSeconds().catch(() => undefined); // the answer ends the sleep
  try {
    return await answer;
  } finally {
    ended.abort();
    status('');
  }
}

/** Returns the runner with which `answers/` shows progress on the command line. */
export function statusRunner(io: Pick<Io, 'status'>): RunAtOnce {
  return (steps, task) => runWithStatus(steps, task, io);
}

/** `1,200 events` */
export function formatEventProgress(count: number): string {
  return l10n.t('{0} events', count.toLocaleString('en-US'));
}
