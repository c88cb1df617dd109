import { nextMaskContext, announcesSecret } from '../../text/secrets';
import { callInFrame } from '../lineRoles';
import { hasErrorCode, isFailedAnswer } from './cliAnswers';
import { isLambdaError, isTypedCommand } from './errorForms';

/** What the lines above a record add to its meaning. */
export interface PrecedingContext {
  /** The `nextMaskContext` of the line above, if that announces a secret. */
  readonly above?: string | undefined;
  /** Whether the line above has the `error_code` of a failed answer. */
  readonly isFailed?: boolean;
  /**
   * The member that tells whether the listed object is a user, a key or a trust anchor; or `kmsuser` below its login.
   */
  readonly listed?: string | undefined;
  /** For an error of PyKCS11: the function that its traceback ends in. */
  readonly call?: string | undefined;
}

const listedMembers = ['"mfa"', '"key-reference"', '"certificate-reference"'];
const listedMember = new RegExp(listedMembers.join('|'), 'g');
const inconsistent = 'inconsistent';
const kmsLogin = /(?:--username|-s|\bCU|--pin|PIN)[ =]["']?kmsuser\b/;
/** The answer follows a prompt for the password and a blank line or two. */
const maxAnswerLines = 5;

/** A record that sets or needs a context has one of these, or a clue to a secret. */
export const contextClues = ['error_code', 'PyKCS11', 'kmsuser', inconsistent, ...listedMembers];
const clue = new RegExp(contextClues.join('|'));

/** Whether a record's meaning depends on other lines, or theirs on it. */
export function isContextual(text: string): boolean {
  return clue.test(text) || announcesSecret(text);
}

/**
 * Tracks context through a log's records, in order. A record may be skipped unless it `isContextual` or the tracker
 * `isAwaiting`.
 */
export class ContextTracker {
  private above: string | undefined;
  private isFailed = false;
  private listed: string | undefined;
  private call: string | undefined;
  /** How many more lines may answer a login of kmsuser. */
  private kmsLines = 0;

  /** Whether the next record has a context, whatever it says. */
  get isAwaiting(): boolean {
    return this.above !== undefined || this.isFailed || this.kmsLines > 0;
  }

  /** The context of the next record; undefined for most. */
  next(text: string): PrecedingContext | undefined {
    const { above, isFailed, isAwaiting } = this;
    const hasClue = clue.test(text);
    if (hasClue && hasErrorCode(text)) this.listed = undefined;
    const own = hasClue ? text.match(listedMember)?.at(-1) : undefined;
    const isKms = this.kmsLines > 0 && !isTypedCommand(text);
    this.kmsLines = hasClue && kmsLogin.test(text) ? maxAnswerLines : isKms ? this.kmsLines - 1 : 0;
    const isListed = hasClue && own === undefined && text.includes(inconsistent);
    const listed = isKms ? 'kmsuser' : isListed ? this.listed : undefined;
    this.listed = own ?? this.listed;
    this.isFailed = hasClue && isFailedAnswer(text) && !text.includes('"data"');
    this.above = nextMaskContext(text, above);
    const call = hasClue ? this.callOf(text) : undefined;
    if (call !== undefined) return { above, call };
    return isAwaiting || listed !== undefined ? { above, isFailed, listed } : undefined;
  }

  /** Python names the call above its error, and Lambda after it. */
  private callOf(text: string): string | undefined {
    const inFrame = text.includes('PyKCS11') ? callInFrame({ message: text }) : undefined;
    const call = inFrame ?? (isLambdaError(text) ? undefined : this.call);
    const isError = text.includes('PyKCS11Error: ');
    this.call = isError ? undefined : call;
    return isError ? call : undefined;
  }
}
