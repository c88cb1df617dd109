import * as l10n from '@vscode/l10n';
import type { Description } from '../reference/description';
import { printable } from '../text/printable';
import { formatInteger } from '../text/quantities';
import { dayMs } from '../time/units';
import type { ClientFailure } from './clientFailures';
import { isBareAnswer } from './lineRoles';
import { answerText } from './lines/cliAnswers';
import type { ClientLine } from './lines/clientLine';
import { textWithoutSource } from './lines/errorForms';
import { stripHeaderTime } from './lines/headerTime';
import type { ClientFact } from './reference/clientMessage';
import { findMessageStart } from './reference/messages';
import { isCutCode } from './lines/clientCodes';
import {
  chooseExplanation,
  codeFacts,
  formatCodeName,
  describeExplained,
  isConnecting,
  describeUnexplained,
} from './lines/describeClientLine';

/** Formats Unix ms as ISO 8601 in some time zone. */
export type IsoFormatter = (ms: number) => string;

/**
 * What failed, in a few words: `10.0.1.10: connecting since 08:35, 412 attempts`.
 * @param iso chooses the time zone; by default, times are as printed
 */
export function formatFailureTitle(failure: ClientFailure, iso?: IsoFormatter): string {
  const { first, connected, result } = failure;
  if (isConnecting(first.line)) {
    const hsm = printable(first.line.hsm ?? '');
    const since = formatTime(failure.earliest, failure, iso);
    const count = formatInteger(failure.count);
    return connected === undefined
      ? l10n.t('{0}: connecting since {1}, {2} attempts', hsm, since, count)
      : l10n.t(
          '{0}: connected at {3}, after {2} attempts since {1}',
          hsm,
          since,
          count,
          formatTime(connected.line, failure, iso),
        );
  }
  const message = extractFailureText(first.line);
  const call = (result ?? first).line;
  const isNamed = call.function !== undefined && !message.includes(call.function);
  return isNamed ? `${printable(call.function)}: ${message}` : message;
}

/** A message may end with its own remedy, so only a very long one is cut. */
const maxTitleLength = 900;
/** Above this length, package names are dropped. Above twice this, so is the text far before the known message. */
const usualLength = 160;
/** How much of a long line to keep before its known message or code. */
const leadLength = 60;
/** Structured loggers put the reason after their other fields. */
const reasonField = /(?<=\b(?:err|error|reason|cause)(?:": ?|=))"/;

/** The part of a line that says what failed. */
export function extractFailureText(line: ClientLine): string {
  const { kind, message, codes } = line;
  if (isBareAnswer(line)) return l10n.t('The CloudHSM CLI answered with an error');
  if (kind === 'record' && message.length <= maxTitleLength) return cutAtWords(message.trim(), 0);
  const text = (answerText(message) ?? stripHeaderTime(message)).trim();
  // A tool may print a result as a number alone.
  if (text === '' && codes[0] !== undefined) return formatCodeName(codes[0]);
  const short =
    text.length > usualLength ? text.replace(/\b(?:[a-z]\w{0,32}\.){2,9}(?=[A-Z])/g, '') : text;
  const known = Math.max(
    findMessageStart(short),
    short.search(/\bCKR_/),
    short.search(/\w+Exception: /) + leadLength,
    short.search(reasonField),
  );
  const excess = short.length - usualLength;
  const from = excess > usualLength ? Math.min(known - leadLength, excess + 1) : 0;
  const excerpt = cutAtWords(short, from);
  // OpenSSL and Python print a code without its name.
  const name = codes.find((code) => code.set === 'pkcs11' && !isCutCode(code))?.name;
  return name === undefined || excerpt.includes(name)
    ? excerpt
    : `${excerpt} (${printable(name, 64)})`;
}

/** The part of a text from about `from` that fits a title. Only a very long word is cut. */
function cutAtWords(text: string, from: number): string {
  const skipped = from > 0 ? text.slice(from - 1, from + leadLength).indexOf(' ') : 0;
  const rest = from > 0 ? `…${text.slice(from + Math.max(0, skipped))}` : text;
  const end = rest.length > maxTitleLength ? rest.lastIndexOf(' ', maxTitleLength) : -1;
  return printable(rest, end < maxTitleLength - leadLength ? maxTitleLength : end);
}

/** What explains a failure: its first line, or else the call's return code if that says more. */
function explainFailure({ first, result }: ClientFailure): ReturnType<typeof chooseExplanation> {
  return chooseExplanation((result ?? first).line, result && first.line);
}

/** The reference entry that explains a failure, if any. */
export function failureFact(failure: ClientFailure): ClientFact | undefined {
  return explainFailure(failure).explanation?.fact;
}

/** What a failure means, to lead its text. The meaning of one attempt to connect would play down the retries. */
export function failureHeadline(failure: ClientFailure): string | undefined {
  const meaning = isConnecting(failure.first.line) ? undefined : failureFact(failure)?.meaning;
  return meaning && l10n.t(meaning);
}

/** The other lines of a failure, each with a label. One that only repeats another is left out. */
export function relatedFacts({ first, related }: ClientFailure): Description['facts'] {
  const quoted = [first.line.message];
  return related.flatMap(({ line, index }) => {
    const excerpt = stripHeaderTime(textWithoutSource(line))
      .trim()
      .replace(/^Caused by: /, '');
    if (quoted.some((one) => one.includes(excerpt))) return [];
    quoted.push(excerpt);
    return [
      [
        index < first.index ? l10n.t('Before it') : l10n.t('After it'),
        extractFailureText(line),
      ] as const,
    ];
  });
}

export function otherErrorsSentence(count: number): string {
  return l10n.t('Other errors, which name neither PKCS #11 nor an HSM: {0}.', formatInteger(count));
}

/** `3 times since 08:35`; undefined for a single occurrence or if the title has the count. */
export function formatFailureCount(failure: ClientFailure, iso?: IsoFormatter): string | undefined {
  const { count, earliest } = failure;
  if (isConnecting(failure.first.line) || count === 1) return undefined;
  return earliest.printedTime === undefined
    ? l10n.t('{0} times', formatInteger(count))
    : l10n.t('{0} times since {1}', formatInteger(count), formatTime(earliest, failure, iso));
}

/** A failure, with what it means, what usually causes it and what to do. */
export function describeClientFailure(failure: ClientFailure, iso?: IsoFormatter): Description {
  const { result } = failure;
  const { explained: line, explanation } = explainFailure(failure);
  const isSilent = explanation === undefined && line.codes.length === 0;
  const known = isSilent ? undefined : describeExplained(line, explanation);
  const { title, sentences, facts, ...links } = known ?? describeUnexplained(line, failure.related);
  const count = formatFailureCount(failure, iso);
  const name = formatFailureTitle(failure, iso);
  const isCode = line.codes.length > 0 && explanation?.kind !== 'message';
  return {
    title: count === undefined ? name : l10n.t('{0} ({1})', name, count),
    sentences: isCode && !name.endsWith(title) ? [title, ...sentences] : sentences,
    facts: [
      ...relatedFacts(failure),
      ...facts,
      ...(result === undefined || result.line === line ? [] : codeFacts(result.line)),
    ],
    ...links,
  };
}

/** The time of day, with the date if the failure spans several days. */
function formatTime(
  line: ClientFailure['earliest'],
  { earliest, last, connected }: ClientFailure,
  iso?: IsoFormatter,
): string {
  const format = ({ timeMs, printedTime = '' }: typeof line): string =>
    iso === undefined || timeMs === undefined ? printedTime : iso(timeMs);
  const midnight = Date.parse(format(earliest).replace(/T[\d:.]+/, 'T00:00'));
  const isOneDay = [last, connected?.line ?? last].every(
    ({ timeMs = NaN }) => timeMs >= midnight && timeMs < midnight + dayMs,
  );
  const time = format(line);
  return isOneDay ? time.slice(11, 16) : time.slice(0, 16).replace('T', ' ');
}
