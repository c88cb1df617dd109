import type { EventRef } from '../recordLog';
import type { RecordTables } from '../tables/recordTables';
import type { ReplayBoot, ReplayEvent } from './replayEvent';

/** How many of the latest HSMs are consulted about a gap. A cluster has at most `maxHsmsPerCluster`, but a file may name any number. */
export const maxWitnesses = 256;

/** A gap during which no other HSM had recorded a login by the time it ended. */
interface QuietGap {
  readonly boot: ReplayBoot;
  /** Among the gaps of its boot. */
  readonly index: number;
  /** The times of the events on either side, by the cluster's clock, Unix µs. */
  readonly fromUsecs: number;
  readonly toUsecs: number;
  /** How many logins the cluster had when it ended. */
  readonly loginCount: number;
  hasWitness: boolean;
}

/**
 * Rules out logins in gaps. Every HSM records each login, so another HSM is a witness if its own sequence numbers are
 * unbroken from before the gap until after it. That shows only once it has logged again: until then, it may lack the
 * same period.
 */
export class GapWitnesses {
  /** Counts the gaps that hide no login. Each changes the sender of earlier events. */
  clearedCount = 0;
  /** In the order in which they ended. */
  private readonly gaps: QuietGap[] = [];

  /** @param isInExcerpt see `RecordLog.isExcerpt` */
  constructor(
    private readonly tables: RecordTables,
    private readonly isInExcerpt: (event: EventRef) => boolean,
  ) {}

  /** Call with the result of `boot.addGap`. */
  addGap(boot: ReplayBoot, index: number): void {
    if (this.isInExcerpt(boot.previousEvent)) {
      boot.clearGap(index);
      return;
    }
    const { logins } = this.tables;
    const fromUsecs = boot.gapStartUsecs - boot.aheadUsecs;
    if (fromUsecs === -Infinity || logins.isMissingOn(boot)) return;
    this.gaps.push({
      boot,
      index,
      fromUsecs,
      toUsecs: boot.gapEndUsecs - boot.aheadUsecs,
      loginCount: logins.all.length,
      hasWitness: false,
    });
  }

  /** Call for each event of a boot that is one HSM's, before `boot.sequence` is updated. */
  next({ boot, sequence, timeUsecs }: ReplayEvent): void {
    const { gaps, tables } = this;
    const nowUsecs = timeUsecs - boot.aheadUsecs;
    // The copies of a login are up to this far apart, so a witness must reach that far beyond the gap.
    const { delayUsecs } = tables.logins;
    const isUnbroken = sequence === boot.sequence + 1;
    if (!isUnbroken || Number.isNaN(boot.unbrokenSinceUsecs)) {
      boot.unbrokenSinceUsecs = isUnbroken ? nowUsecs : nowUsecs + delayUsecs;
      boot.nextGapToWitness = gaps.length;
    }
    if (boot.nextGapToWitness === gaps.length) return;
    if (boot.hsmEntry.index < tables.hsms.length - maxWitnesses) return;
    let gap = gaps[boot.nextGapToWitness];
    while (gap !== undefined && gap.toUsecs + delayUsecs <= nowUsecs) {
      // Clients have not yet connected to an HSM that has recorded no login.
      const hadClients =
        boot.hsmEntry.firstLoginUsecs - boot.aheadUsecs <= gap.fromUsecs + delayUsecs;
      const isOther = gap.boot.hsmEntry !== boot.hsmEntry;
      if (isOther && hadClients && boot.unbrokenSinceUsecs <= gap.fromUsecs) this.witness(gap);
      gap = gaps[++boot.nextGapToWitness];
    }
  }

  private witness(gap: QuietGap): void {
    if (gap.hasWitness) return;
    gap.hasWitness = true;
    if (this.tables.logins.isLateCopyMissingOn(gap.boot, gap.loginCount, gap.toUsecs)) return;
    gap.boot.clearGap(gap.index);
    this.clearedCount++;
  }
}
