/** Someone who types the commands of one page, with the files and the AWS account that it assumes. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { mock } from 'node:test';
import { createNodeDisk } from '../../../../src/answers/input/disk';
import type { Io } from '../../../../src/cli/io';
import { runProgram } from '../../../../src/cli/program';
import { openLog } from '../../../../src/sources/files/openLog';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { eagerRates } from '../../../fixtures/eagerRates';
import { readingTimeMs } from '../../../fixtures/manualScenes';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import type { Outcome } from '../../cli/fakeIo';
import { type RelayedCommand, startRelay } from '../../cli/relay';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';

/** Whether a line has more than one `cloudhsm-logs` with words and quotes. */
export function needsShell(line: string): boolean {
  return !/^cloudhsm-logs (?:[\w .,:=/-]|"[^"$`\\]*"|'[^']*')+$/.test(line);
}

const keysOf = (profile: string): string =>
  `[${profile}]\naws_access_key_id = AKIA${profile.toUpperCase()}\naws_secret_access_key = secret\n`;

export class Reader {
  /** The arguments of each `cloudhsm-logs` that the last line ran. */
  readonly commands: (readonly string[])[] = [];
  /** Further variables of the shell. */
  readonly variables: Record<string, string> = {};

  private constructor(
    readonly endpoint: Endpoint,
    readonly awsFiles: AwsFiles,
    private readonly folder: TemporaryFolder,
  ) {}

  /** Sets the clock to the time of reading, until `stop`. */
  static async start(): Promise<Reader> {
    const offsetMs = readingTimeMs - performance.now();
    mock.method(Date, 'now', () => Math.floor(offsetMs + performance.now()));
    const reader = new Reader(
      await startEndpoint({ liveTail: { updateMs: 10 } }),
      await makeAwsFiles(),
      await temporaryFolder('manual'),
    );
    await reader.awsFiles.writeCredentials(['default', 'audit', 'auditor'].map(keysOf).join(''));
    reader.awsFiles.setEnvironment({
      AWS_REGION: 'us-east-1',
      AWS_ENDPOINT_URL: reader.endpoint.url,
    });
    mkdirSync(reader.pathOf('.'));
    return reader;
  }

  async stop(): Promise<void> {
    mock.reset();
    await Promise.all([this.endpoint.stop(), this.folder.remove(), this.awsFiles.remove()]);
  }

  /** The working folder also stands for the root of the file system. */
  pathOf(file: string): string {
    return path.join(this.folder.path, 'work', file);
  }

  read(file: string): string {
    return readFileSync(this.pathOf(file), 'utf8');
  }

  save(file: string, content: string | Uint8Array): void {
    mkdirSync(path.dirname(this.pathOf(file)), { recursive: true });
    writeFileSync(this.pathOf(file), content);
  }

  /** Runs a line on a terminal of 120 columns or, if it needs a shell, with its output in a pipe. */
  async run(line: string, io: Partial<Io> = {}): Promise<Outcome> {
    this.commands.length = 0;
    this.endpoint.requests.length = 0;
    const local = line.replaceAll(/ \/(?=(?:opt|var\/lib)\/cloudhsm\b)/g, ' ./');
    assert.doesNotMatch(
      local.replaceAll(/'[^']*'/g, ''),
      /[ <>=](?:~|\/(?!dev\/null|aws\/))/,
      'An example must stay in the temporary folder.',
    );
    if (needsShell(local)) return this.runInShell(local);
    const args = Array.from(local.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g), (word) =>
      word.slice(1).join(''),
    ).slice(1);
    const command = { args, workingFolder: this.pathOf('.'), input: Buffer.alloc(0) };
    return this.runProgram(command, { isTerminal: true, width: 120, ...io });
  }

  private async runProgram(
    { args, workingFolder, input }: RelayedCommand,
    io: Partial<Io> = {},
  ): Promise<Outcome> {
    this.commands.push(args);
    const pieces: Buffer[] = [];
    let stderr = '';
    const standardInput = Readable.from([input]);
    const disk = createNodeDisk({ standardInput: () => standardInput });
    const home = process.cwd();
    process.chdir(workingFolder);
    try {
      const code = await runProgram(args, {
        ...disk,
        open: (file, options) =>
          file === '-' ? openLog(file, { ...options, standardInput }) : disk.open(file, options),
        isTerminal: false,
        rates: eagerRates(),
        nowMs: () => readingTimeMs,
        hasPipedInput: () => Promise.resolve(input.length > 0),
        write: (piece) => Promise.resolve(void pieces.push(Buffer.from(piece))),
        complain: (note) => (stderr += note),
        onInterrupt: () => () => undefined,
        ...io,
      });
      return { code, stdout: Buffer.concat(pieces).toString(), stderr };
    } finally {
      process.chdir(home);
    }
  }

  private async runInShell(line: string): Promise<Outcome> {
    const programs = await temporaryFolder('manual-programs');
    const relay = await startRelay(programs.path, (command) => this.runProgram(command));
    try {
      for (const name of ['nightly.sh', 'cloudhsm-nightly'])
        symlinkSync(path.resolve('examples/nightly.sh'), path.join(programs.path, name));
      // An older AWS CLI ignores the variable, and would call AWS.
      const aws = 'aws() { command aws --endpoint-url "$AWS_ENDPOINT_URL" "$@"; }';
      const child = spawn('bash', ['-o', 'pipefail', '-c', `${aws}\n${line}`], {
        cwd: this.pathOf('.'),
        env: {
          ...process.env,
          AWS_DEFAULT_REGION: 'us-east-1',
          ...this.variables,
          ...relay.environment(readingTimeMs),
        },
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      const [stdout, stderr, [code]] = await Promise.all([
        text(child.stdout),
        text(child.stderr),
        once(child, 'exit') as Promise<[number | null]>,
      ]);
      return { code: code ?? NaN, stdout, stderr };
    } finally {
      relay.close();
      await programs.remove();
    }
  }
}
