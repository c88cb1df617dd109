import { detectWrappingContainer, headLength } from '../../log/containers/containers';
import { awsCliYaml } from '../../log/containers/text/awsCliYaml';
import { eventClue } from '../../log/embedded/eventClue';
import { withoutFreeText } from '../../log/syntax/freeText';
import { AuditLog } from '../../log/table/auditLog';
import { looksLikeAuditLog } from '../../log/table/looksLikeAuditLog';
import { blankHead } from './affixedDocument';
import { unwrapDocument } from './unwrappedText';

/** A raw log has an event within so many characters. */
const rawHeadLength = 4096;

/** The containers that are documents of another kind, rather than a log with changed lines. */
const documents: readonly (string | undefined)[] = [
  'json',
  'csv',
  'copied-table',
  'escaped-lines',
  awsCliYaml.name,
];

/** Whether a text starts as a log that the audit language suits. */
export function isRawLogText(text: string): boolean {
  return (
    looksLikeAuditLog(blankHead(text).slice(0, rawHeadLength)) &&
    !documents.includes(detectWrappingContainer(withoutFreeText(text.slice(0, headLength)))?.name)
  );
}

/** Whether the explorer would find an event in a text. A note that names an opcode has no event's time. */
export function holdsEvents(text: string): boolean {
  // This answer is not worth loading the YAML library.
  if (detectWrappingContainer(text) === awsCliYaml) return eventClue.test(text);
  const { table } = unwrapDocument(text)?.log ?? AuditLog.of(text);
  for (let row = 0; row < table.length; row++)
    if (table.opcode(row) !== undefined && Number.isFinite(table.timeUsecs(row))) return true;
  return false;
}
