import * as vscode from 'vscode';
import { getOrAdd } from '../../log/collections/maps';
import { printable } from '../../log/text/printable';
import { HumanError } from '../../sources/humanError';
import { withCancellableProgress } from '../ui/progress';

const notificationDelayMs = 10_000;

interface Waiting {
  readonly cancel: AbortController;
  readonly fetches: Promise<unknown>[];
}

/**
 * Offers to cancel the fetches for which tabs are waiting, as after a reload. Without a network they take minutes, and
 * the tabs are blank meanwhile. No timer ends them, because the user may be typing a code for MFA.
 */
export class TabFetches {
  private readonly byName = new Map<string, Waiting>();

  /** @param name a stream or a cluster, whose tabs share one notification */
  run<Result>(name: string, fetch: (cancelled: AbortSignal) => Promise<Result>): Promise<Result> {
    const create = (): Waiting => ({ cancel: new AbortController(), fetches: [] });
    const waiting = getOrAdd(this.byName, name, create);
    const result = fetch(waiting.cancel.signal);
    waiting.fetches.push(result);
    if (waiting.fetches.length === 1) void this.notify(name, waiting);
    return result;
  }

  private notify(name: string, { cancel, fetches }: Waiting): Promise<void> {
    const title = 'Still fetching {0}. Cancel to see the cached events, if there are any.';
    const waitForAll = async (cancelled: AbortSignal): Promise<void> => {
      cancelled.addEventListener('abort', () => cancel.abort());
      // The loop also reaches the fetches that are added meanwhile.
      for (const fetch of fetches) await Promise.allSettled([fetch]);
      this.byName.delete(name);
    };
    return withCancellableProgress(
      vscode.l10n.t(title, printable(name, 64)),
      waitForAll,
      notificationDelayMs,
    );
  }
}

/** Says why a tab has no events, or only the cached ones. */
export class CancelledFetch extends HumanError {
  constructor(name: string) {
    const sentence = 'Fetching {0} was cancelled. Check your connection to AWS, then try again.';
    super(vscode.l10n.t(sentence, printable(name, 64)), 'retry');
  }
}
