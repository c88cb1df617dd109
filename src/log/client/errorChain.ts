/** Joins the lines that tell of one error, where no thread of the SDK does. */
import { givesCause } from './failureCauses';
import type { ClientPiece } from './indexing/clientPiece';
import { asOurs, isBareAnswer, isCause, roleOf, sameness, type Role } from './lineRoles';
import { answerText, hasErrorCode } from './lines/cliAnswers';
import type { ClientLine } from './lines/clientLine';
import { explanationOf } from './lines/describeClientLine';
import { formOfLine, hasLevel } from './lines/errorForms';

/** A line and its zero-based number. */
export interface PlacedLine {
  readonly line: ClientLine;
  readonly at: number;
}

/** A line that is decoded only if it is kept: most are only counted. */
export interface SeenLine {
  /** While `piece` is set, only a line with the same meaning. */
  line: ClientLine;
  role: Role;
  piece: ClientPiece | undefined;
  readonly row: number;
  readonly at: number;
  /** Unix ms; NaN for none. */
  readonly time: number;
  readonly thread: number;
}

export function placed(seen: SeenLine): PlacedLine {
  const line = seen.piece?.line(seen.row);
  if (line !== undefined) seen.line = seen.line.isOurs === true ? asOurs(line) : line;
  seen.piece = undefined;
  return { line: seen.line, at: seen.at };
}

/** The first occurrence of a failure, to which later lines may add. */
export interface NewFailure {
  readonly first: PlacedLine;
  cause: ClientLine | undefined;
  related: readonly PlacedLine[];
}

/** Where the errors of all sources are counted. */
export interface Tally {
  /** @returns undefined if the failure has occurred before */
  count(seen: SeenLine): NewFailure | undefined;
  /** Counts a new failure as one of this call instead. */
  nameCall(failure: NewFailure, call: string): NewFailure | undefined;
  countOther(): void;
}

/** The lines of one answer, or of one stack trace, are at most this far apart. */
const maxRepeatLines = 200;
/** And those of a message that goes on in indented lines. */
const maxIndentedLines = 5;
const maxRelated = 4;

/**
 * The errors of one container, host or log stream. These count as one failure: an `error_code` and its `data`, a tool's
 * result and the same code from each node, and a log message with its exception and its causes.
 * An application's error is a failure if it or its trace names the HSM, or if a tool ends with it.
 */
export class ErrorChain {
  /** An unexplained error, an `error_code` or a frame of Python, which the next lines may continue. */
  private held: SeenLine | undefined;
  /** The other lines of that error. */
  private related: readonly SeenLine[] = [];
  /** The last failure, which the next lines may repeat. */
  private told: { readonly key: string; readonly seen: SeenLine; isTraced: boolean } | undefined;
  /** The last failure, if it was first seen there. */
  private fresh: NewFailure | undefined;

  /** @param isAllOurs whether every error is a failure */
  constructor(
    private readonly tally: Tally,
    private readonly isAllOurs: boolean,
  ) {}

  /** Adds a line whose role is `failure` or `error`. */
  add(seen: SeenLine): void {
    const { held } = this;
    if (held === undefined) {
      if (this.endsTold(seen)) return;
    } else if (isBareAnswer(held.line)) {
      if (seen.line.kind === 'answer' && !hasErrorCode(seen.line.message)) this.held = undefined;
      this.release();
    } else if (!continues(held, this.related.at(-1), seen)) {
      this.release();
    } else {
      // The line that names the HSM stands for the error, or else the last. A frame yields to its exception.
      if (isFrame(held)) claim(seen);
      const isKept = isFailure(held) && !isFailure(seen);
      this.related = withLine(this.related, isKept ? seen : held);
      if (isKept) return;
    }
    if (!isFailure(seen)) {
      this.told = this.fresh = undefined;
      if (this.isAllOurs) claim(seen);
    }
    this.held = seen;
    if (isFailure(seen) && !isOpen(seen.line)) this.release();
  }

  /** Adds a line whose role is `trace`. */
  addTrace(seen: SeenLine, call: string): void {
    const { held, fresh } = this;
    if (seen.line.message.includes('File "')) {
      // The last frame that names the HSM stands for a traceback whose exception is not recognised.
      if (held === undefined || !isFrame(held) || !isNear(held, seen)) this.release();
      this.held = seen;
      claim(seen);
    } else if (held === undefined) {
      if (fresh !== undefined && seen.at - fresh.first.at <= maxRepeatLines) this.nameCall(call);
    } else if (!isFailure(held) && isTraceOf(held, seen)) {
      claim(held);
      this.related = withLine(this.related, seen);
    }
  }

  /** A line that is not decoded would keep its piece in memory. */
  endPiece(): void {
    for (const seen of [this.held, ...this.related]) if (seen) placed(seen);
    if (this.told !== undefined) this.told.seen.piece = undefined;
  }

  /** Counts the last error. One without a time or a level is what a tool ended with. */
  end(): void {
    if (this.held !== undefined && isUntimed(this.held)) claim(this.held);
    this.release();
  }

  /** Takes a line that only completes the last failure. */
  private endsTold(seen: SeenLine): boolean {
    const { told: { seen: above } = {}, fresh } = this;
    if (above === undefined) return false;
    if (isBareAnswer(seen.line)) {
      // With sorted members, the text of an answer comes before its `error_code`.
      const { kind, message } = above.line;
      return above.at === seen.at - 1 && kind === 'other' && answerText(message) !== undefined;
    }
    if (isFailure(seen) || !isCause(seen.line) || !isNear(above, seen)) return false;
    if (fresh !== undefined) fresh.related = withLine(fresh.related, placed(seen));
    return true;
  }

  private release(): void {
    const { held, related } = this;
    [this.held, this.related] = [undefined, []];
    if (held === undefined) return;
    if (isFailure(held)) this.tell(held, related);
    else this.tally.countOther();
  }

  /** Counts a failure, unless it repeats the last. */
  private tell(seen: SeenLine, related: readonly SeenLine[]): void {
    const { told, fresh } = this;
    const { mayRepeat = false, isException = false } = seen.role ?? {};
    const isNext = told !== undefined && isNear(told.seen, seen);
    const isTold = isNext && sameness(seen.line) === told.key;
    if (isTold && mayRepeat) return;
    const isEcho = seen.line.isEcho === true && told?.seen.at === seen.at;
    if (isEcho || (isTold && isException && !told.isTraced)) {
      told.isTraced = true;
      this.nameCall(seen.line.function ?? '');
      return;
    }
    // Client SDK 3 and Java print the cause below the code.
    if (isNext && fresh !== undefined && (isCause(seen.line) || seen.at - told.seen.at <= 1)) {
      const below = { cause: seen.line, result: undefined, lines: 1, ms: 0 };
      if (givesCause(below, fresh.first.line)) fresh.cause ??= placed(seen).line;
    }
    this.fresh = this.tally.count(seen);
    if (this.fresh !== undefined) this.fresh.related = related.map(placed);
    // A cause without its exception is a failure each time.
    const isLoose = seen.line.kind === 'other' && mayRepeat && related.length === 0;
    this.told = isLoose ? undefined : { key: sameness(seen.line), seen, isTraced: isException };
  }

  /** Java names the call that returned a code only below it, in the stack trace. */
  private nameCall(call: string): void {
    const { fresh } = this;
    if (call === '' || fresh === undefined) return;
    const { function: named, codes } = fresh.first.line;
    if (named === undefined && codes.length > 0) this.fresh = this.tally.nameCall(fresh, call);
  }
}

/** Keeps the first lines and the last, which is the root cause. */
function withLine<Line>(lines: readonly Line[], line: Line): readonly Line[] {
  return [...lines.slice(0, maxRelated - 1), line];
}

/** Whether the next lines may say more than this failure does. */
function isOpen(line: ClientLine): boolean {
  const isSilent = line.codes.length === 0 && explanationOf(line) === undefined;
  return isBareAnswer(line) || (isSilent && line.kind === 'other' && line.isEcho !== true);
}

/** Whether two lines may be of one answer or stack trace. A runtime stamps each line of those. */
function isNear(above: SeenLine, seen: SeenLine): boolean {
  return !(Math.abs(above.time - seen.time) > 1000 || seen.at - above.at > maxRepeatLines);
}

function isTraceOf(error: SeenLine, seen: SeenLine): boolean {
  const maxLines = Object.is(error.time, seen.time) ? maxIndentedLines : 1;
  return isNear(error, seen) && (isFrame(seen) || seen.at - error.at <= maxLines);
}

function isFrame({ line, role }: SeenLine): boolean {
  return role?.is !== 'error' && formOfLine(line) === 'frame';
}

/** Whether a line is the cause or the exception of an error above it, or more of a tool's error. */
function continues(error: SeenLine, last: SeenLine | undefined, seen: SeenLine): boolean {
  if (!isNear(error, seen)) return false;
  if (isFrame(error)) return isFailure(seen) || formOfLine(seen.line) === 'exception';
  if (isCause(seen.line)) return true;
  if (seen.at - Math.max(error.at, last?.at ?? 0) > 1) return false;
  if (isUntimed(seen)) return isUntimed(error) && !(isFailure(error) && isFailure(seen));
  const isException = !hasLevel(seen.line) && formOfLine(seen.line) === 'exception';
  return isException && formOfLine(error.line) !== 'exception';
}

/** A tool prints no time and no level. */
function isUntimed({ line, time }: SeenLine): boolean {
  return Number.isNaN(time) && formOfLine(line) === 'printed';
}

function isFailure({ role }: SeenLine): boolean {
  return role?.is === 'failure';
}

/** Makes a line a failure of the client, although its own words do not show it. */
function claim(seen: SeenLine): void {
  seen.line = asOurs(seen.piece?.worded(seen.row) ?? seen.line);
  seen.role = roleOf(seen.line);
}
