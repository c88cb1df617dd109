import { OutcomeCode } from '../../../log/event/outcome';
import { copyDelay } from '../tables/copies';
import type { HsmLife, Backup, Turn } from '../tables/hsms';
import type { RecordTables } from '../tables/recordTables';
import type { ReplayEvent, ReplayStart } from './replayEvent';

/** How many of the latest HSMs are consulted about a gap. A cluster has at most 28, but a file may name any number. */
const maxWitnesses = 256;
/** A smaller step back in time is not a clock change: an HSM may number and time two events in different orders. */
const maxDisorder = 1_000_000;
/** An HSM replaces another only if it joins within a day of the other's end. */
const maxVacancy = 86_400e6;

/** Tracks each HSM's restarts, gaps, backups and end of log. */
export class HsmEvents {
  private readonly current = new Map<HsmLife, ReplayStart>();
  /** The HSMs that have ended and have no successor yet, the latest last. */
  private vacancies: HsmLife[] = [];
  /** When HSMs joined without replacing one, the latest last. */
  private readonly additions: number[] = [];
  private backup: Backup | undefined;

  constructor(private readonly tables: RecordTables) {}

  /** Call for every event, before its command is applied. */
  next(event: ReplayEvent): void {
    const { start, time, sequence } = event;
    const { life } = start;
    if (!start.isCurrent) this.begin(event, sequence);
    if (life.ended !== undefined && event.fields.facts.command !== 'end') this.resume(life);
    if (event.printed > time) {
      const { place, printed } = event;
      this.tables.redated.set(place, time);
      life.turns.push({ what: 'setback', place, time, before: { place, time: printed } });
    }
    if (start.isOneHsm) {
      if (sequence !== start.sequence + 1) this.number(event, sequence);
      if (time < start.time - maxDisorder && sequence > start.sequence)
        this.addTurn('setback', event, start);
      start.sequence = sequence;
      start.before = event.place;
      start.time = time;
    }
    life.saw(event, this.tables.logins.all.length);
    this.tables.users.check(life, event);
  }

  private begin(event: ReplayEvent, sequence: number): void {
    const { start, time } = event;
    const { command } = event.fields.facts;
    const { life } = start;
    const before = this.current.get(life);
    if (before !== undefined) {
      // Events of an earlier boot arrive late if the clock was set back.
      if ((start.rebootCounter ?? 0n) < (before.rebootCounter ?? 0n)) return;
      before.isCurrent = false;
      this.stop(before, event);
      // A log may be cut within its first event, after the reboot counter.
      const wasCut = before.rebootCounter === undefined && sequence !== 0;
      if (before.renumbered?.start === start) {
        life.renumbered.push({ place: event.place, time });
        start.sequence = sequence - 1;
      } else if (start.isOneHsm && before.isOneHsm && !wasCut) {
        life.restarts.push(time);
        this.addTurn('restart', event, before);
      }
    }
    this.current.set(life, start);
    start.isCurrent = true;
    life.ahead = start.ahead;
    if (life.index >= 0) return;
    if (sequence > 0 && this.inheritsNumbers(event)) start.sequence = sequence - 1;
    const isNew = sequence === start.sequence + 1 && command !== 'initialise';
    if (isNew) this.join(life, time);
    // An HSM that joins later is restored from a backup, even if its log does not show it.
    if (isNew && command !== 'restore-begin' && this.tables.hsms.length > 0) this.addRestore(event);
    if (command === 'initialise' && this.tables.hsms.length === 0) {
      this.tables.users.isFromStart = true;
      this.tables.keys.isFromStart = true;
    }
    life.index = this.tables.hsms.push(life) - 1;
  }

  private join(life: HsmLife, time: number): void {
    const { name, ended = -Infinity } = this.vacancies.pop() ?? {};
    if (time - ended < maxVacancy) life.replaces = name;
    // HSMs that join on the first day are the original members, not replacements.
    else if (time - (this.tables.hsms[0]?.first ?? time) >= maxVacancy) this.additions.push(time);
  }

  /** If its successor was added first, an HSM leaves no vacancy. */
  private end(life: HsmLife, time: number): void {
    if (life.ended === undefined && time - (this.additions.pop() ?? -Infinity) >= maxVacancy)
      this.vacancies.push(life);
    life.ended = time;
  }

  /** An HSM that logs after its end marker has not left. */
  private resume(life: HsmLife): void {
    life.ended = undefined;
    this.vacancies = this.vacancies.filter((one) => one !== life);
    for (const one of this.tables.hsms) if (one.replaces === life.name) one.replaces = undefined;
  }

  /** Whether a new HSM continues the sequence numbers of its backup's source, so that no events are missing. */
  private inheritsNumbers({ start, sequence, fields }: ReplayEvent): boolean {
    const others = this.tables.keys.isFromStart ? [...this.current.values()] : [];
    const isRestore = fields.facts.command === 'restore-begin';
    const alike = others.filter(
      (one) => one !== start && one.rebootCounter === start.rebootCounter,
    );
    // A backup and the end marker come after the last number that the backup has.
    return alike.some((one) => isRestore || Math.abs(one.sequence - sequence) <= 2);
  }

  /** @param previous the boot that has the event before it */
  private addTurn(what: Turn['what'], event: ReplayEvent, previous?: ReplayStart): void {
    const { start, place, time } = event;
    const before = previous && { place: previous.before, time: previous.time };
    start.life.turns.push({ what, place, time, before });
  }

  private addRestore({ start, time, place }: ReplayEvent): void {
    const { backup } = this;
    let newest = backup;
    // AWS takes a backup whenever an HSM is added or deleted, but not every firmware logs it.
    for (const hsm of this.tables.hsms.slice(-maxWitnesses)) {
      const isLater = (hsm.ended ?? hsm.first) > (backup?.hsm.ended ?? Infinity);
      const at = (hsm.ended ?? time) - 1;
      if (hsm !== start.life && isLater && at > (newest?.at ?? Infinity)) newest = { hsm, at };
    }
    start.life.restores.push({ at: time, event: place, backup: newest ?? 'cluster' });
  }

  /** Records the gap before an event, if there is one. */
  private number(event: ReplayEvent, sequence: number): void {
    const { fields, start, time, place } = event;
    const own = fields.table.exactSequence(fields.row);
    if (own === undefined) {
      start.unnumbered++;
    } else {
      const missing = sequence - Math.floor(start.sequence) - 1 - start.unnumbered;
      if (sequence === start.sequence && Number.isSafeInteger(sequence))
        start.life.renumbered.push({ place, time });
      if (missing > 0) {
        // A gap at the beginning of a boot is bounded by the previous boot's last event.
        const earlier = start.life.last < time ? start.life.last : -Infinity;
        const from = Number.isNaN(start.time) ? earlier : start.time;
        const last = BigInt(own) - 1n;
        this.tables.gaps.push({
          hsm: start.hsm,
          rebootCounter: start.rebootCounter,
          first: last - BigInt(missing) + 1n,
          last,
          after: Number.isNaN(start.before) ? undefined : start.before,
          before: place,
          isBeginning: from === -Infinity,
          from,
          to: time,
        });
        start.addGap(sequence, from, time, this.mayHideLogin(start, from));
        start.life.gapEnd = time;
        this.tables.keys.addGap(start.life, from);
      }
      start.unnumbered = 0;
    }
  }

  /** Whether a gap could hide a login. Every HSM records each login, so another complete log can rule that out. */
  private mayHideLogin(start: ReplayStart, since: number): boolean {
    const hasWitness = this.tables.hsms
      .slice(-maxWitnesses)
      .some(
        (other) =>
          other !== start.life &&
          other.ended === undefined &&
          other.first - other.ahead <= since - start.ahead &&
          other.gapEnd - other.ahead < since - start.ahead,
      );
    return !hasWitness || this.tables.logins.isMissingOn(start, since);
  }

  /** Applies commands that affect the HSM itself. */
  read(event: ReplayEvent): void {
    const { start, time } = event;
    const { facts } = event.fields;
    const { command } = facts;
    if (facts.ended === OutcomeCode.failure) return;
    const { life } = start;
    switch (command) {
      case 'login':
        if (time < life.firstLogin) life.firstLogin = time;
        return;
      case 'backup-begin':
        life.backupBegan = time;
        return;
      case 'backup-end':
        this.backup = { hsm: life, at: life.backupBegan ?? time };
        life.backupBegan = undefined;
        return;
      case 'restore-begin':
        this.addRestore(event);
        this.addTurn('restore', event);
        return;
      case 'initialise':
        // A restore may initialise the HSM before it fills it.
        if (life.turns.some((turn) => turn.what === 'restore' && time - turn.time < copyDelay))
          return;
        this.tables.users.initialise(time, event.place);
        if (life.first < time)
          life.restores.push({ at: time, event: event.place, backup: 'nothing' });
        return;
      case 'zeroize':
        life.restores.push({ at: time, event: event.place, backup: 'nothing' });
        return;
      case 'end':
        this.stop(start, event);
        this.end(life, time);
        this.addTurn('end', event);
        return;
      default:
        return;
    }
  }

  /** Closes all connections of a boot. */
  private stop(start: ReplayStart, event: ReplayEvent): void {
    this.tables.logins.stop(start, event);
    for (const connection of start.connections.values()) {
      this.tables.keys.disconnect(connection, event);
    }
  }
}
