import { eventClue } from '../../log/embedded/eventClue';
import { unpackHead } from './fileHead';

/** The start of gzip in base64, which may be wrapped or have escaped slashes. It unpacks to 1.5 MB at most. */
const packedRecord = /H4sI[\w+/\\\r\n]{32,2048}/g;

/** Control messages and records of other log groups may come first. */
const maxRecords = 16;

/**
 * Tests a text for `eventClue`, also inside the packed records of Lambda and Kinesis. It runs on
 * documents unrelated to CloudHSM, so it loads none of the readers.
 */
export function hasEventClue(text: string): boolean {
  if (eventClue.test(text)) return true;
  return (text.match(packedRecord) ?? [])
    .slice(0, maxRecords)
    .some((record) => eventClue.test(unpackHead(Buffer.from(record, 'base64')).toString()));
}
