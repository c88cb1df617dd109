import type { Batch, EventBatch } from '../../answers/input/eventBatch';
import type { BatchRun } from '../../answers/input/timeOrder';
import type { Io } from '../io';

/** After this much silence, the writer has probably finished its event. */
const silenceMs = 1000;
/** Enough for the last few events. */
const recentBytes = 1 << 15;

/**
 * Finds the last event of a pipe that has fallen silent. An event has no end mark, so the reader holds it until the
 * next one begins. The preview decodes a copy of the latest bytes, so that the reader never depends on a silence.
 */
export class PipePreview {
  private recent: Buffer = Buffer.alloc(0);
  private timer: NodeJS.Timeout | undefined;
  /** Whether a silence has begun that has no preview yet. */
  private isDue = false;
  private wake: (() => void) | undefined;
  /** The last batch with events that the reader has delivered. */
  private delivered: Batch | undefined;
  /** The `contentOf` the events that were shown, and not yet delivered. */
  private shown = new Set<string>();

  /** @param stream the value of `--stream` */
  constructor(private readonly stream: string | undefined) {}

  /** Returns an `Io` whose pipes this preview listens to. */
  listenTo(io: Io): Io {
    return {
      ...io,
      open: (file, options) => {
        if (file !== '-' && io.identify?.(file)?.isPipe !== true) return io.open(file, options);
        const onBytes = (bytes: Uint8Array): void => {
          this.add(bytes);
          options?.onBytes?.(bytes);
        };
        return io.open(file, { ...options, onBytes });
      },
    };
  }

  private add(bytes: Uint8Array): void {
    this.recent = Buffer.concat([this.recent, bytes.subarray(-recentBytes)]).subarray(-recentBytes);
    this.isDue = false;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.isDue = true;
      this.wake?.();
    }, silenceMs).unref();
  }

  /**
   * Passes on the reader's runs.
   * @param show called in a silence, with all events that the reader holds and that look complete
   */
  async *watch(
    runs: AsyncIterable<readonly BatchRun[]>,
    show: (held: EventBatch) => Promise<void>,
  ): AsyncGenerator<readonly BatchRun[], void, undefined> {
    const reader = runs[Symbol.asyncIterator]();
    try {
      for (;;) {
        const reading = reader.next();
        let next;
        while ((next = await Promise.race([reading, this.silence()])) === undefined) {
          this.isDue = false;
          const held = await this.decodeHeld();
          if (held !== undefined) await show(held);
        }
        if (next.done === true) return;
        for (const { batch } of next.value)
          if (batch.whole.length > 0) this.delivered = batch.whole;
        yield next.value;
      }
    } finally {
      clearTimeout(this.timer);
      await reader.return?.();
    }
  }

  private silence(): Promise<undefined> {
    return new Promise((resolve) => {
      this.wake = () => resolve(undefined);
      if (this.isDue) this.wake();
    });
  }

  /** Records that a preview's events are being shown. Returns the first row that is new, or has changed. */
  markShown(preview: EventBatch): number {
    const from = this.skipShown(preview, 0);
    this.shown = new Set(
      Array.from({ length: preview.length }, (_, row) => contentOf(preview, row)),
    );
    return from;
  }

  /** Returns the first row from `from` on that has not been shown as it is now. */
  skipShown(batch: Batch, from: number): number {
    let row = from;
    if (batch.client !== undefined || this.shown.size === 0) return row;
    while (row < batch.length && this.shown.delete(contentOf(batch, row))) row++;
    return row;
  }

  private async decodeHeld(): Promise<EventBatch | undefined> {
    const { delivered, stream } = this;
    if (delivered?.client !== undefined) return undefined;
    const { readUnfinishedText } = await import(
      /* webpackMode: "eager" */ '../../answers/input/unfinishedText.js'
    );
    const read = await readUnfinishedText(this.wholeLines, stream);
    if (read === undefined) return undefined;
    const { batch, cutRows } = read;
    const rows = Uint32Array.from({ length: batch.length }, (_, row) => row);
    const last = delivered && contentOf(delivered, delivered.length - 1);
    const from = rows.findLastIndex((row) => contentOf(batch, row) === last) + 1;
    if (from === 0 && last !== undefined) return undefined;
    const held = rows.subarray(
      from,
      cutRows.find((row) => row >= from),
    );
    return held.length === 0 ? undefined : batch.select(held);
  }

  /** The recent bytes, without the lines at either end that may be cut. A handle must not lose digits. */
  private get wholeLines(): Uint8Array {
    const text = this.recent.toString('latin1');
    const from = text.length < recentBytes ? 0 : text.indexOf('\n') + 1;
    return this.recent.subarray(
      from,
      /[)}]$/.test(text) ? text.length : text.lastIndexOf('\n') + 1,
    );
  }
}

/** An event's text, without the prefix and blanks that only some readers remove. */
function contentOf(batch: EventBatch, row: number): string {
  const text = batch.eventText(row).replace(/\s+/g, '');
  return text.slice(Math.max(0, text.search(/Time:|\{/)));
}
