import type { Outcome } from '../event/outcome';
import { CauseWeight, weighEvidence } from './evidence';
import { answerText } from './lines/cliAnswers';
import { memoizeByLine, type ClientLine } from './lines/clientLine';
import {
  explanationOf,
  isErrorCode,
  isFailedRecord,
  reportsFailure,
} from './lines/describeClientLine';
import {
  errorFormOf,
  beginsError,
  isToolOutput,
  namesHsm,
  textWithoutSource,
} from './lines/errorForms';
import { stripHeaderTime } from './lines/headerTime';
import { callOfMethod } from './reference/pkcs11Advice';

/** What a line reports, and the key under which that is counted. */
export interface LineRole {
  /**
   * `error`: of an application, without a word of the HSM. `trace`: a line below an error that has such a word;
   * its key is the PKCS #11 function that it names, or empty. `traceback` and `caution` are headings.
   */
  readonly is: 'connecting' | 'connected' | 'failure' | 'error' | 'trace' | 'traceback' | 'caution';
  readonly key: string;
  /** See `CauseWeight`. */
  readonly weight: number;
  /** Whether it begins a stack trace, whose log message may have reported the same error. */
  readonly isException: boolean;
  readonly isCause: boolean;
  /** Whether a tool may have printed it. */
  readonly isOutput: boolean;
  /** Whether it is a tool's warning that no table explains. */
  readonly isWarning: boolean;
  /** Whether its advice only guesses at the cause. */
  readonly isGuess: boolean;
}

const noError: LineRole = {
  is: 'error',
  key: '',
  weight: CauseWeight.frame,
  isException: false,
  isCause: false,
  isOutput: false,
  isWarning: false,
  isGuess: false,
};

export const lineRoleOf = memoizeByLine((line): LineRole | undefined => {
  const explanation = explanationOf(line);
  const tells = explanation?.kind === 'message' ? (explanation.fact.tells ?? 'failure') : undefined;
  if (tells === 'connecting' || tells === 'connected')
    return { ...noError, is: tells, key: `connecting ${line.hsm}` };
  if (isFailure(line, tells)) return errorRole(line, 'failure');
  const form = errorFormOf(line);
  if (form === undefined || tells === 'news') return undefined;
  // Python's sentence between two tracebacks is no error of its own.
  if (line.message.includes(pythonCause)) return { ...noError, isCause: true };
  if (beginsError(line)) return errorRole(line, 'error');
  if (form === 'traceback' || form === 'caution') return { ...noError, is: form };
  return namesHsm(line) ? { ...noError, is: 'trace', key: callInFrame(line) ?? '' } : undefined;
});

function errorRole(line: ClientLine, is: 'failure' | 'error'): LineRole {
  const isOwn = line.thread === undefined;
  const text = isOwn ? stripHeaderTime(textWithoutSource(line)) : '';
  const isOutput = isOwn && isToolOutput(line);
  // Next to a failure, a tool's line may give the cause without naming the HSM.
  const known = weighEvidence(
    line,
    explanationOf(isOutput && is === 'error' ? asHsmFailure(line) : line),
  );
  const isWarning = isOutput && known === undefined && /^\s*warning: /i.test(text);
  const unknown = is === 'failure' ? CauseWeight.named : CauseWeight.unknown;
  return {
    is,
    key: is === 'failure' ? failureKey(line) : '',
    weight: isWarning || isBareAnswer(line) ? CauseWeight.attempt : (known ?? unknown),
    isException: line.kind !== 'record' && exceptionStart.test(text),
    isCause: isOwn && causeMarks.some((mark) => line.message.includes(mark)),
    isOutput,
    isWarning,
    isGuess: guessesCause(line),
  };
}

export function guessesCause(line: ClientLine): boolean {
  return explanationOf(line)?.fact.guessesAt !== undefined;
}

const callFrame = /\bPKCS11\.(C_\w+)\(|PyKCS11[\\/]__init__\.py""?, line \d+, in (\w+)/;

/** The PKCS #11 function in a stack frame of Java or Python. The exception has only the code. */
export function callInFrame({ message }: Pick<ClientLine, 'message'>): string | undefined {
  const [, call, method] = callFrame.exec(message) ?? [];
  return call ?? callOfMethod(method);
}

const pythonCause = 'above exception';
/** How Java, Logback, .NET and Python join one exception to another. */
export const causeMarks = ['Caused by: ', 'Wrapped by: ', 'Suppressed: ', '---> ', pythonCause];

/** An `error` that turns out to be a failure of the client. */
export const asHsmFailure = memoizeByLine((line): ClientLine => ({ ...line, isAboutHsm: true }));

/** For an `error`, the key that it has as a failure. */
export function errorKey(line: ClientLine): string | undefined {
  return lineRoleOf(line)?.is === 'error' ? failureKey(asHsmFailure(line)) : undefined;
}

/** As Java, Python, Node.js and .NET print it. */
const exceptionStart = /^\s*(?:[\w.$]{0,200}(?:Exception|Error)|pkcs11\.exceptions\.\w+)(?::|$)/;

/** A key that is equal for all lines about the same error, whichever call or HSM they name. */
export const errorIdOf = memoizeByLine(
  (line) =>
    explanationOf(line)?.fact.name ??
    String(line.codes.find(isErrorCode)?.code ?? failureKey(line)),
);

/** The name of a line's error code, which is quick to find, or else its `errorIdOf` if it is a failure. */
export function findErrorId(line: ClientLine): string | undefined {
  const name = line.codes.find(isErrorCode)?.name;
  if (name !== undefined && reportsFailure(line)) return name;
  return lineRoleOf(line)?.is === 'failure' ? errorIdOf(line) : undefined;
}

/** Whether a line has the `error_code` of a failed answer without its text. */
export function isBareAnswer({ kind, message }: ClientLine): boolean {
  return kind === 'answer' && answerText(message) === undefined;
}

/** `success` needs explicit evidence: a code of 0 or an established connection. */
export function clientOutcome(line: ClientLine): Outcome {
  const role = lineRoleOf(line)?.is;
  if (role === 'failure') return role;
  if (line.codes.some(isErrorCode)) return 'unknown';
  return role === 'connected' || line.codes.length > 0 ? 'success' : 'unknown';
}

function isFailure(line: ClientLine, tells: string | undefined): boolean {
  if (tells === 'news') return false;
  if (line.kind === 'record' && line.level !== undefined) return isFailedRecord(line);
  return tells === 'failure' || reportsFailure(line);
}

/** Whether a line only reports a call's return code. */
export function isReturnCodeLine({ codes, function: name, thread }: ClientLine): boolean {
  return thread !== undefined && name !== undefined && codes.length > 0;
}

/** Groups failures whose messages differ only in numbers and names. */
export function failureKey(line: ClientLine): string {
  if (isBareAnswer(line)) return 'answer';
  const explanation = explanationOf(line);
  if (explanation?.kind === 'message') return `${explanation.fact.name} ${line.hsm}`;
  if (explanation !== undefined) return `${explanation.fact.name} ${line.function}`;
  const text = answerText(line.message) ?? fromException(stripHeaderTime(line.message));
  return `${line.module} ${text.slice(0, 1024).replace(varying, '#')}`;
}

/** Numbers, and a word in quotes. Several words in quotes are a message, as in JSON and logfmt. */
const varying = /(?<![^\s:=,([{])"[^"\s]*"|0x[\da-f]+|\b[\da-f-]{8,}\b|\d+/gi;

/** An exception of the JCE provider, without what the application put before it. */
function fromException(text: string): string {
  return text.slice(Math.max(0, text.indexOf('cloudhsm.jce.')));
}
