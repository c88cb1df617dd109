import type { Container } from '../container';
import { RecordReader } from '../records/recordReader';

/** The gzip magic number in base64. Later damage is reported and does not affect detection. */
const gzip = /^\s*H4sI[\w+/]{32}/;

/**
 * Bare subscription `data`: compressed records in base64, one per line or wrapped.
 * Source: AWS Lambda developer guide, "Using Lambda with CloudWatch Logs".
 */
export const packedText: Container = {
  name: 'base64',
  isText: false,
  recognises: ({ text }) => gzip.test(text),
  unwrap: (sink, options) => new PackedRecords(sink, { ...options, withLocations: false }),
};

class PackedRecords extends RecordReader {
  /** Far above the size of a subscription record. */
  protected override readonly maxRecordLength = 64 << 20;

  protected override read(ended: boolean): number {
    const { text } = this.window;
    const records = text.split(/\s(?=H4sI)/);
    const rest = ended ? '' : (records.pop() ?? '');
    for (const record of records) {
      if (record.trim() !== '') this.output.unwrapBase64(record.replace(/\s+/g, ''), undefined);
    }
    return text.length - rest.length;
  }
}
