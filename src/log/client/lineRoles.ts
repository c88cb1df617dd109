import type { Outcome } from '../event/outcome';
import { answerText } from './lines/cliAnswers';
import { perSample, type ClientLine } from './lines/clientLine';
import {
  explanationOf,
  isFailed,
  isFailedRecord,
  reportsFailure,
} from './lines/describeClientLine';
import { afterTime } from './lines/lineTimes';

/** What a line reports, and the key under which that is counted. */
export type Role =
  | {
      /** `call`: the frame of a Java stack trace that names a PKCS #11 function, which is the key. */
      readonly is: 'connecting' | 'connected' | 'failure' | 'call';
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
    const call = /\bPKCS11\.(C_\w+)\(/.exec(line.message)?.[1];
    return call === undefined ? undefined : { is: 'call', key: call };
  }
  const mayRepeat = line.kind === 'node' || line.message.includes('Caused by: ');
  const isException = line.kind !== 'record' && exceptionStart.test(afterTime(line.message));
  return { is: 'failure', key: failureKey(line), mayRepeat, isException };
});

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
  if (line.kind === 'record' && line.level !== undefined)
    return isFailedRecord(line) && tells !== 'news';
  return tells === 'failure' || reportsFailure(line);
}

/** Whether a line only reports a call's return code. */
export function isReturn({ codes, function: name, thread }: ClientLine): boolean {
  return thread !== undefined && name !== undefined && codes.length > 0;
}

/** Groups failures whose messages differ only in numbers and names. */
export function failureKey(line: ClientLine): string {
  const explanation = explanationOf(line);
  if (explanation?.kind === 'message') return `${explanation.fact.name} ${line.hsm}`;
  if (explanation !== undefined) return `${explanation.fact.name} ${line.function}`;
  const varying = /"[^"]*"|0x[\da-f]+|\b[\da-f-]{8,}\b|\d+/gi;
  const text = answerText(line.message) ?? fromException(afterTime(line.message));
  return `${line.module} ${text.slice(0, 300).replace(varying, '#')}`;
}

/** An exception of the JCE provider, without what the application put before it. */
function fromException(text: string): string {
  return text.slice(Math.max(0, text.indexOf('cloudhsm.jce.')));
}
