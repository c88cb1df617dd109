import * as l10n from '@vscode/l10n';
import type { Steps } from '../../collections/slices';
import { formatBytes } from '../../text/quantities';
import { maxJitterMs, TimeTrend } from '../../time/timeTrend';
import { dayMs, minuteMs, secondMs } from '../../time/units';
import type { ClientFailure } from '../clientFailures';
import { readLineStamp } from '../lines/lineTimes';
import type { ClientPiece } from './clientPiece';
import { RowLink } from './recordRows';
import { reverseRecords } from './reversedRecords';
import { decodeLineBytes } from './rowTexts';

/** A log that is newest first is kept until its end. */
const maxReversedBytes = 100e6;
/** Less is kept while no time has fallen, so that a log without times needs little memory. */
const maxUndecidedBytes = 4e6;
/** What the journal and syslog put before a line: a time, which is captured if it has no year, a host and a program. */
const journalPrefix =
  /^(?:(\S{3,6} +\d\d? [\d:.]{8,15}) \S+ \S+|(?:\w{3} \S+ \S+ \S+|\d\S+) \S+ \S+\]):\s/;
/** The journal indents the further lines of a message by the width of its prefix. */
const journalIndent = ' '.repeat(20);
/** A log without a line of the journal among that many falling times is no journal. */
const maxFallsBeforeJournal = 1000;
const zeroFraction = /:\d\d[.,]000|\d{10}\.?000/;

/** Why the failures of a log may be wrong. */
export interface OrderDoubt {
  /** Follows the file's name and a colon. */
  readonly sentence: string;
  /** Whether the position of a record says nothing, so that the file counts as not read. */
  readonly isRefusal: boolean;
}

/**
 * Passes on the pieces of a log, oldest record first. They are reversed if the records' times fall and never rise,
 * and otherwise keep the order of the file.
 */
export class LogOrder<Extra = undefined> {
  /** Set by `end`. */
  isReversed = false;
  /** Undefined once pieces are passed on as they come. */
  private held: { readonly piece: ClientPiece; readonly extra: Extra }[] | undefined = [];
  private bytes = 0;
  /** The bytes that may be kept. */
  private limit = maxUndecidedBytes;
  private readonly printed = new TimeTrend();
  /** The times that a console or the journal puts beside the lines. Threads may print theirs slightly out of that order. */
  private readonly wrapped = new TimeTrend();
  /** Like `printed`, without the times that rows may have from the journal or a wrapper. */
  private readonly own = new TimeTrend();
  private isJournal = false;
  private isSearchResult = false;
  /** That of the last printed time that was counted. */
  private thread = NaN;
  /** That of the last own time with a fraction; NaN if an application printed it. */
  private ownThread = NaN;
  /** Whether a thread's time has fallen between two records that were sorted by the same time. */
  private hasReversedTie = false;

  /** @param take `rows` are the numbers that its rows had in the piece that was added, if they differ */
  constructor(
    private readonly take: (piece: ClientPiece, extra: Extra, rows?: readonly number[]) => void,
    private readonly maxBytes = maxReversedBytes,
  ) {}

  /** @param extra is passed on with the piece */
  add(piece: ClientPiece, extra: Extra): void {
    if (piece.length === 0) return;
    this.isSearchResult = piece.form.isSearchResult;
    this.bytes += piece.bytes.length;
    if (!piece.form.isInOrder) this.addTimes(piece);
    if (this.held !== undefined) this.limit = this.isFalling ? this.maxBytes : maxUndecidedBytes;
    if (piece.form.isInOrder || this.hasRisen || this.bytes > this.limit) this.release();
    if (this.held === undefined) this.take(piece, extra);
    else this.held.push({ piece, extra });
  }

  /** Passes on the pieces that were kept. */
  *end(): Steps<void> {
    const { held } = this;
    if (held === undefined || !this.isFalling) {
      this.release();
      return;
    }
    this.held = undefined;
    this.isReversed = true;
    for (const { piece, index, rows } of reverseRecords(held.map((one) => one.piece))) {
      const source = held[index];
      if (source !== undefined) this.take(piece, source.extra, rows);
      yield;
    }
  }

  /** After `end`. */
  findDoubt(failures: readonly ClientFailure[]): OrderDoubt | undefined {
    const isEarly = failures.some(
      ({ connected, earliest }) => (connected?.line.timeMs ?? NaN) < (earliest.timeMs ?? NaN),
    );
    const early = isEarly ? { sentence: earlyConnectionMessage(), isRefusal: false } : undefined;
    return this.directionDoubt ?? early;
  }

  private get directionDoubt(): OrderDoubt | undefined {
    const { falls, rises, deepestFallMs } = this.printed;
    if (this.isReversed || this.isSavedInOrder) return undefined;
    if (this.isFalling) return { sentence: tooLargeMessage(this.limit), isRefusal: false };
    if (this.isSearchResult && this.wrapped.isRising && !this.hasReversedTie) return undefined;
    // Each stream of a result may be in order, with a step back to the next.
    if (this.isSearchResult && 2 * falls > rises)
      return { sentence: unsortedResultMessage(), isRefusal: true };
    if (this.isSearchResult && deepestFallMs > minuteMs)
      return { sentence: unsortedResultMessage(), isRefusal: false };
    return falls > 2 * rises ? { sentence: partlyReversedMessage(), isRefusal: false } : undefined;
  }

  get hasRisen(): boolean {
    return this.printed.rises > 0 && this.wrapped.rises > 0;
  }

  private get isFalling(): boolean {
    const { printed, wrapped, own, isJournal } = this;
    const onlyRises = own.isRising && (printed.isRising || isJournal);
    if (this.hasRisen || (onlyRises && own.spanMs > maxJitterMs)) return false;
    // A single fall is a clock that was set back, if the fractions of a second rise around it.
    const fractionsRise = own.risesWithinSeconds || wrapped.risesWithinSeconds;
    if (isJournal && wrapped.falls === 1 && fractionsRise) return false;
    return wrapped.isFalling || (printed.isFalling && !this.isSavedInOrder);
  }

  /** Whether the wrapper's times only rise, and the printed ones fall no more than those of two threads may. */
  private get isSavedInOrder(): boolean {
    const { falls, rises, deepestFallMs } = this.printed;
    if (!this.wrapped.isRising || rises > 0) return false;
    // In `journalctl -r`, the journal's local time rises where summer time ended, but the lines' own times fall.
    return falls * deepestFallMs < maxJitterMs || (this.isJournal && !this.own.isFalling);
  }

  private addTimes(piece: ClientPiece): void {
    const { times, threads } = piece.columns;
    const { links } = piece.rows;
    // To save time, the text of a line is read only while the direction is open.
    let isOpen = this.held !== undefined;
    const isSettled = this.hasRisen && !this.isSearchResult;
    let isTimed = false;
    for (let row = 0; row < times.length; row++) {
      const { isJournal, printed } = this;
      const link = links[row] ?? 0;
      const time = times[row] ?? NaN;
      isOpen &&= !this.hasRisen && (isJournal || printed.falls < maxFallsBeforeJournal);
      const line = isOpen && (isJournal || !Number.isNaN(time)) ? readLineStart(piece, row) : '';
      if (isJournal && line.startsWith(journalIndent)) {
        piece.addLink(row, RowLink.sameRecord);
        continue;
      }
      // A record has the time of its first line that has one.
      isTimed &&= (link & RowLink.sameRecord) !== 0;
      if (isTimed || (link & RowLink.inheritsTime) !== 0 || Number.isNaN(time)) continue;
      if (line.startsWith('-- ')) continue;
      isTimed = true;
      // A time of day that falls far, or past midnight, was put on the next day.
      if ((link & RowLink.inheritsDate) !== 0 && time - printed.last > dayMs / 2) continue;
      if (isSettled && printed.addIfRising(time)) this.thread = threads[row] ?? 0;
      else this.addRecord(piece, row, line);
    }
  }

  /** @param line the start of the row's line, or empty once the direction is known */
  private addRecord(piece: ClientPiece, row: number, line: string): void {
    const { printed, wrapped, own } = this;
    const { isSearchResult, hasTimedRecords } = piece.form;
    const time = piece.columns.times[row] ?? NaN;
    const thread = piece.columns.threads[row] ?? 0;
    const isOtherThread = thread !== this.thread;
    const hasFallen = time < printed.last;
    // In a file, one thread may overtake another. A search engine has sorted by times of its own.
    const isOvertaken = isOtherThread && hasFallen && !hasTimedRecords;
    const isExact = line !== '' && zeroFraction.test(line);
    const isRecord = piece.sample(row).kind === 'record';
    printed.add(time, isOvertaken || (isOtherThread && isSearchResult), isExact || isRecord);
    if (printed.last === time) this.thread = thread;
    if (line === '' && this.hasRisen && !isSearchResult) return;
    const [prefix, yearless] = journalPrefix.exec(line) ?? [];
    const wrapperMs =
      yearless === undefined ? piece.wrapperTimeMs(row) : readDateMs(yearless, piece);
    this.hasReversedTie ||= hasFallen && !isOtherThread && wrapperMs === wrapped.last;
    this.isJournal ||= prefix !== undefined;
    const mayJitter = isOvertaken && (prefix === undefined || wrapperMs < wrapped.last);
    if (yearless !== undefined) wrapped.addWithoutYear(wrapperMs, mayJitter);
    else wrapped.add(wrapperMs, mayJitter, isExact || prefix !== undefined);
    if (prefix === undefined && hasTimedRecords && !isRecord) return;

    const ownMs =
      isRecord || prefix === undefined ? time : readDateMs(line.slice(prefix.length), piece);
    own.add(ownMs, !isRecord || thread !== this.ownThread, isExact || isRecord);
    if (ownMs % secondMs > 0) this.ownThread = isRecord ? thread : NaN;
  }

  private release(): void {
    for (const { piece, extra } of this.held ?? []) this.take(piece, extra);
    this.held = undefined;
  }
}

/** Only the start, because one line may hold a whole document. */
function readLineStart({ bytes, columns }: ClientPiece, row: number): string {
  const start = columns.starts[row] ?? 0;
  return decodeLineBytes(bytes.read(start, start + Math.min(columns.lengths[row] ?? 0, 256)));
}

/** Unix ms; NaN if the text has no date. */
function readDateMs(text: string, { form }: ClientPiece): number {
  const timeMs = readLineStamp(text, form.clock)?.timeMs ?? NaN;
  return timeMs >= dayMs ? timeMs : NaN;
}

function earlyConnectionMessage(): string {
  return l10n.t(
    'the order of this log is in doubt: an HSM is shown as connected, but that connection is older than every attempt. The HSM may still be unreachable. Check the latest lines of each client.',
  );
}

function tooLargeMessage(maxBytes: number): string {
  return l10n.t(
    'this log is newest first, and too large to be reversed (over {0}). Its failures may have the wrong times and causes. Export it oldest first, or in smaller parts.',
    formatBytes(maxBytes),
  );
}

function partlyReversedMessage(): string {
  return l10n.t(
    'most of this log is newest first, but not all, so it is read from the top. Its failures may have the wrong times and causes. Export it again, sorted by time.',
  );
}

function unsortedResultMessage(): string {
  return l10n.t(
    'the records of this search result are not sorted by time, so its failures cannot be relied on. Export it sorted by time, or save the lines of each stream as plain text.',
  );
}
