import { asHumanError, HumanError } from '../../sources/humanError';
import { isCancellation } from '../platform/cancellation';
import { showError } from '../ui/remedies';
import type { CommandFactory, CommandContext } from './context';

/**
 * Wraps a command to show its errors: a `HumanError` with a button for its remedy, anything else
 * with a link to the log. Cancellation is ignored.
 */
export function withErrorReporting<Args extends unknown[], Result>(
  command: (...args: Args) => Result,
  logError: (error: unknown) => void,
  retries?: CommandContext['retries'],
) {
  const reported = async (...args: Args): Promise<Awaited<Result> | undefined> => {
    try {
      return await command(...args);
    } catch (error) {
      if (isCancellation(error)) return undefined;
      logError(error);
      const shown = asHumanError(error);
      await showError(shown, () => {
        if (shown.connection !== undefined) retries?.request(shown.connection);
        return reported(...args);
      });
      return undefined;
    }
  };
  return reported;
}

export const showLog: CommandFactory =
  ({ log }) =>
  () =>
    log.show();

/** Runs a request whose result is optional. Logs a `HumanError` as a warning and returns undefined. */
export async function tryOrWarn<Value>(
  { log }: CommandContext,
  signal: AbortSignal,
  request: () => Promise<Value> | undefined,
): Promise<Value | undefined> {
  try {
    return await request();
  } catch (error) {
    if (signal.aborted || !(error instanceof HumanError)) throw error;
    log.warn(error.message);
    return undefined;
  }
}
