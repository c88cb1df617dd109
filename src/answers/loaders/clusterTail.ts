import * as l10n from '@vscode/l10n';
import { settleMs } from '../../sources/cache/streamCache';
import { LivePolicy } from '../../sources/tail/livePolicy';
import { tailEvents } from '../../sources/tail/tail';
import type { TailStatus } from './clusterNotes';
import type { ClusterAccess } from './clusterStreams';
import { Pace, rowsRest } from './pace';
import type { StreamIndexes } from './streamIndexes';

/** The polling interval while no tab shows the tail, in ms. */
const hiddenPollMs = 30_000;
/** How often the rules are checked again while a tail brings no events. */
const recheckMs = 300_000;

export interface FollowOptions extends ClusterAccess {
  /** Whether someone is using the window. */
  readonly isActive: () => boolean;
  /** When the logs were read, by the service's clock. Unix ms. */
  readonly readAtMs: number | undefined;
  /** Called when the status has changed. */
  readonly onStatus: () => void;
  /** Called with true at each failure, and with false each time that all streams have caught up. */
  readonly onBehind?: (isBehind: boolean) => void;
  readonly onEvents: () => Promise<void>;
  readonly signal: AbortSignal;
}

/** Adds events to the logs as they arrive, and keeps the status up to date, until aborted. */
export async function followCluster(
  logs: StreamIndexes,
  status: TailStatus,
  options: FollowOptions,
): Promise<void> {
  const { cluster, source, clock, isActive, readAtMs, onStatus, onBehind, signal } = options;
  // A tail that would stop at once must not start a billed session.
  logs.countLiveEvents(0);
  const { viewer } = status;
  const policy = new LivePolicy(
    clock,
    () => viewer.isViewed?.() === true && isActive(),
    viewer.usedAtMs,
  );
  const batches = tailEvents({
    source: source(),
    cluster,
    sinceMs: (now) => (readAtMs ?? now) - settleMs,
    interval: () => (viewer.isVisible() ? 0 : hiddenPollMs),
    waitsForServer: true,
    whyNotLive: () => {
      if (viewer.isPaused?.() === true) return l10n.t('Live was paused.');
      policy.isAsked = viewer.wantsLive();
      return policy.whyNotLive;
    },
    onState: (state) => {
      status.state = state;
      if (state.trouble !== undefined) onBehind?.(true);
      onStatus();
    },
    // Report the time even without events, so that the rules can notice a silent HSM.
    onCurrent: () => {
      const now = clock.nowMs() + (source().clockAhead ?? 0);
      status.lastPoll = { serviceMs: now, localMs: clock.nowMs() };
      onBehind?.(false);
      if (now - (status.readAtMs ?? readAtMs ?? now) < recheckMs) return;
      status.readAtMs = now;
      onStatus();
    },
    onIncomplete: () => onBehind?.(true),
    clock,
    signal,
  });
  const publish = createPublisher(logs, options);
  for await (const batch of batches) {
    const fresh = new Set(logs.addMixed(batch.map(({ stream, event }) => [stream.name, event])));
    for (const { event, isLate } of batch) {
      if (isLate && fresh.has(event))
        status.late = { count: (status.late?.count ?? 0) + 1, lastMs: event.timestamp };
    }
    if (fresh.size > 0) await publish();
    logs.countLiveEvents(fresh.size);
  }
}

/** Client logs are indexed whole, so their new lines may wait for a rest, and are then published together. */
function createPublisher(
  logs: StreamIndexes,
  { clock, onEvents, signal }: Pick<FollowOptions, 'clock' | 'onEvents' | 'signal'>,
): () => Promise<void> {
  const pace = new Pace(rowsRest, () => clock.nowMs());
  let isWaiting = false;
  const publish = (): Promise<void> => {
    isWaiting = false;
    pace.beginRound();
    return pace.measure(onEvents);
  };
  return async () => {
    if (isWaiting) return;
    const restMs = logs.indexed.clients?.length ? pace.remainingMs : 0;
    if (restMs === 0) return publish();
    isWaiting = true;
    // The end of Live ends the rest. If indexing fails, it fails again for the next batch.
    clock
      .sleep(restMs, signal)
      .then(publish, publish)
      .catch(() => undefined);
  };
}
