import type { ContainerSink, UnwrapOptions, Unwrapper } from '../container';
import { RecordOutput } from './recordOutput';
import { RecordWindow } from './recordWindow';

/** Base class for unwrappers that parse one record at a time. */
export abstract class WindowedRecords implements Unwrapper {
  protected readonly output: RecordOutput;
  protected readonly window: RecordWindow;

  /** @param longest maximum record length in bytes */
  constructor(
    protected readonly sink: ContainerSink,
    options: UnwrapOptions,
    longest: number,
  ) {
    this.window = new RecordWindow(options, longest);
    this.output = new RecordOutput(sink, options);
  }

  push(bytes: Uint8Array): void {
    this.window.add(bytes, () => this.read(false));
  }

  end(): void {
    this.read(true);
  }

  /** Emits the complete records in the window and, if `ended`, the remainder. */
  protected abstract read(ended: boolean): void;
}
