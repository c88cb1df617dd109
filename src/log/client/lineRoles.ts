import type { Outcome } from '../event/outcome';
import { answerText } from './lines/cliAnswers';
import { perSample, type ClientLine } from './lines/clientLine';
import {
  explanationOf,
  isFailed,
  isFailedRecord,
  reportsFailure,
} from './lines/describeClientLine';
import { formOfLine, isError, namesHsm } from './lines/errorForms';
import { afterTime } from './lines/lineTimes';

/** What a line reports, and the key under which that is counted. */
export type Role =
  | {
      /**
       * `error`: of an application, without a word of the HSM. `trace`: a line below an error that has such a word;
       * its key is the PKCS #11 function that it names, or empty.
       */
      readonly is: 'connecting' | 'connected' | 'failure' | 'error' | 'trace';
      readonly key: string;
      /** Whether it is a node's response or an exception's cause, which may only repeat a failure. */
      readonly mayRepeat?: boolean;
      /** Whether it begins a stack trace, whose log message may have told the same. */
      readonly isException?: boolean;
    }
  | undefined;

export const roleOf = perSample((line): Role => {
  const explanation = explanationOf(line);
  const tells = explanation?.kind === 'message' ? explanation.fact.tells : undefined;
  if (tells === 'connecting' || tells === 'connected')
    return { is: tells, key: `connecting ${line.hsm}` };
  if (!isFailure(line, tells)) {
    if (formOfLine(line) === undefined || tells === 'news') return undefined;
    if (isError(line)) return { is: 'error', key: '' };
    const key = /\bPKCS11\.(C_\w+)\(/.exec(line.message)?.[1] ?? '';
    return namesHsm(line) ? { is: 'trace', key } : undefined;
  }
  const mayRepeat = line.kind === 'node' || isCause(line);
  const isException = line.kind !== 'record' && exceptionStart.test(afterTime(line.message));
  return { is: 'failure', key: failureKey(line), mayRepeat, isException };
});

/** How Java, Logback and .NET join one exception to another. */
export const causeMarks = ['Caused by: ', 'Wrapped by: ', 'Suppressed: ', '---> '];

export function isCause({ message }: ClientLine): boolean {
  return causeMarks.some((mark) => message.includes(mark));
}

/** An `error` that turns out to be a failure of the client. */
export const asOurs = perSample((line): ClientLine => ({ ...line, isOurs: true }));

/** For an `error`, the key that it has as a failure. */
export function errorKey(line: ClientLine): string | undefined {
  return roleOf(line)?.is === 'error' ? failureKey(asOurs(line)) : undefined;
}

/** As Java, Python, Node.js and .NET print it. */
const exceptionStart = /^\s*(?:[\w.$]{0,200}(?:Exception|Error)|pkcs11\.exceptions\.\w+)(?::|$)/;

/** Equal for the lines that tell of one error, whichever call or HSM they name. */
export const sameness = perSample(
  (line) =>
    explanationOf(line)?.fact.name ?? String(line.codes.find(isFailed)?.code ?? failureKey(line)),
);

/** The name of a line's error code, which is quick to find, or else its `sameness` if it is a failure. */
export function failureIn(line: ClientLine): string | undefined {
  const name = line.codes.find(isFailed)?.name;
  if (name !== undefined && reportsFailure(line)) return name;
  return roleOf(line)?.is === 'failure' ? sameness(line) : undefined;
}

/** Whether a line has the `error_code` of a failed answer without its text. */
export function isBareAnswer({ kind, message }: ClientLine): boolean {
  return kind === 'answer' && answerText(message) === undefined;
}

/** `success` needs explicit evidence: a code of 0 or an established connection. */
export function clientOutcome(line: ClientLine): Outcome {
  const role = roleOf(line)?.is;
  if (role === 'failure') return role;
  if (line.codes.some(isFailed)) return 'unknown';
  return role === 'connected' || line.codes.length > 0 ? 'success' : 'unknown';
}

function isFailure(line: ClientLine, tells: string | undefined): boolean {
  if (tells === 'news') return false;
  if (line.kind === 'record' && line.level !== undefined) return isFailedRecord(line);
  return tells === 'failure' || reportsFailure(line);
}

/** Whether a line only reports a call's return code. */
export function isReturn({ codes, function: name, thread }: ClientLine): boolean {
  return thread !== undefined && name !== undefined && codes.length > 0;
}

/** Groups failures whose messages differ only in numbers and names. */
export function failureKey(line: ClientLine): string {
  if (isBareAnswer(line)) return 'answer';
  const explanation = explanationOf(line);
  if (explanation?.kind === 'message') return `${explanation.fact.name} ${line.hsm}`;
  if (explanation !== undefined) return `${explanation.fact.name} ${line.function}`;
  const text = answerText(line.message) ?? fromException(afterTime(line.message));
  return `${line.module} ${text.slice(0, 1024).replace(varying, '#')}`;
}

/** Numbers, and a word in quotes. Several words in quotes are a message, as in JSON and logfmt. */
const varying = /(?<![^\s:=,([{])"[^"\s]*"|0x[\da-f]+|\b[\da-f-]{8,}\b|\d+/gi;

/** An exception of the JCE provider, without what the application put before it. */
function fromException(text: string): string {
  return text.slice(Math.max(0, text.indexOf('cloudhsm.jce.')));
}
