import { OutcomeCode } from '../../../log/event/outcome';
import { dayUsecs } from '../../../log/time/units';
import { logOf } from '../recordLog';
import { copyDelayUsecs } from '../tables/copies';
import type { HsmEntry, Backup, HsmTransition } from '../tables/hsms';
import type { RecordTables } from '../tables/recordTables';
import { type GapWitnesses, maxWitnesses } from './gapWitnesses';
import type { ReplayEvent, ReplayBoot } from './replayEvent';

/** A smaller step back in time is not a clock change: an HSM may number and time two events in different orders. */
const maxDisorderUsecs = 1_000_000;
/** An HSM replaces another only if it joins within a day of the other's end. */
const maxVacancyUsecs = dayUsecs;

/** Tracks each HSM's restarts, gaps, backups and end of log. */
export class HsmEvents {
  private readonly currentBoots = new Map<HsmEntry, ReplayBoot>();
  /** The HSMs that have ended and have no successor yet, the latest last. */
  private vacancies: HsmEntry[] = [];
  /** When HSMs joined without replacing one, the latest last. */
  private readonly additions: number[] = [];
  private backup: Backup | undefined;

  constructor(
    private readonly tables: RecordTables,
    private readonly gapWitnesses: GapWitnesses,
  ) {}

  /** Call for every event, before its command is applied. */
  next(event: ReplayEvent): void {
    const { boot, timeUsecs, sequence } = event;
    const { hsmEntry: hsm } = boot;
    if (!boot.isCurrent) this.beginBoot(event, sequence);
    if (hsm.endedUsecs !== undefined && event.fields.facts.command !== 'end') this.resume(hsm);
    if (event.printedUsecs > timeUsecs) {
      const { ref, printedUsecs } = event;
      this.tables.redated.set(ref, timeUsecs);
      hsm.transitions.push({
        what: 'setback',
        ref,
        timeUsecs,
        before: { ref, timeUsecs: printedUsecs },
      });
    }
    if (boot.isOneHsm) {
      if (sequence !== boot.sequence + 1) this.checkSequence(event, sequence);
      this.gapWitnesses.next(event);
      if (timeUsecs < boot.timeUsecs - maxDisorderUsecs && sequence > boot.sequence)
        this.addTransition('setback', event, boot);
      boot.sequence = sequence;
      boot.previousEvent = event.ref;
      boot.timeUsecs = timeUsecs;
    }
    if (boot !== hsm.unnumbered.numberedBoot || Number.isNaN(event.fields.sequence))
      learnNumbers(event);
    // A time that is borrowed from another HSM must not become the start of a silence.
    const hasOwnTime = !Number.isNaN(event.printedUsecs) || Number.isFinite(hsm.firstUsecs);
    if (hasOwnTime) hsm.addEvent(event, this.tables.logins.all.length);
    this.tables.users.check(hsm, event);
  }

  private beginBoot(event: ReplayEvent, sequence: number): void {
    const { boot, timeUsecs, ref } = event;
    const { command } = event.fields.facts;
    const { hsmEntry: hsm } = boot;
    const before = this.currentBoots.get(hsm);
    if (before !== undefined) {
      // Events of an earlier boot arrive late if the clock was set back.
      if ((boot.rebootCounter ?? -1n) < (before.rebootCounter ?? -1n)) return;
      before.isCurrent = false;
      this.stopBoot(before, event);
      // A log may be cut within its first event, after the reboot counter.
      // A later event that has lost its time as well is replayed first, too.
      const isLater = logOf(before.previousEvent) === logOf(ref) && before.previousEvent > ref;
      const wasCut = before.rebootCounter === undefined && (sequence !== 0 || isLater);
      if (before.renumbered?.boot === boot) {
        hsm.renumbered.push({ ref, timeUsecs });
        boot.sequence = sequence - 1;
      } else if (boot.isOneHsm && before.isOneHsm && !wasCut) {
        hsm.restartsUsecs.push(timeUsecs);
        this.addTransition('restart', event, before);
      }
    }
    this.currentBoots.set(hsm, boot);
    boot.isCurrent = true;
    hsm.aheadUsecs = boot.aheadUsecs;
    if (hsm.index >= 0) return;
    if (sequence > 0 && this.inheritsNumbers(event)) boot.sequence = sequence - 1;
    const isNew = sequence === boot.sequence + 1 && command !== 'initialise';
    if (isNew) this.join(hsm, timeUsecs);
    // An HSM that joins later is restored from a backup, even if its log does not show it.
    if (isNew && command !== 'restore-begin' && this.tables.hsms.length > 0) this.addRestore(event);
    if (command === 'initialise' && this.tables.hsms.length === 0) {
      this.tables.users.isFromStart = true;
      this.tables.keys.isFromStart = true;
    }
    hsm.index = this.tables.hsms.push(hsm) - 1;
  }

  private join(hsm: HsmEntry, time: number): void {
    const { name, endedUsecs = -Infinity } = this.vacancies.pop() ?? {};
    if (time - endedUsecs < maxVacancyUsecs) hsm.replaces = name;
    // HSMs that join on the first day are the original members, not replacements.
    else if (time - (this.tables.hsms[0]?.firstUsecs ?? time) >= maxVacancyUsecs)
      this.additions.push(time);
  }

  /** If its successor was added first, an HSM leaves no vacancy. */
  private end(hsm: HsmEntry, time: number): void {
    if (
      hsm.endedUsecs === undefined &&
      time - (this.additions.pop() ?? -Infinity) >= maxVacancyUsecs
    )
      this.vacancies.push(hsm);
    hsm.endedUsecs = time;
  }

  /** An HSM that logs after its end marker has not left. */
  private resume(hsm: HsmEntry): void {
    hsm.endedUsecs = undefined;
    this.vacancies = this.vacancies.filter((one) => one !== hsm);
    for (const one of this.tables.hsms) if (one.replaces === hsm.name) one.replaces = undefined;
  }

  /** Whether a new HSM continues the sequence numbers of its backup's source, so that no events are missing. */
  private inheritsNumbers({ boot, sequence, fields }: ReplayEvent): boolean {
    const others = this.tables.keys.isFromStart ? [...this.currentBoots.values()] : [];
    const isRestore = fields.facts.command === 'restore-begin';
    const alike = others.filter((one) => one !== boot && one.rebootCounter === boot.rebootCounter);
    // A backup and the end marker come after the last number that the backup has.
    return alike.some((one) => isRestore || Math.abs(one.sequence - sequence) <= 2);
  }

  /** @param previous the boot that has the event before it */
  private addTransition(
    what: HsmTransition['what'],
    event: ReplayEvent,
    previous?: ReplayBoot,
  ): void {
    const { boot, ref, timeUsecs } = event;
    const before = previous && { ref: previous.previousEvent, timeUsecs: previous.timeUsecs };
    boot.hsmEntry.transitions.push({ what, ref, timeUsecs, before });
  }

  private addRestore({ boot, timeUsecs, ref }: ReplayEvent): void {
    const { backup } = this;
    let newest = backup;
    // AWS takes a backup whenever an HSM is added or deleted, but not every firmware logs it.
    for (const other of this.tables.hsms.slice(-maxWitnesses)) {
      const isLater = (other.endedUsecs ?? other.firstUsecs) > (backup?.hsm.endedUsecs ?? Infinity);
      const atUsecs = (other.endedUsecs ?? timeUsecs) - 1;
      if (other !== boot.hsmEntry && isLater && atUsecs > (newest?.atUsecs ?? Infinity))
        newest = { hsm: other, atUsecs };
    }
    boot.hsmEntry.restores.push({ atUsecs: timeUsecs, event: ref, backup: newest ?? 'cluster' });
  }

  /** Records the gap before an event, if there is one. */
  private checkSequence(event: ReplayEvent, sequence: number): void {
    const { fields, boot, timeUsecs, ref } = event;
    const own = fields.table.exactSequence(fields.row);
    if (own === undefined) {
      boot.unnumbered++;
      if (sequence > 0) boot.unplaced.push([ref, sequence]);
    } else {
      const missing = sequence - Math.floor(boot.sequence) - 1 - boot.unnumbered;
      if (sequence === boot.sequence && Number.isSafeInteger(sequence))
        boot.hsmEntry.renumbered.push({ ref, timeUsecs });
      if (missing > 0) {
        // A gap at the beginning of a boot is bounded by the previous boot's last event.
        const earlier = boot.hsmEntry.lastUsecs < timeUsecs ? boot.hsmEntry.lastUsecs : -Infinity;
        // Before the first number of a log, nothing tells a removed event from an expired one.
        const isFirst = boot.hsmEntry.unnumbered.isInFirstRun;
        const since = Number.isNaN(boot.timeUsecs) ? earlier : boot.timeUsecs;
        const from = isFirst ? -Infinity : since;
        const last = BigInt(own) - 1n;
        this.tables.gaps.push({
          hsm: boot.hsm,
          rebootCounter: boot.rebootCounter,
          first: last - BigInt(missing) + 1n,
          last,
          after: Number.isNaN(boot.previousEvent) ? undefined : boot.previousEvent,
          before: ref,
          isBeginning: from === -Infinity,
          from,
          to: timeUsecs,
        });
        this.gapWitnesses.addGap(boot, boot.addGap(sequence, from, timeUsecs));
        boot.hsmEntry.gapEndUsecs = timeUsecs;
        this.tables.keys.addGap(boot.hsmEntry, from);
      }
      if (missing === 0) for (const one of boot.unplaced) this.tables.places.set(...one);
      boot.unnumbered = 0;
      boot.unplaced = [];
    }
  }

  /** Applies commands that affect the HSM itself. */
  read(event: ReplayEvent): void {
    const { boot, timeUsecs } = event;
    const { facts } = event.fields;
    const { command } = facts;
    if (facts.ended === OutcomeCode.failure) return;
    const { hsmEntry: hsm } = boot;
    switch (command) {
      case 'login':
        if (timeUsecs < hsm.firstLoginUsecs) hsm.firstLoginUsecs = timeUsecs;
        return;
      case 'backup-begin':
        hsm.backupBeganUsecs = timeUsecs;
        return;
      case 'backup-end':
        this.backup = { hsm, atUsecs: hsm.backupBeganUsecs ?? timeUsecs };
        hsm.backupBeganUsecs = undefined;
        return;
      case 'restore-begin':
        this.addRestore(event);
        this.addTransition('restore', event);
        return;
      case 'initialise':
        // A restore may initialise the HSM before it fills it.
        if (
          hsm.transitions.some(
            (transition) =>
              transition.what === 'restore' && timeUsecs - transition.timeUsecs < copyDelayUsecs,
          )
        )
          return;
        this.tables.users.initialise(timeUsecs, event.ref);
        if (hsm.firstUsecs < timeUsecs)
          hsm.restores.push({ atUsecs: timeUsecs, event: event.ref, backup: 'nothing' });
        return;
      case 'zeroize':
        hsm.restores.push({ atUsecs: timeUsecs, event: event.ref, backup: 'nothing' });
        return;
      case 'end':
        this.stopBoot(boot, event);
        this.end(hsm, timeUsecs);
        this.addTransition('end', event);
        return;
      default:
        return;
    }
  }

  /** Closes all connections of a boot. */
  private stopBoot(boot: ReplayBoot, event: ReplayEvent): void {
    this.tables.logins.stop(boot, event);
    for (const connection of boot.connections.values()) {
      this.tables.keys.disconnect(connection, event);
    }
  }
}

function learnNumbers(event: ReplayEvent): void {
  const { boot, sequence, timeUsecs, printedUsecs } = event;
  const { table, row } = event.fields;
  const { hsmEntry: hsm } = boot;
  if (!Number.isNaN(event.fields.sequence)) {
    hsm.numbers = 'some';
    hsm.unnumbered.addNumbered(boot, sequence, timeUsecs);
    return;
  }
  // An event without a time or an opcode may have lost its number to a cut.
  if (Number.isNaN(printedUsecs) || table.opcode(row) === undefined) return;
  if (hsm.numbers === 'unknown') hsm.numbers = 'none';
  const isBesideNumber =
    (table.exactSequence(row - 1) ?? table.exactSequence(row + 1)) !== undefined;
  hsm.unnumbered.addUnnumbered(event, hsm.lastUsecs, isBesideNumber);
}
