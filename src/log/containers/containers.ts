import { awsCliText, mayGetColumns } from './text/awsCliText';
import { awsCliTable } from './text/awsCliTable';
import { awsCliYaml } from './text/awsCliYaml';
import type { Container } from './container';
import type { ContainerSink, ReaderOptions, UnwrapOptions, Unwrapper } from './unwrapper';
import { colouredTexts } from './lines/colouredText';
import { ContainerHead } from './containerHead';
import { blankQuotedCells, csvTable } from './csv/csvTable';
import { escapedAfterCertificate, escapedLines } from './lines/escapedLines';
import { json } from './json/jsonRecords';
import { startsSubscriptionRecord } from './json/subscriptionRecords';
import { changedLines, minLines, quotedLines } from './lines/changedLines';
import { bareRows } from './text/bareRows';
import { copiedTable } from './text/copiedTable';
import { insightsText } from './text/insightsText';
import { affixedEvents } from './lines/affixedEvents';
import { mayGetAffixes } from './lines/affixes';
import { packedText } from './text/packedText';
import { prefixedJson } from './lines/prefixedJson';
import { ByteText, appendBytes } from '../syntax/byteText';
import { refusedFiles } from './refusedFiles';
import { LineFeeds, withLineFeeds } from './text/bareReturns';
import { withSpaces } from '../text/blanks';
import { countLineEnds } from '../syntax/textPositions';
import { certificateText, prefixedText, rawText } from './text/textContainers';

/** Every supported container. The first to recognise the start of a file wins. */
const containers: readonly Container[] = [
  ...refusedFiles,
  ...colouredTexts, // before any form that can be coloured
  awsCliYaml,
  awsCliTable,
  insightsText,
  awsCliText, // before JSON: a row can start with a certificate event
  escapedAfterCertificate,
  certificateText,
  quotedLines, // before JSON, which can also start with a quote
  json,
  copiedTable, // before CSV: the query above it looks like a header
  ...csvTable,
  prefixedJson,
  packedText,
  escapedLines, // before text, which would see events with only a time
  changedLines, // before text: the first line may have a known prefix
  affixedEvents,
  prefixedText,
  rawText,
];

/**
 * The forms that are tried before CSV, and that text in a quoted cell must not choose. Coloured text and quoted lines
 * are left out, because a tool's colours or quotes may show only inside the cells.
 */
const rivalsOfCsv = containers
  .slice(
    0,
    containers.findIndex(({ name }) => name === 'csv'),
  )
  .filter((container) => !colouredTexts.includes(container) && container !== quotedLines);

/** Bytes needed to detect a container. */
export const headLength = 1 << 16;

/**
 * Detects the container from the start of a file.
 * @param head one character per byte, without a byte order mark
 * @param hasMore whether more input may follow, up to `headLength`
 * @returns undefined if no form is recognised yet
 */
export function detectContainer(head: string, hasMore = false): Container | undefined {
  const text = withLineFeeds(head);
  const containerHead = new ContainerHead(text);
  const found = containers.find(
    (container) => container.recognises(containerHead) && !isChosenByCell(container, containerHead),
  );
  // If the first JSON record is damaged, wait for the next one.
  const isDamaged = containerHead.isJson && found?.isText === true && found !== certificateText;
  const mayBeText = found === rawText || found === certificateText;
  // The tail of one event plus the next one's time looks like changed lines until more arrives.
  const isShort = found === changedLines && countLineEnds(text, 0, text.length) < minLines;
  const isTooEarly =
    hasMore &&
    (isDamaged ||
      isShort ||
      (mayBeText && mayGetColumns(text, containerHead.isJson)) ||
      (found === prefixedText && mayGetAffixes(text)));
  return isTooEarly ? undefined : found;
}

/** Whether only text in a quoted cell, such as a user name, makes CSV look like a form that is tried before it. */
function isChosenByCell(container: Container, head: ContainerHead): boolean {
  if (!rivalsOfCsv.includes(container)) return false;
  const outside = blankQuotedCells(head);
  return outside !== undefined && !container.recognises(outside);
}

/** The container of a text whose events cannot be read in place, such as JSON or CSV. */
export function detectWrappingContainer(text: string): Container | undefined {
  const container = detectContainer(withSpaces(text.slice(0, headLength)));
  return container?.isText === false ? container : undefined;
}

/** The fallback container: events may still appear anywhere in the text. */
export function fallbackContainer(head: string): Container {
  const containerHead = new ContainerHead(head);
  if (bareRows.recognises(containerHead)) return bareRows;
  return containerHead.isJson ? json : rawText;
}

/** Creates an unwrapper that also handles nested containers. */
export function createUnwrapper(
  container: Container,
  sink: ContainerSink,
  options: UnwrapOptions,
  depth = 0,
): Unwrapper {
  const inside: ReaderOptions['inside'] = (ownSink, own) =>
    new DetectingUnwrapper((found) => createUnwrapper(found, ownSink, own, depth + 1));
  return new LineFeeds(container.unwrap(sink, { ...options, depth, inside }));
}

/** Buffers input until its container is detected, then unwraps it. */
class DetectingUnwrapper implements Unwrapper {
  private head: Uint8Array = new Uint8Array(0);
  private inner: Unwrapper | undefined;

  constructor(private readonly unwrap: (container: Container) => Unwrapper) {}

  push(bytes: Uint8Array): void {
    if (this.inner !== undefined) {
      this.inner.push(bytes);
      return;
    }
    this.head = appendBytes(this.head, bytes);
    this.begin(this.head.length < headLength);
  }

  end(): void {
    if (this.inner === undefined) this.begin(false);
    this.inner?.end();
  }

  private begin(hasMore: boolean): void {
    const { text } = new ByteText(this.head.subarray(0, headLength));
    // Lambda and Kinesis pack each record alone, and trying every container takes longer than reading it.
    const container = startsSubscriptionRecord(text)
      ? json
      : (detectContainer(text, hasMore) ?? (hasMore ? undefined : fallbackContainer(text)));
    if (container === undefined) return;
    this.inner = this.unwrap(container);
    this.inner.push(this.head);
  }
}
