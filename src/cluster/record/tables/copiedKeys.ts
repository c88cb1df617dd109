import type { ExactNumber } from '../../../log/text/exactNumber';
import type { ReplayEvent } from '../replay/replayEvent';
import { copyDelayUsecs } from './copies';
import type { HsmEntry } from './hsms';

interface CopiedKey {
  /** The HSMs that extracted or inserted it, and have not destroyed it. */
  holders: readonly HsmEntry[];
  /** Until when an HSM may record its deletion, by the cluster's clock. */
  untilUsecs: number;
}

/** The keys that were copied between HSMs, for as long as one of those may still record their deletion. */
export class CopiedKeys {
  private readonly byHandle = new Map<ExactNumber, CopiedKey>();
  /** The deletions since the last call of `forgetExpired`. */
  private deletions = 0;

  get size(): number {
    return this.byHandle.size;
  }

  /** Records that an HSM extracted or inserted a key. */
  addHolder(handle: ExactNumber, { boot: { hsmEntry: hsm } }: ReplayEvent): void {
    const key = this.byHandle.get(handle);
    if (key?.untilUsecs !== Infinity)
      this.byHandle.set(handle, { holders: [hsm], untilUsecs: Infinity });
    else if (!key.holders.includes(hsm)) key.holders = key.holders.concat(hsm);
  }

  /** Records that an HSM gave a handle to a new key. */
  addCreation(handle: ExactNumber): void {
    this.byHandle.delete(handle);
  }

  /**
   * Records a key's deletion on one HSM.
   * @returns whether the log shows that the key was copied from or to this HSM, and every other that has deleted it
   */
  addDeletion(handle: ExactNumber, { timeUsecs, boot, fields }: ReplayEvent): boolean {
    const key = this.byHandle.get(handle);
    if (key === undefined) return false;
    const time = timeUsecs - boot.aheadUsecs;
    key.untilUsecs = Math.min(key.untilUsecs, time + copyDelayUsecs);
    const holder = key.holders.indexOf(boot.hsmEntry);
    const isCopy = time <= key.untilUsecs && holder >= 0;
    // An HSM may still destroy a key that it has tombstoned.
    if (isCopy && fields.facts.command === 'destroy-key')
      key.holders = key.holders.toSpliced(holder, 1);
    // If it is no copy, the handle has stood for two keys, and no later deletion is sure to be the copied one's.
    if (!isCopy || key.holders.length === 0) this.byHandle.delete(handle);
    // This spreads the cost of visiting every key over the deletions.
    else if (++this.deletions > this.size / 2) this.forgetExpired();
    return isCopy;
  }

  /** Streams lag, so only a holder's own log shows that its time to record a deletion has passed. */
  private forgetExpired(): void {
    this.deletions = 0;
    for (const [handle, { holders, untilUsecs }] of this.byHandle) {
      const isDone = (hsm: HsmEntry): boolean =>
        hsm.endedUsecs !== undefined || hsm.reachedUsecs > untilUsecs;
      if (untilUsecs < Infinity && holders.every(isDone)) this.byHandle.delete(handle);
    }
  }
}
