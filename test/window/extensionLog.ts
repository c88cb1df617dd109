import { readdir, readFile } from 'node:fs/promises';
import * as path from 'node:path';
import { until } from '../host/until';

/** The errors in the extension's output channel, read from the server's files. */
export class ExtensionLog {
  private earlier = new Set<string>();
  private expected: RegExp[] = [];

  /** @param folder the server's logs. Each reload of the window adds a file. */
  constructor(private readonly folder: string) {}

  /** Forgets the errors and expectations of earlier tests. */
  async reset(): Promise<void> {
    this.earlier = new Set([...this.earlier, ...(await this.errors())]);
    this.expected = [];
  }

  /** Waits for an error that the test has provoked, and allows it for the rest of the test. */
  async expectError(wanted: RegExp): Promise<void> {
    this.expected.push(wanted);
    await until(`the extension logs ${String(wanted)}`, async () =>
      (await this.errors()).some((error) => wanted.test(error)),
    );
  }

  /** @throws Error with every error that was not expected */
  async assertNoErrors(): Promise<void> {
    const errors = await this.errors();
    const others = errors.filter((error) => !this.expected.some((one) => one.test(error)));
    if (others.length > 0) throw new Error(`The extension logged an error:\n${others.join('')}`);
  }

  /** All that the extension has logged, at any level. */
  async readText(): Promise<string> {
    return (await this.read('CloudHSM.log')).join('');
  }

  /** VS Code's own logs of the extension hosts, which have the errors that nothing caught. */
  readHostLogs(): Promise<readonly string[]> {
    return this.read('remoteexthost.log');
  }

  /** The entries of those logs, except errors of built-in extensions. The one for JSON may throw as its window closes. */
  async readOwnHostEntries(): Promise<readonly string[]> {
    const builtInFrame = /^\s+at .*\/lib\/vscode\/extensions\//m;
    const entries = (await this.readHostLogs()).flatMap(splitEntries);
    return entries.filter((entry) => !builtInFrame.test(entry));
  }

  private async read(file: string): Promise<readonly string[]> {
    const names = await readdir(this.folder, { recursive: true });
    return Promise.all(
      names
        .filter((name) => path.basename(name) === file)
        .map((name) => readFile(path.join(this.folder, name), 'utf8')),
    );
  }

  /** Each with its time and stack. */
  private async errors(): Promise<readonly string[]> {
    return (await this.read('CloudHSM.log'))
      .flatMap(splitEntries)
      .filter((entry) => /^\S+ \S+ \[error\] /.test(entry) && !this.earlier.has(entry));
  }
}

function splitEntries(log: string): readonly string[] {
  return log.split(/^(?=[\d-]+ [\d:.]+ \[\w+\] )/m);
}
