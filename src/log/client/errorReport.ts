import { secondMs } from '../time/units';
import { CauseWeight } from './evidence';
import { givesCause } from './failureCauses';
import type { ClientPiece } from './indexing/clientPiece';
import { asHsmFailure, isBareAnswer, lineRoleOf, errorIdOf, type LineRole } from './lineRoles';
import { answerText, hasErrorCode } from './lines/cliAnswers';
import type { ClientLine } from './lines/clientLine';
import { explanationOf } from './lines/describeClientLine';
import { errorFormOf, isLambdaError, lineShape, type LineShape } from './lines/errorForms';

/** A line and its zero-based number. */
export interface NumberedLine {
  readonly line: ClientLine;
  readonly at: number;
  /** Its row in the log. Unlike `at`, it rises with time in a file that is newest first. */
  readonly index: number;
}

export interface LinePosition {
  /** Its row, counted through all pieces. */
  readonly index: number;
  readonly at: number;
  /** Unix ms; NaN for none. */
  readonly timeMs: number;
}

/** A line that is decoded only if it is kept: most are only counted. */
export interface LazyLine extends LinePosition {
  /** While `piece` is set, this is only a sample with the same meaning. */
  line: ClientLine;
  role: LineRole;
  piece: ClientPiece | undefined;
  readonly row: number;
  readonly thread: number;
  /** The call that failed, if only another line names it. */
  call?: string | undefined;
}

export function decodeLazyLine(seen: LazyLine): NumberedLine {
  const line = seen.piece?.line(seen.row);
  if (line !== undefined) seen.line = seen.line.isAboutHsm === true ? asHsmFailure(line) : line;
  seen.piece = undefined;
  return {
    line: seen.call ? { ...seen.line, function: seen.call } : seen.line,
    at: seen.at,
    index: seen.index,
  };
}

/** The lines of one answer, or of one stack trace, are at most this far apart. */
const maxTraceLines = 200;
/** The lines of a message that continues with indentation are at most this far apart. */
const maxIndentedLines = 5;
/** How many ordinary lines may stand between two lines of an error. */
const maxGap = 3;
export const maxQuotedLines = 12;

/**
 * The lines in which one source reports one error: a log message with its exception, frames and causes, an `error_code`
 * with its `data`, or all that a tool prints about one fault. Each process or container has its own report, because
 * their lines interleave.
 */
export class ErrorReport {
  /** The most specific line. */
  lead: LazyLine;
  /** The lines that are worth quoting, with the lead. */
  lines: LazyLine[];
  /** What a tool lists below its error, indented, such as missing arguments or possible values. */
  readonly listed: NumberedLine[] = [];
  /** The `index` of each of its lines, as far as they were followed. */
  readonly rows: number[];
  isAboutHsm: boolean;
  /** The PKCS #11 function that a frame names. */
  call: string | undefined;
  /** The part of the error that is being read, which decides what the next line can be. */
  private part: 'output' | 'message' | 'traceback' | 'exception' | 'caution';
  private last: LazyLine;
  /** Its last line of any kind, and the ordinary lines below that. */
  private end: LinePosition;
  private gap: number[] = [];
  private isOver = false;
  /** The `index` of its first line after the latest pause. */
  private resumed = 0;
  /** The lead line at the time when `part` was last `output`. */
  private outputLead: LazyLine | undefined;

  constructor(readonly first: LazyLine) {
    const { is, isOutput } = first.role;
    this.lead = this.last = this.end = first;
    this.lines = [first];
    this.rows = [first.index];
    this.isAboutHsm = is === 'failure' || is === 'trace';
    if (is === 'caution') this.part = is;
    else if (is === 'traceback' || is === 'trace') this.part = 'traceback';
    else this.part = isThrown(first) ? 'exception' : isOutput ? 'output' : 'message';
  }

  /** Whether it is a tool's output, whose end only the lines below it show. */
  get isOutput(): boolean {
    return this.part === 'output' || this.part === 'caution';
  }

  /** Whether the next line of its source may still be part of it, whatever that says. */
  isOpenAt(index: number): boolean {
    return !this.isOver && index - this.end.index <= maxTraceLines;
  }

  /** Whether it reports no error: a caution, the warnings of a command that went on, or frames alone. */
  get isHarmless(): boolean {
    if (
      this.part === 'caution' ||
      (this.lead.role.weight === CauseWeight.frame && !this.isAboutHsm)
    )
      return true;
    return (
      this.isOutput &&
      (this.gap.length > 0 || this.end !== this.last) &&
      this.lines.every(({ role }) => role.isWarning)
    );
  }

  /** Decodes the lines that are kept, or they would hold their piece in memory. */
  releasePiece(): void {
    for (const seen of [this.first, this.last, ...this.lines]) decodeLazyLine(seen);
  }

  /** Handles a line that is not an error: it may extend the report or end it. */
  follow(position: LinePosition, shape: LineShape, decoded: () => ClientLine): void {
    if (shape === 'indented' && this.isListItem(position))
      this.listed.push({ line: decoded(), at: position.at, index: position.index });
    if (shape === 'frame' && this.part === 'output') this.part = 'exception';
    const isTrace = shape === 'frame' || (shape === 'indented' && this.gap.length === 0);
    if (shape === 'command' || shape === 'logged' || !isNear(this.end, position))
      this.isOver = true;
    else if (isTrace || this.isInCaution(position)) this.extend(position);
    else this.isOver = this.gap.push(position.index) > maxGap;
  }

  /** Adds a line if it belongs to this error. @returns whether it did */
  tryAdd(seen: LazyLine): boolean {
    const { role } = seen;
    if (this.part === 'output') this.outputLead = this.lead;
    if (!isNear(this.last, seen) || role.is === 'caution') return false;
    if (this.part === 'caution') return this.tryAddProse(seen);
    if (role.is === 'trace' && lineShape(seen.line) === 'indented' && this.isListItem(seen)) {
      this.follow(seen, 'indented', () => decodeLazyLine(seen).line);
      this.isAboutHsm = true;
      return true;
    }
    if (role.is === 'trace' || role.is === 'traceback') return this.tryAddTrace(seen);
    if (this.part === 'traceback' && lineShape(seen.line) === 'indented' && !role.isException) {
      // The source code below a frame may have any words.
      this.extend(seen);
      return true;
    }
    if (!this.continuesWith(seen)) return false;
    if (this.pausesBefore(seen)) this.resumed = seen.index;
    if (isThrown(seen) || role.isCause || this.part !== 'output') this.part = 'exception';
    this.isAboutHsm ||= role.is === 'failure';
    this.add(seen);
    return true;
  }

  private add(seen: LazyLine): void {
    const { lead, lines } = this;
    if (outweighs(seen, lead)) this.lead = seen;
    // The last cause is the root.
    if (lines.length === maxQuotedLines) lines.splice(lines.at(-1) === this.lead ? -2 : -1, 1);
    lines.push(seen);
    this.extend((this.last = seen));
  }

  private extend(position: LinePosition): void {
    if (this.gap.length > 0) this.rows.push(...this.gap.splice(0, maxGap + 1).slice(0, maxGap));
    this.rows.push(position.index);
    this.end = position;
    this.isOver = false;
  }

  /** Whether an indented line belongs in `listed`. */
  private isListItem(position: LinePosition): boolean {
    const isBelow = this.gap.length === 0 && !this.isOver && !this.isAfterBlank(position);
    if (this.part !== 'output' || !isBelow || this.listed.length === maxIndentedLines) return false;
    return /^error: |:$/.test(decodeLazyLine(this.last).line.message.trimEnd());
  }

  /** A caution ends with a blank line or a prompt. */
  private isInCaution(position: LinePosition): boolean {
    return this.part === 'caution' && !this.isOver && !this.isAfterBlank(position);
  }

  /** Whether a blank line precedes a line. Not tested for dated lines: in an export, the skipped lines are JSON. */
  private isAfterBlank({ at, index, timeMs }: LinePosition): boolean {
    return Number.isNaN(timeMs) && Math.abs(at - this.end.at) > index - this.end.index;
  }

  private tryAddProse(seen: LazyLine): boolean {
    const isProse = seen.role.is === 'error' && !/^\S+(?: error)?: /.test(seen.line.message);
    if (isProse && this.isInCaution(seen)) this.extend(seen);
    return this.end === seen;
  }

  private tryAddTrace(seen: LazyLine): boolean {
    const { last } = this;
    const isPython = seen.role.is === 'traceback' || seen.line.message.includes('File "');
    if (isPython && this.part !== 'traceback') {
      if (!this.mayBeginTraceback(seen)) return false;
      if (this.pausesBefore(seen)) this.resumed = seen.index;
      this.part = 'traceback';
    } else if (errorFormOf(seen.line) === 'indented') {
      const maxLines = Object.is(last.timeMs, seen.timeMs) ? maxIndentedLines : 1;
      if (seen.index - last.index > maxLines) return false;
    } else if (this.part === 'output') this.part = 'exception';
    if (seen.role.key !== '') this.call ??= seen.role.key;
    this.addFrame(seen, isPython);
    return true;
  }

  /** A Python traceback belongs to the log message right above it, or to the exception that it is chained to. */
  private mayBeginTraceback(seen: LazyLine): boolean {
    const { last } = this;
    const isBelow =
      (seen.index - last.index <= 1 && !this.isAfterBlank(seen)) ||
      (last.role.isCause && !hasFailureRole(last));
    return isBelow && (this.part !== 'exception' || last.role.isCause);
  }

  private addFrame(seen: LazyLine, isPython: boolean): void {
    const { last, lead } = this;
    // The last frame that names the HSM stands for a traceback whose exception is not recognised.
    const isQuoted = seen.role.is === 'trace' && (!this.isAboutHsm || last === this.lines.at(-1));
    if (isQuoted && isPython && last.role.weight === CauseWeight.frame) this.lines.pop();
    if (isQuoted && (isPython || !this.isAboutHsm)) {
      if (!isPython && lead.role.weight === CauseWeight.unknown) markAsHsmFailure(lead);
      this.isAboutHsm = true;
      this.add(seen);
    } else this.extend((this.last = seen));
  }

  private continuesWith(seen: LazyLine): boolean {
    const { first, last } = this;
    const { line } = seen;
    if (line.isEcho === true) return true;
    if (isBareAnswer(last.line) && last === first)
      return line.kind === 'answer' && !hasErrorCode(line.message);
    const isNext = seen.index - last.index <= 1;
    if (!isBareAnswer(line)) return this.continuesError(seen, isNext);
    // With sorted members, the text of an answer comes before its `error_code`.
    return isNext && last.line.kind === 'other' && answerText(last.line.message) !== undefined;
  }

  private continuesError(seen: LazyLine, isNext: boolean): boolean {
    const { first, lead, part } = this;
    const { line, role } = seen;
    const isSame =
      hasFailureRole(seen) && hasFailureRole(lead) && errorIdOf(line) === errorIdOf(lead.line);
    if (line.kind === 'node' && isSame) return true;
    // The trace below a tool's known failure may turn out to be another tool's.
    if (part !== 'output' && lead === this.outputLead && this.hasOwnCause(seen)) return false;
    // If `grep` has removed the exceptions, each repetition of a cause is a separate failure.
    if (role.isCause) return !(first.role.isCause && this.has(seen));
    if (part === 'exception' || (part === 'traceback' && isLambdaError(first.line.message)))
      return false;
    if (part === 'traceback') return hasFailureRole(seen) || errorFormOf(line) === 'exception';
    const isBelowMessage = isThrown(seen) || (role.isException && part === 'message');
    if (isBelowMessage && (isSame || (isNext && !this.hasOwnCause(seen)))) return true;
    return part !== 'message' && this.continuesOutput(seen);
  }

  private continuesOutput(seen: LazyLine): boolean {
    if (!this.isInOutput(seen) || this.lines.length === maxQuotedLines) return false;
    if (!this.has(seen)) return !this.hasOwnCause(seen);
    return explanationOf(seen.line)?.fact.printedTwice?.test(seen.line.message) === true;
  }

  private isInOutput(seen: LazyLine): boolean {
    // A server logs OpenSSL's errors right below what the engine has printed.
    const isPassedOn = isOpensslError(seen) && this.gap.length === 0 && !isOpensslError(this.last);
    return (seen.role.isOutput || isPassedOn) && !this.isOver && !this.isAfterBlank(seen);
  }

  /** Whether the report already has a line. Vague lines are compared by text, as different ones may share a key. */
  private has({ line, role }: LazyLine): boolean {
    const isExact =
      role.is === 'error' ||
      (role.weight >= CauseWeight.vague && role.weight < CauseWeight.message);
    return this.lines.some((one) =>
      isExact ? one.line.message === line.message : one.role.key === role.key,
    );
  }

  /** Whether a tool may have ended above a line: at an ordinary line, or with OpenSSL's errors. */
  private pausesBefore(seen: LazyLine): boolean {
    return this.gap.length > 0 || (isOpensslError(this.last) && !isOpensslError(seen));
  }

  private hasOwnCause(seen: LazyLine): boolean {
    const { lead } = this;
    const { line, role, index } = seen;
    const least = Math.min(role.weight, lead.role.weight);
    if (least < CauseWeight.symptom) return false;
    if (errorIdOf(line) === errorIdOf(lead.line))
      return (line.function ?? lead.line.function) !== (lead.line.function ?? line.function);
    const near = { result: undefined, lines: index - lead.index, ms: 0 };
    if (givesCause({ ...near, cause: line }, lead.line)) return false;
    if (givesCause({ ...near, cause: lead.line }, line)) return false;
    if (this.pausesBefore(seen) || this.resumed > lead.index) return true;
    if (explanationOf(lead.line)?.fact.evidence === 'verdict') return !isOpensslError(seen);
    if (least === CauseWeight.symptom) return role.weight > least && !mayBeLateCause(seen);
    return role.weight !== CauseWeight.loader || lead.role.weight !== CauseWeight.loader;
  }
}

/** OpenSSL collects its errors, and a tool prints them when it gives up. */
function isOpensslError({ line }: LazyLine): boolean {
  return /\berror:[\dA-F]{8}:/.test(line.message);
}

/** Tools print a cause above its symptom, except for the text of an error that they pass on. */
function mayBeLateCause(seen: LazyLine): boolean {
  const { isException, isCause, isGuess, weight } = seen.role;
  return isException || isCause || isGuess || weight === CauseWeight.loader || isOpensslError(seen);
}

/**
 * Whether a line replaces the lead. On equal weight the lead stays, unless it only announces this exception or cause.
 */
function outweighs({ line, role }: LazyLine, lead: LazyLine): boolean {
  if (role.weight !== lead.role.weight) return role.weight > lead.role.weight;
  if (role.weight === CauseWeight.frame) return true;
  if (role.weight <= CauseWeight.unknown) return role.isException;
  return (role.isException || role.isCause) && errorIdOf(line) !== errorIdOf(lead.line);
}

/** Whether a line begins a real exception. Tools print a bare `Error: ` too. */
function isThrown({ line, role }: LazyLine): boolean {
  return role.isException && !(role.isOutput && errorFormOf(line) === 'printed');
}

/** Whether two lines may be of one answer or stack trace. A runtime stamps each line of those. */
function isNear(above: LinePosition, below: LinePosition): boolean {
  return !(
    Math.abs(above.timeMs - below.timeMs) > secondMs || below.index - above.index > maxTraceLines
  );
}

export function hasFailureRole({ role }: LazyLine): boolean {
  return role.is === 'failure';
}

/** Makes a line a failure of the client, although its own text does not show it. */
export function markAsHsmFailure(seen: LazyLine): void {
  if (hasFailureRole(seen)) return;
  seen.line = asHsmFailure(seen.piece?.sampleWithErrorText(seen.row) ?? seen.line);
  seen.role = lineRoleOf(seen.line) ?? seen.role;
}
