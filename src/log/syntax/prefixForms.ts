import { blankClass } from '../text/blanks';

/** A prefix that a tool puts on the first line of each event. */
export interface PrefixForm {
  readonly name: string;
  /** No two exclusive forms match the same text, so they can be tried in any order. */
  readonly isExclusive: boolean;
  /**
   * Sticky and bounded. Matches from the first non-blank character up to the event's own text.
   * Optional groups: `group` (the log group), `stream`, and `alone` for a stream without its group.
   */
  readonly pattern: RegExp;
}

// To limit backtracking, each fragment is bounded and adjacent ones never match the same text.

/** A terminal colour code or reset: `ESC [ 3 1 m`. */
const escapeSequence = '\\u001b\\[[\\d;]{0,16}m';

/** Optional colour codes around a name. */
const colours = `(?:${escapeSequence}){0,4}`;

/** Whitespace mixed with colour codes: awslogs pads names inside the colours. */
const blanks = `(?:${blankClass}|${escapeSequence}){1,600}`;

/** `2021-05-06T07:08:10.123Z`, with any zone or none. */
export const isoTimePattern =
  '\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d[^ \\t\\r\\n\\]\\u001b]{0,16}';

/**
 * A one-word log stream name, which cannot contain `:` or `*`. A lone dash is a separator, and a
 * brace starts an event.
 */
const streamWord = '(?!- |\\{)[^ \\t\\r\\n:*()\\u001b]{1,512}';

/** A log group name. CloudHSM's start with a slash. */
const groupWord = '/[^ \\t\\r\\n:*()\\u001b]{1,512}';

/** The start of an event, or the end of the line if the event is on the next one. */
const eventAhead = '(?=Time[ \\t]*:|\\{|[ \\t]*(?:[\\r\\n]|$))';

/** A stream after its group: not the `Time` label, an event id or the `[` of a JSON array. */
const streamAfterGroup = `(?!Time[ \\t]|\\d{56}|\\[)${streamWord}`;

/** Without a group, a stream must look like an id: any other word could be a truncated value. */
const streamAlone = `(?=(?:hsm|cluster)-)${streamWord}`;

const dash = `${colours} - `;

function prefixPattern(source: string): RegExp {
  return new RegExp(source, 'y');
}

/**
 * Every known prefix, shared by the containers, the decoder and the index. The first match wins, so
 * more specific ones come first. Checkpoints hash events without these, so the list must not change:
 * `affixes.ts` reads all other prefixes.
 */
export const prefixForms: readonly [PrefixForm, ...PrefixForm[]] = [
  // `aws logs tail`: `time stream message` (`--format detailed`, the default), or `time stream` with
  // the message on the following lines (`json`).
  // Source: aws-cli, awscli/customizations/logs/tail.py.
  {
    name: 'aws-logs-tail',
    isExclusive: true,
    pattern: prefixPattern(
      `${colours}${isoTimePattern}${blanks}(?<stream>${streamWord})${blanks}${eventAhead}`,
    ),
  },
  // saw: `[time] (stream) message`, with colours inside the brackets.
  //
  // Source: TylerBrock/saw, blade/blade.go.
  {
    name: 'saw',
    isExclusive: true,
    pattern: prefixPattern(
      `${colours}\\[${colours}${isoTimePattern}${colours}\\]${blanks}` +
        `(?:\\(${colours}(?<stream>${streamWord})${colours}\\)${blanks})?`,
    ),
  },
  // `group stream time ingestion-time message`; options can omit any part. Names are padded and
  // coloured.
  // Source: jorgebastida/awslogs, awslogs/core.py.
  {
    name: 'awslogs',
    isExclusive: true,
    pattern: prefixPattern(
      `${colours}(?:(?<group>${groupWord})${blanks}(?:(?<stream>${streamAfterGroup})${blanks})?|(?<alone>${streamAlone})${blanks})` +
        `(?:${isoTimePattern}${blanks})?(?:${isoTimePattern}${blanks})?${eventAhead}`,
    ),
  },
  // `group stream event-id time message`; options can omit any part. Without the id, it is as above.
  // Source: knqyf263/utern, cloudwatch/cloudwatch.go.
  {
    name: 'utern',
    isExclusive: true,
    pattern: prefixPattern(
      `${colours}(?:(?<group>${groupWord})${blanks})?(?:(?<stream>${streamAlone})${blanks})?` +
        `\\d{56} (?:${isoTimePattern} )?${eventAhead}`,
    ),
  },
  // `time - group - stream - event-id - message`; options can omit any part.
  // Source: lucagrulla/cw, main.go.
  {
    name: 'cw',
    isExclusive: true,
    pattern: prefixPattern(
      `${colours}(?:${isoTimePattern}${dash})?(?:${colours}(?<group>${groupWord})${dash})?` +
        `(?:${colours}(?<stream>(?!\\d{40})${streamWord})${dash})?` +
        `(?:${colours}\\d{40,64}${dash})?(?<= - )${eventAhead}`,
    ),
  },
  // AWS Toolkit for VS Code: a time and a tab before an event's first line, 29 spaces and a tab
  // before the others. Its live tail prints only the time of day.
  // Source: aws/aws-toolkit-vscode, packages/core/src/awsService/cloudWatchLogs.
  {
    name: 'toolkit',
    isExclusive: false,
    pattern: prefixPattern(
      `(?:${isoTimePattern}|(?:[01]\\d|2[0-3]):[0-5]\\d:[0-5]\\d)\\t[ \\t]{0,8}`,
    ),
  },
  // An S3 export task puts a time before each event. So do `aws logs tail --format short` and
  // `awslogs --no-group --no-stream`.
  // Source: CloudWatch Logs API reference, CreateExportTask; the emulation in getmoto/moto.
  {
    name: 's3-export',
    isExclusive: false,
    pattern: prefixPattern(
      `\\[?${colours}${isoTimePattern}\\]?${blanks}(?:${isoTimePattern}${blanks})?(?:\\((?<stream>[^)\\s]{1,512})\\)[ \\t]+)?`,
    ),
  },
];
