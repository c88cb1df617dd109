import type { Container } from '../container';
import { RecordOutput } from '../records/recordOutput';

/** Input limit in bytes, far above the size of a subscription record. */
const longest = 64 << 20;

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
  unwrap: (sink, options) => {
    const parts: string[] = [];
    let length = 0;
    return {
      push(bytes) {
        if (length < longest) parts.push(new TextDecoder('latin1').decode(bytes));
        length += bytes.length;
      },
      end() {
        const output = new RecordOutput(sink, options);
        for (const record of parts
          .join('')
          .trim()
          .split(/\s+(?=H4sI)/)) {
          output.packed(record.replace(/\s+/g, ''), undefined);
        }
        if (length < longest) return;
        sink.note({ kind: 'damaged', place: undefined, damage: 'long', lost: length - longest });
      },
    };
  },
};
