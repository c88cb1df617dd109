import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';

/** Measures the peak memory of Node processes that are started with {@link nodeOptions}. */
export class PeakMemory {
  readonly nodeOptions: readonly string[];
  private readonly file: string;
  private readonly peaks = new Map<string, number>();

  constructor(folder: string) {
    const hook = path.join(folder, 'peak.cjs');
    this.file = path.join(folder, 'peak');
    // A command may run in a child process, so each process adds a line.
    writeFileSync(
      hook,
      `process.on('exit', () => require('node:fs').appendFileSync(${JSON.stringify(this.file)}, process.resourceUsage().maxRSS + '\\n'));`,
    );
    this.nodeOptions = ['--require', hook];
  }

  /** Counts the processes since the last call as a run of `name`. */
  note(name: string): void {
    const kilobytes = readFileSync(this.file, 'utf8').split('\n').map(Number);
    this.peaks.set(name, Math.max(this.peaks.get(name) ?? 0, 1024 * Math.max(...kilobytes)));
    rmSync(this.file);
  }

  /** The most that any run took, in bytes. */
  of(name: string): number {
    return this.peaks.get(name) ?? NaN;
  }
}
