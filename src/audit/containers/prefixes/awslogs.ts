import type { PrefixForm } from './linePrefix';
import {
  blanks,
  colours,
  eventAhead,
  groupWord,
  isoTime,
  prefixPattern,
  streamWord,
} from './prefixPattern';

/** A stream after its group: not the `Time` label or the `[` of a JSON array. */
const word = `(?!Time[ \\t]|\\[)${streamWord}`;

/** Without a group, a stream must look like an id: any other word could be a truncated value. */
const named = `(?=(?:hsm|cluster)-)${streamWord}`;

/**
 * `group stream time ingestion-time message`; options can omit any part. Names are padded and
 * coloured.
 * Source: jorgebastida/awslogs, awslogs/core.py.
 */
export const awslogsPrefix: PrefixForm = {
  name: 'awslogs',
  pattern: prefixPattern(
    `${colours}(?:(?<group>${groupWord})${blanks}(?:(?<stream>${word})${blanks})?|(?<alone>${named})${blanks})` +
      `(?:${isoTime}${blanks})?(?:${isoTime}${blanks})?${eventAhead}`,
  ),
};
