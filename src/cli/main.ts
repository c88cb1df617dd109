import './process/oldNode';
import { homedir } from 'node:os';
import * as l10n from '@vscode/l10n';
import { printable } from '../log/text/printable';
import { limitMessage } from '../sources/files/readErrors';
import { exitCodes } from './command';
import { Interrupts } from './process/interrupts';
import { onReaderGone } from './process/closedPipe';
import { supervisedVariable, detectTightLimits } from './process/tightLimits';

/** Reports an error that no command has handled. */
function reportCrash(error: unknown): void {
  const limit = limitMessage(error);
  if (limit !== undefined) {
    process.stderr.write(`cloudhsm-logs: ${limit}\n`);
    return;
  }
  const reason = printable(error instanceof Error ? error.message : String(error));
  process.stderr.write(
    `${l10n.t('cloudhsm-logs: unexpected error: {0}. Please report it.', reason)}\n`,
  );
}

function isClosedPipe(error: NodeJS.ErrnoException): boolean {
  return error.code === 'EPIPE' || error.code === 'ECONNRESET' || error.code === 'EOF';
}

/** Whether the command must reach its exit code even if its output is no longer read. Unknown while it loads. */
let isGate = true;

function endQuietly(): void {
  if (!isGate) process.exit(process.exitCode ?? exitCodes.done);
}

// A closed pipe (`| head`) ends the command quietly; a full disk does not.
// On Windows, only the next write reveals it.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (isClosedPipe(error)) {
    endQuietly();
    return;
  }
  const reason = error.code ?? printable(error.message);
  process.stderr.write(
    `${l10n.t('cloudhsm-logs: the output could not be written ({0}). Make room for it, or write it elsewhere.', reason)}\n`,
  );
  process.exit(exitCodes.failed);
});
// There is nowhere left to report this.
process.stderr.on('error', (error: NodeJS.ErrnoException) => {
  if (!isGate || !isClosedPipe(error)) process.exit(exitCodes.failed);
});

/** A container may run as a user who has no home folder. The AWS SDK fails without one, even if it needs no file. */
function ensureHome(): void {
  try {
    homedir();
  } catch {
    process.env.HOME = '/nonexistent';
  }
}

/** Loads the program only after the signal handlers are installed. */
async function run(args: readonly string[]): Promise<number> {
  const limits = detectTightLimits();
  if (limits !== undefined) {
    const { supervise } = await import(/* webpackMode: "eager" */ './process/supervisor.js');
    return supervise(limits);
  }
  if (process.env[supervisedVariable] !== undefined) {
    process.once('disconnect', () => process.exit(exitCodes.failed));
  }
  ensureHome();
  onReaderGone(endQuietly);
  const interrupts = new Interrupts();
  const [{ runProgram }, { processIo }] = await Promise.all([
    import(/* webpackMode: "eager" */ './program.js'),
    import(/* webpackMode: "eager" */ './process/processIo.js'),
  ]);
  const io = { ...processIo(process, interrupts), requireExitCode: () => void (isGate = true) };
  // setImmediate lets a signal that arrived during loading be delivered first.
  return runProgram(args, io, (isItGate) => {
    isGate = isItGate;
    setImmediate(() => interrupts.finishLoading());
  });
}

/**
 * Exits once the output is flushed. Otherwise an unresponsive peer, such as a proxy, would keep the
 * process alive.
 */
function end(code: number): void {
  process.exitCode = code;
  process.stdout.write('', () => process.stderr.write('', () => process.exit()));
}

run(process.argv.slice(2)).then(end, (error: unknown) => {
  reportCrash(error);
  end(exitCodes.failed);
});
