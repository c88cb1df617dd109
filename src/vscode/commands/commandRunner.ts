import { getOrAdd } from '../../log/collections/maps';
import type { HandlerId } from '../platform/commandIds';
import { lazy } from '../platform/lazy';
import type { CommandContext, CommandHandler } from './context';
import { withErrorReporting } from './errorReporting';

/** A separate bundle: opening a log rarely runs a command. */
const loadCommandTable = lazy(() => import(/* webpackChunkName: "commands" */ './commandTable.js'));

/** Returns a function that runs a handler of `commandTable.ts` and shows any error. */
export function createCommandRunner(
  context: CommandContext,
  allowPrompts: () => void,
  logError: (error: unknown) => void,
): (id: HandlerId, args: readonly unknown[]) => Promise<unknown> {
  /** Cached, because a command may keep state between runs. */
  const handlers = new Map<HandlerId, CommandHandler>();
  return async (id, args) => {
    const factory = (await loadCommandTable()).commandHandlers[id];
    const command = getOrAdd(handlers, id, () => factory(context));
    const attempt = () => {
      allowPrompts();
      return command(...(args as never[]));
    };
    // An export goes on even if its tab is closed or reloaded meanwhile.
    const release = context.activeExplorer()?.document.source.loading.loaded.hold?.();
    try {
      return await withErrorReporting(attempt, logError, context.retries)();
    } finally {
      release?.();
    }
  };
}
