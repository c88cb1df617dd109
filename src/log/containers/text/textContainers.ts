import { findLine, isEventStart, lineEnd, skipBlanks } from '../../syntax/fieldLine';
import { splitSegments } from '../../syntax/segments';
import type { Container } from '../container';
import { readPrefix } from '../../syntax/linePrefix';
import { TextRecords } from './textRecords';

/** A container whose events are read in place. */
function textContainer(name: Container['name'], recognises: Container['recognises']): Container {
  return {
    name,
    isText: true,
    recognises,
    unwrap: (sink, options) => new TextRecords(sink, options),
  };
}

/**
 * Plain events, possibly with other text between them: a saved stream or a copy from the console.
 */
export const rawText = textContainer(
  'raw',
  ({ text }) => findLine(text, isEventStart) !== undefined,
);

const certificate =
  /^[\s[,]*\{(?:\s*"(?:response|attributes|timestamp)"\s*:\s*(?:"[^"]{0,64}"|\d{1,20}|null|\[[^\]]{0,2048}\])\s*,){0,3}\s*"(?:object_handle|op_code)"\s*:/;

/**
 * Plain certificate-storage events: JSON objects, compact or indented, concatenated or in an array.
 * Source: AWS CloudHSM user guide, "Audit logs for certificate storage".
 */
export const certificateText = textContainer('certificates', ({ text }) => certificate.test(text));

/** Text whose first event has a prefix from `prefixForms.ts`. */
export const prefixedText = textContainer('prefixed', ({ text }) => {
  for (const { kind, start } of splitSegments(text)) {
    if (kind === 'between') continue;
    return readPrefix(text, skipBlanks(text, start, lineEnd(text, start))) !== undefined;
  }
  return false;
});
