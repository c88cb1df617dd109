import { buffer } from 'node:stream/consumers';
import { MemoryBytes } from '../../../log/scan/logBytes';
import { readZipEntries } from './zipEntries';

/** The tags of Office and OpenDocument that end a line, a paragraph or a cell. */
const lineEnd = /<(?:\/(?:\w+:)?(?:p|h|si|c)|(?:\w+:)?(?:br|cr|line-break))(?:[\s/][^<>]*)?>/g;
const space = /<\w+:(?:s|tab)(?:[\s/][^<>]*)?>/g;
const longestTag = 4096;

/**
 * The text of a document that is a zip file, such as .docx, .xlsx or .odt, in pieces.
 * @throws if it is damaged, encrypted or beyond the limits for an archive
 */
export async function* readZippedDocument(file: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  const whole = await buffer(file);
  const bytes = Object.assign(new MemoryBytes(whole), { size: whole.length });
  for await (const entry of readZipEntries(bytes)) {
    const decoder = new TextDecoder();
    let rest = '';
    for await (const chunk of entry.chunks()) {
      const xml = rest + decoder.decode(chunk, { stream: true });
      rest = /<[^<>]*$/.exec(xml.slice(-longestTag))?.[0] ?? '';
      yield xml
        .slice(0, xml.length - rest.length)
        .replace(lineEnd, '\n')
        .replace(space, ' ')
        .replace(/<[^<>]*>/g, '')
        .replace(/&#(?:10|13|x[AD]);|_x000[AD]_/gi, '\n')
        .replaceAll('&quot;', '"');
    }
    yield `${rest}\n`;
  }
}
