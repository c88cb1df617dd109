import * as l10n from '@vscode/l10n';
import { retryingSentence } from '../../answers/loaders/clusterNotes';
import type { LoadedLogs } from '../../answers/loaders/logLoader';
import { printable } from '../../log/text/printable';
import type { HumanError } from '../../sources/humanError';
import { liveCost } from '../../sources/tail/livePolicy';

/**
 * `restored` follows a window reload: it polls, which is free, until the user resumes the live
 * tail.
 */
export type LiveMode = 'on' | 'restored' | 'paused' | 'off';

export interface LiveStatus {
  readonly text: string;
  readonly tooltip: string;
  readonly tone?: 'warning' | 'error';
}

interface Following {
  readonly isFollowing: boolean;
  readonly error: HumanError | undefined;
  readonly loaded: Pick<LoadedLogs, 'tail'>;
}

/**
 * The status bar item of a hidden tab. A tab that the user has not switched on in this window gets one only if it fails.
 * @param name the tab's title, safe to show
 */
export function describeLive(
  name: string,
  mode: Exclude<LiveMode, 'off'>,
  { isFollowing, error, loaded: { tail } }: Following,
): LiveStatus | undefined {
  const failure = isFollowing ? tail?.trouble : error;
  const cause = failure?.summary?.cause ?? l10n.t('Cannot read the log');
  if (!isFollowing) {
    // Try Again in another tab repeats this tab's fetch, but does not restart Live.
    if (failure === undefined) {
      const text = `$(warning) ${l10n.t('Live stopped: {0}', name)}`;
      return { text, tooltip: l10n.t('Open the tab and click Live to continue.'), tone: 'warning' };
    }
    const text = `$(error) ${l10n.t('Live stopped: {0} · {1}', name, cause)}`;
    return { text, tooltip: printable(failure.message, 400), tone: 'error' };
  }
  if (failure !== undefined) {
    const text = `$(warning) ${l10n.t('Live interrupted: {0} · {1}', name, cause)}`;
    return { text, tooltip: retryingSentence(failure), tone: 'warning' };
  }
  if (mode === 'restored') return undefined;
  const text =
    mode === 'paused'
      ? `$(debug-pause) ${l10n.t('Paused: {0}', name)}`
      : `$(broadcast) ${l10n.t('Live: {0}', name)}`;
  return { text, tooltip: tail?.way === 'live' ? liveCost() : l10n.t('Polling for new events.') };
}
