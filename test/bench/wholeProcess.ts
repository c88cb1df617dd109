import { spawnSync } from 'node:child_process';
import * as path from 'node:path';

/** The command line in the bundle folder that a bench is given, or else in the compiled sources. */
export const cliFile =
  process.argv[2] === undefined
    ? path.join(__dirname, '../../src/cli/main.js')
    : path.resolve(process.argv[2], 'cli.js');

const maxOutput = 1 << 20;
/** Loading these certificates triples Node's startup time. */
const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };

/**
 * Times a command and captures its output. Uses a pipe, because grep stops at the first match when
 * writing to `/dev/null`.
 * @param output `ignore` for a command that prints more than a megabyte
 * @returns undefined if the command is not installed
 * @throws Error if it fails
 */
export function runProcess(
  command: string,
  args: readonly string[],
  output: 'pipe' | 'ignore' = 'pipe',
): { readonly ms: number; readonly output: string } | undefined {
  const start = process.hrtime.bigint();
  const { status, stdout, stderr, error } = spawnSync(command, args, {
    encoding: 'utf8',
    env,
    stdio: ['ignore', output, 'pipe'],
    maxBuffer: maxOutput,
  });
  const ms = Number(process.hrtime.bigint() - start) / 1e6;
  if (error && 'code' in error && error.code === 'ENOENT') return undefined;
  if (error || status !== 0) {
    const reason = error?.message ?? `exit code ${status}\n${stderr}`;
    throw new Error(`${command} ${args.join(' ')}: ${reason}`);
  }
  return { ms, output: stdout };
}
