import type { ClientLine } from './clientLine';
import { findClientMessage } from '../reference/messages';
import { answerText, isFailedAnswer } from './cliAnswers';
import type { JsonLayout } from './fileHead';
import type { PrecedingContext } from './lineContext';
import { maskRecordLine } from '../../containers/json/recordSecrets';
import { parseClientLine } from './lineForms';
import { judgeLine, type PrintedRecord } from './recordVerdict';
import { unwrapRecords } from './wrappedRecords';

/**
 * Decodes the records in a line, in any wrapper. Application output gets the kind `other`.
 * @param next the following line, on which the daemon may continue
 */
export function decodeClientLines(
  line: string,
  next = '',
  layout?: JsonLayout,
): readonly ClientLine[] {
  return unwrapRecords(line, layout).map((record, at, all) =>
    decodeRecord(record, at === all.length - 1 ? next : ''),
  );
}

/** Decodes the first record in a line. */
export function decodeClientLine(line: string, next = '', layout?: JsonLayout): ClientLine {
  return decodeClientLines(line, next, layout)[0] ?? decodeRecord({ text: '' }, '');
}

/** Whether a line ends with a daemon header whose message is on the next line. */
export function mayContinue(line: string): boolean {
  return line.includes('liquidSecurity') && decodeClientLines(line, 'message').at(-1)?.lines === 2;
}

/** Decodes one of the records that `unwrapRecords` finds. */
export function decodeRecord(
  record: PrintedRecord,
  next: string,
  context?: PrecedingContext,
): ClientLine {
  const { text, level } = record;
  // Mask passwords first, so that nothing built from a `ClientLine` can show one.
  const plain = maskRecordLine(record, context?.above);
  const own = parseClientLine(plain, next === '' ? undefined : continuation(next));
  // A mask may take the word that makes it a failure.
  const isAboutHsm =
    record.isAboutHsm === true || (plain !== text && judgeLine(record)?.is === 'failure');
  const line =
    level === undefined && !isAboutHsm ? own : { ...own, recordLevel: level, isAboutHsm };
  const hint = context?.listed ?? (plain === text ? undefined : findClientMessage(text)?.name);
  const isAnswer =
    line.kind !== 'record' &&
    ((context?.isFailed === true && answerText(plain) !== undefined) || isFailedAnswer(plain));
  if (isAnswer) return { ...line, kind: 'answer', hint };
  if (context?.call !== undefined) return { ...line, function: context.call, hint };
  return hint === undefined ? line : { ...line, hint };
}

/** The next line's text, unless it starts a new record. */
function continuation(next: string): string | undefined {
  const [line, other] = decodeClientLines(next.trimEnd());
  return line?.kind === 'other' && line.message !== '' && other === undefined
    ? line.message
    : undefined;
}
