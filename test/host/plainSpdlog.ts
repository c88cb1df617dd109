/**
 * Stands in for `@vscode/spdlog`, the native module through which VS Code writes its logs and output
 * channels. It is copied into the server, so it may import only from Node. Files are not rotated:
 * they are deleted when the server ends.
 */
import { closeSync, openSync, writeSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import * as path from 'node:path';

/** VS Code has already left out what is below the log level. */
class Logger {
  private isFormatted = true;
  readonly trace = this.writer('trace');
  readonly debug = this.writer('debug');
  readonly info = this.writer('info');
  readonly warn = this.writer('warning');
  readonly error = this.writer('error');
  readonly setLevel = ignore;
  readonly setPattern = ignore;
  readonly flush = ignore;

  constructor(private readonly descriptor: number) {}

  clearFormatters(): void {
    this.isFormatted = false;
  }

  drop(): void {
    closeSync(this.descriptor);
  }

  private writer(level: string): (text: string) => void {
    return (text) => {
      writeSync(this.descriptor, this.isFormatted ? `${localTime()} [${level}] ${text}\n` : text);
    };
  }
}

/** `2026-03-02 08:41:07.123`, which the Output view parses. */
function localTime(): string {
  const now = new Date();
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000);
  return local.toISOString().replace('T', ' ').slice(0, -1);
}

function ignore(): void {
  // Every message is written at once, in the one pattern that VS Code uses.
}

export const setFlushOn = ignore;

export async function createAsyncRotatingLogger(_name: string, file: string): Promise<Logger> {
  await mkdir(path.dirname(file), { recursive: true });
  return new Logger(openSync(file, 'a'));
}
