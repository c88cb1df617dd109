/** Judges the lines of a JSON record by what the rest of the record says. */
import { maskSecrets } from '../../text/secrets';
import { findClientMessage } from '../reference/messages';
import {
  hasHsmName,
  hasHsmOrPkcs11Name,
  isErrorLevel,
  isErrorText,
  isTraceText,
  mayReportError,
} from './errorForms';
import { isIndentedLayout, type JsonLayout } from './fileHead';
import {
  findMainMessage,
  findRecordLevel,
  listMembers,
  type JsonRecord,
  type RecordMember,
} from './jsonRecord';
import { hasClientMark } from './looksLikeClientLog';
import { isClientText, isServiceName } from './recordMembers';

/** What judging needs of a `WrappedRecord`. */
interface RecordLine {
  readonly text: string;
  readonly level?: string | undefined;
  readonly part?: 'message' | 'error' | undefined;
  isAboutHsm?: boolean | undefined;
}

/** A string without spaces that is a value, and not a name. */
const quotedWord = /(?<=[:[,\s])"[^"\s]*"(?! ?:)/g;
/** `"errors": []` reports no error. */
const emptyMember = /"\w{1,64}" ?: {0,2}(?:\[\]|\{\}|""|null|false)/g;

/** Whether the level of a record says how serious this member of it is. */
export function takesLevel(
  member: RecordMember,
  level: string,
  record: JsonRecord,
  layout: JsonLayout,
): boolean {
  const { role, depth, value } = member;
  if (!isErrorLevel(level)) {
    // The exception of a warning is an error by itself.
    const isException = mayReportError(level) && depth > 0 && isClientText(member);
    return role !== 'body' && !isException;
  }
  // Beside the record's own message, a nested one may be that of a request.
  const mayBeRequest =
    depth > 0 && role !== 'error' && (role === 'body' || isIndentedLayout(layout));
  return !mayBeRequest || hasHsmOrPkcs11Name(value) || findMainMessage(record) === undefined;
}

/** Whether a line is an error about the HSM. */
function isFailure({ text, level, isAboutHsm = false }: RecordLine): boolean {
  if (isAboutHsm || hasClientMark(text) || findClientMessage(text) !== undefined) return true;
  return hasHsmOrPkcs11Name(text) && isErrorText(text, level);
}

/** Judges a record whole, as if it were text, if none of its lines is a failure. The cause may be in any member. */
export function markHsmError(lines: readonly RecordLine[], record: JsonRecord): void {
  if (!hasHsmName(record.text) || lines.some(isFailure)) return;
  const level = findRecordLevel(record)?.value;
  const names = new Set(
    listMembers(record)
      .filter(isServiceName)
      .map(({ value }) => `"${value}"`),
  );
  const text = maskSecrets(record.text.replace(/\n\s*/g, '')).replace(quotedWord, (one) =>
    names.has(one) ? '' : one,
  );
  const isError = isErrorLevel(level ?? '') || isErrorText(text.replace(emptyMember, ''), level);
  const main = lines.find(({ part }) => part === 'message') ?? lines[0];
  if (main !== undefined && isError && hasHsmName(text)) main.isAboutHsm = true;
}

/** Of JSON that Loki lists, only an error about the HSM is shown: its message, its cause and its stack trace. */
export function keepFailure<Line extends RecordLine>(lines: readonly Line[]): readonly Line[] {
  if (!lines.some(isFailure)) return [];
  return lines.filter(
    (one) =>
      one.part !== undefined || isFailure(one) || hasHsmName(one.text) || isTraceText(one.text),
  );
}
