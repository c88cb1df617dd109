import type { Container } from '../container';

const yaml =
  /^(?:(?:-\s+)?events:\s*\n\s*)?-\s+(?:(?:eventId|ingestionTime|logStreamName|message|timestamp): |['"]Time[ \t]*:)/;
const boxes = /^-{16,}\r?\n\|\s+(?:Get|Filter)LogEvents\s+\|/;

/**
 * AWS CLI `--output yaml` and `table`. Refused because YAML refolds a message's lines and the table
 * draws borders through it.
 */
export const awsCliOutput: Container = {
  name: 'aws-cli-output',
  isText: false,
  recognises: ({ text }) => yaml.test(text) || boxes.test(text),
  unwrap: (sink) => {
    let length = 0;
    return {
      push: (bytes) => void (length += bytes.length),
      end: () => sink.note({ kind: 'damaged', place: undefined, damage: 'output', lost: length }),
    };
  },
};
