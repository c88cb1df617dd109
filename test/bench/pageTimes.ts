import type { Locator } from 'playwright-core';

/** The browser globals that the benchmarks use. */
export interface BrowserScope {
  readonly performance: {
    readonly timeOrigin: number;
    now(): number;
    mark(name: string): void;
    clearMeasures(): void;
    getEntriesByName(
      name: string,
    ): readonly { readonly startTime: number; readonly duration: number }[];
  };
  readonly WheelEvent: new (type: string, init: object) => unknown;
  readonly MessageChannel: new () => {
    readonly port1: { onmessage: () => void };
    readonly port2: { postMessage(message: unknown): void };
  };
  readonly MutationObserver: new (changed: () => void) => {
    observe(node: unknown, options: object): void;
    disconnect(): void;
  };
  requestAnimationFrame(callback: (time: number) => void): void;
  addEventListener(
    type: string,
    listener: (event: { readonly data: unknown; readonly timeStamp: number }) => void,
    options?: object,
  ): void;
  readonly document: {
    querySelector(selector: string): { readonly textContent: string } | null;
  };
}

/** Frame intervals and the page's busy time in each, in ms. */
export interface FrameTimes {
  readonly between: readonly number[];
  readonly work: readonly number[];
}

/** Sends a wheel event to an element on every frame. */
export function wheelFrames(
  over: Locator,
  turns: readonly { readonly deltaY: number; readonly shiftKey?: boolean }[],
): Promise<FrameTimes> {
  return over.evaluate(
    (target: { dispatchEvent(event: unknown): void }, all) =>
      new Promise<FrameTimes>((resolve) => {
        const scope = globalThis as unknown as BrowserScope;
        const { performance, WheelEvent, MessageChannel } = scope;
        const between: number[] = [];
        const work: number[] = [];
        let last: number | undefined;
        const turn = (time: number): void => {
          if (last !== undefined) between.push(time - last);
          last = time;
          const init = all[between.length];
          if (init === undefined) {
            resolve({ between, work });
            return;
          }
          target.dispatchEvent(
            new WheelEvent('wheel', { ...init, bubbles: true, cancelable: true }),
          );
          const started = performance.now();
          // Runs after the page's own callback for this frame.
          scope.requestAnimationFrame(turn);
          const channel = new MessageChannel();
          channel.port1.onmessage = () => work.push(performance.now() - started);
          channel.port2.postMessage(0);
        };
        scope.requestAnimationFrame(turn);
      }),
    turns,
  );
}

/** Waits for a `performance.mark` in the page of an element. @returns the time of the latest one, Unix ms */
export function markedAt(within: Locator, mark: string): Promise<number> {
  return within.evaluate(async (_element, name) => {
    const { performance } = globalThis as unknown as BrowserScope;
    for (const end = performance.now() + 120_000; performance.now() < end;) {
      const entry = performance.getEntriesByName(name).at(-1);
      if (entry !== undefined) return performance.timeOrigin + entry.startTime;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    throw new Error(`The page never came to "${name}".`);
  }, mark);
}
