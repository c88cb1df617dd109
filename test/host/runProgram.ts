import { failIfAbandoned } from './abandonedWait';
import { exitOnSignals } from './childProcess';

/**
 * Runs `main`, then exits even if handles are still open, such as an abandoned download. A failure
 * prints one line to stderr and exits with 1. Ctrl-C stops child processes.
 */
export function runProgram(main: () => Promise<void>): void {
  exitOnSignals();
  failIfAbandoned(main).then(
    () => process.exit(0),
    (error: unknown) => {
      console.error(error instanceof Error ? error.message : error);
      process.exit(1);
    },
  );
}
