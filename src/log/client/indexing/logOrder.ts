import * as l10n from '@vscode/l10n';
import type { Steps } from '../../collections/slices';
import { formatBytes } from '../../text/quantities';
import { dayMs, minuteMs } from '../../time/units';
import type { ClientPiece } from './clientPiece';
import { RowLink } from './recordRows';
import { reverseRecords } from './reversedRecords';

/** A log that is newest first is kept until its end. */
const maxReversedBytes = 100e6;
/** Less is kept while no time has fallen, so that a log without times needs little memory. */
const maxUndecidedBytes = 4e6;
/** How far out of order threads may print their times. */
const maxJitterMs = 1000;

/** Why the failures of a log may be wrong. */
export interface OrderDoubt {
  /** Follows the file's name and a colon. */
  readonly sentence: string;
  /** Whether the position of a record says nothing, so that the file counts as not read. */
  readonly isRefusal: boolean;
}

/** Counts in which direction times move. */
class Trend {
  falls = 0;
  rises = 0;
  deepestFallMs = 0;
  last = NaN;

  get isFalling(): boolean {
    return this.falls > 0 && this.rises === 0;
  }

  get isRising(): boolean {
    return this.rises > 0 && this.falls === 0;
  }

  /** @param mayJitter whether a small step says nothing */
  add(time: number, mayJitter: boolean): void {
    if (mayJitter && Math.abs(time - this.last) < maxJitterMs) return;
    if (time > this.last) this.rises++;
    else if (time < this.last) this.falls++;
    if (this.last - time > this.deepestFallMs) this.deepestFallMs = this.last - time;
    this.last = time;
  }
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
  private readonly printed = new Trend();
  /** A console sorts by the time beside a line. Threads may print theirs slightly out of that order. */
  private readonly wrapped = new Trend();
  private isSearchResult = false;
  /** That of the last printed time that was counted. */
  private thread = NaN;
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
  get doubt(): OrderDoubt | undefined {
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
    return this.wrapped.isFalling || (this.printed.isFalling && !this.isSavedInOrder);
  }

  /** Whether the wrapper's times only rise, and the printed ones fall no more than those of two threads may. */
  private get isSavedInOrder(): boolean {
    const { printed, wrapped } = this;
    const isJitter = printed.rises === 0 && printed.falls * printed.deepestFallMs < maxJitterMs;
    return isJitter && wrapped.isRising;
  }

  private addTimes(piece: ClientPiece): void {
    const { printed, wrapped } = this;
    const { times, threads } = piece.columns;
    const { isSearchResult, hasTimedRecords } = piece.form;
    const { links } = piece.rows;
    let isTimed = false;
    for (let row = 0; row < times.length; row++) {
      // A record has the time of its first line that has one.
      const link = links[row] ?? 0;
      const time = times[row] ?? NaN;
      isTimed &&= (link & RowLink.sameRecord) !== 0;
      if (isTimed || (link & RowLink.inheritsTime) !== 0 || Number.isNaN(time)) continue;
      isTimed = true;
      // A time of day that falls far, or past midnight, was put on the next day.
      if ((link & RowLink.inheritsDate) !== 0 && time - printed.last > dayMs / 2) continue;
      const thread = threads[row] ?? 0;
      const isOtherThread = thread !== this.thread;
      const hasFallen = time < printed.last;
      // In a file, one thread may overtake another. A search engine has sorted by times of its own.
      const isOvertaken = isOtherThread && hasFallen && !hasTimedRecords;
      printed.add(time, isOvertaken || (isOtherThread && isSearchResult));
      if (printed.last === time) this.thread = thread;
      if (this.hasRisen && !isSearchResult) continue;
      const wrapperMs = piece.wrapperTimeMs(row);
      this.hasReversedTie ||= hasFallen && !isOtherThread && wrapperMs === wrapped.last;
      wrapped.add(wrapperMs, isOvertaken);
    }
  }

  private release(): void {
    for (const { piece, extra } of this.held ?? []) this.take(piece, extra);
    this.held = undefined;
  }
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
