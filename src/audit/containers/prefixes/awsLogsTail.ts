import type { PrefixForm } from './linePrefix';
import { blanks, colours, eventAhead, isoTime, prefixPattern, streamWord } from './prefixPattern';

/**
 * `aws logs tail`: `time stream message` (`--format detailed`, the default), or `time stream` with
 * the message on the following lines (`json`).
 * Source: aws-cli, awscli/customizations/logs/tail.py.
 */
export const tailPrefix: PrefixForm = {
  name: 'aws-logs-tail',
  pattern: prefixPattern(
    `${colours}${isoTime}${blanks}(?<stream>${streamWord})${blanks}${eventAhead}`,
  ),
};
