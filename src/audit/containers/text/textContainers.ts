import { isEventStart, lineEnd } from '../../text/fieldLine';
import type { Container } from '../container';
import { prefixForms } from './prefixForms';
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
export const rawText = textContainer('raw', ({ text }) => holdsEventStart(text));

function holdsEventStart(head: string): boolean {
  const text = head.includes('\n') ? head : head.replaceAll('\r', '\n');
  for (let at = 0; at < text.length;) {
    const end = lineEnd(text, at);
    if (isEventStart(text, at, end)) return true;
    at = end + 1;
  }
  return false;
}

const certificate =
  /^[\s[,]*\{(?:\s*"(?:response|attributes|timestamp)"\s*:\s*(?:"[^"]{0,64}"|\d{1,20}|null|\[[^\]]{0,2048}\])\s*,){0,3}\s*"(?:object_handle|op_code)"\s*:/;

/**
 * Plain certificate-storage events: JSON objects, compact or indented, concatenated or in an array.
 * Source: AWS CloudHSM user guide, "Audit logs for certificate storage".
 */
export const certificateText = textContainer('certificates', ({ text }) => certificate.test(text));

/** One container per known prefix. */
export const prefixedTexts: readonly Container[] = prefixForms.map(({ name }) =>
  textContainer(name, ({ firstPrefix }) => firstPrefix?.form === name),
);
