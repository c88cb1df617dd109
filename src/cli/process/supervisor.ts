import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import * as l10n from '@vscode/l10n';
import { heapLimitMessage } from '../../answers/input/memory';
import { exitCodes } from '../command';
import { supervisedVariable, type TightLimits } from './tightLimits';
import { interruptSignals } from './interrupts';

/** Without it, V8 reserves 10 GB of address space for each WebAssembly memory. */
const plainBoundsChecks = '--disable-wasm-trap-handler';

/** How the report of an abort begins. Its lines end with CRLF on Windows. */
const abortReport =
  /^(?:\r?\n<--- Last few GCs|FATAL ERROR: |[\r\n]*#\r?\n# Fatal|terminate called)/m;
const aborts: readonly (string | number | null)[] = [
  'SIGABRT',
  'SIGTRAP',
  'SIGILL',
  'SIGSEGV',
  134,
];

/**
 * Runs the command in a second process, because an abort for lack of memory cannot be caught, and WebAssembly needs a
 * start-up flag under `ulimit -v`. An abort becomes a message and exit code 2.
 * @returns the exit code
 */
export async function supervise({ addressSpace, dataSize }: TightLimits): Promise<number> {
  const needsFlag =
    addressSpace !== undefined && process.allowedNodeEnvironmentFlags.has(plainBoundsChecks);
  // A terminal is needed for progress and prompts, so there the abort's report shows too.
  const { isTTY } = process.stderr;
  const child = spawn(
    process.execPath,
    [...process.execArgv, ...(needsFlag ? [plainBoundsChecks] : []), ...process.argv.slice(1)],
    {
      env: { ...process.env, [supervisedVariable]: '1' },
      // The channel tells the command when this process is killed.
      stdio: [0, 1, isTTY ? 2 : 'pipe', ...namedDescriptors(), 'ipc'],
    },
  );
  let report: string | undefined;
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    const start = report === undefined ? text.search(abortReport) : 0;
    process.stderr.write(start < 0 ? text : text.slice(0, start));
    if (start >= 0) report = (report ?? '') + text.slice(start);
  });
  const isInTerminal = isTTY || process.stdout.isTTY;
  const forward = (signal: NodeJS.Signals): void => {
    // A terminal sends Ctrl-C to both processes, and a second one would end the command at once.
    if (signal !== 'SIGINT' || !isInTerminal) child.kill(signal);
  };
  for (const signal of interruptSignals) process.on(signal, forward);
  const [code, signal] = (await once(child, 'close')) as [number | null, NodeJS.Signals | null];
  for (const one of interruptSignals) process.off(one, forward);

  const limits = Object.entries({ v: addressSpace, d: dataSize }).flatMap(([option, bytes]) =>
    bytes === undefined ? [] : `“ulimit -${option} ${bytes / 1024}”`,
  );
  // Where the system refuses memory, Node.js may end without a report.
  const isOutOfMemory =
    limits.length > 0 || isTTY || /memory|OOM|alloc|thread_create/i.test(report ?? '');
  if (aborts.includes(signal ?? code) && isOutOfMemory) {
    const isHeap = limits.length === 0 || report?.includes('heap limit') === true;
    const sentence = isHeap ? heapLimitMessage() : systemLimitMessage(limits);
    process.stderr.write(`cloudhsm-logs: ${sentence}\n`);
    return exitCodes.failed;
  }
  process.stderr.write(report ?? '');
  if (signal === null) return code ?? exitCodes.failed;
  process.kill(process.pid, signal);
  return 128 + constants.signals[signal];
}

/** Descriptors from 3 on: those that operands name, as `<(zcat log.gz)` does, are passed on. */
function namedDescriptors(): readonly (number | 'ignore')[] {
  const named = process.argv.flatMap((word) => {
    const digits = /(?:^|=)\/(?:dev|proc\/self)\/fd\/(\d{1,3})$/.exec(word)?.[1];
    return digits !== undefined && existsSync(`/dev/fd/${digits}`) ? [Number(digits)] : [];
  });
  return Array.from({ length: Math.max(2, ...named) - 2 }, (_, index) =>
    named.includes(index + 3) ? index + 3 : 'ignore',
  );
}

function systemLimitMessage(limits: readonly string[]): string {
  return l10n.t(
    'these logs need more memory than the system allows ({0}). Read fewer at a time, or raise the limit.',
    limits.join(', '),
  );
}
