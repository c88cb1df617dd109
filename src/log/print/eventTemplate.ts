import type { FieldId, LogEvent } from '../syntax/auditEvent';
import { decodeEvent } from '../event/decodeEvent';
import type { EventOrigin } from '../export/exportedEvent';
import {
  Hole,
  withOperand,
  deriveTextTemplate,
  type PrintedCell,
  type Placeholders,
  type RowFormat,
  type TemplatePart,
  type TextTemplate,
} from './textTemplate';
import type { EventTable } from '../table/eventTable';
import { lineEnd, newFieldLine, readFieldLine, visitLines } from '../syntax/fieldLine';

export interface EventFormat extends RowFormat {
  /**
   * Formats an event, including the newline.
   * @param text the text that the event's spans refer to
   */
  cells(event: LogEvent, text: string, origin: EventOrigin): readonly PrintedCell[];
  /** Whether an event's line has more than its text and origin give, so that no template fits. */
  readonly isUnique?: (table: EventTable, row: number) => boolean;
}

/** Decodes and formats the text of one event. */
export function formatEventCells(
  text: string,
  origin: EventOrigin,
  format: EventFormat,
  kind: LogEvent['kind'] = 'audit',
): readonly PrintedCell[] {
  return format.cells(decodeEvent(text, { kind, start: 0, end: text.length }), text, origin);
}

// Hole types, each with the part of a value that it matches.
const hex = { next: Hole.hex, value: /(?<=^0x)[\da-fA-F]{1,8}$/ };
const decimal = { next: Hole.decimal, value: /^[1-9]\d{0,14}$/ };
const name = { next: Hole.name, value: /^[A-Za-z][\w.@-]{0,62}$/ };
const freeText = { next: Hole.text, value: /^[ !#-[\]-~]{1,251}$/ };

/** The fields whose value every format prints verbatim. */
const holes: Readonly<Partial<Record<FieldId, { next: number; value: RegExp }>>> = {
  sequence: hex,
  rebootCounter: hex,
  sessionHandle: hex,
  privateKey: decimal,
  publicKey: decimal,
  key: decimal,
  userId: decimal,
  targetUserId: decimal,
  versionNo: decimal,
  mechanism: decimal,
  userName: name,
  targetUserName: name,
  localTime: freeText,
  hostTime: freeText,
  propagationDelay: freeText,
  userIds: freeText,
};

const bothTimes = /^\d\d\/\d\d\/\d\d \d\d:\d\d:\d\d\.\d{6}, usecs:[1-9]\d{15}$/;
const dateLength = 24;
const usecsLength = 16;

/**
 * Derives a template for similar events; undefined if the output depends on a value.
 * @param text one audit event, not a certificate event
 */
export function deriveEventTemplate(
  text: string,
  origin: EventOrigin,
  format: EventFormat,
): TextTemplate | undefined {
  const source = splitAtValues(text);
  return (
    source &&
    deriveTextTemplate(
      source,
      (marked, placeholders) =>
        formatEventCells(marked, markedOrigin(origin, placeholders), format),
      format,
    )
  );
}

/** Replaces each member that the origin has with its placeholder. */
function markedOrigin(
  { cluster, stream, source, who }: EventOrigin,
  placeholders: Placeholders,
): EventOrigin {
  const { file, line, offset, length } = placeholders;
  return {
    cluster: cluster === undefined ? undefined : placeholders.cluster,
    stream: stream === undefined ? undefined : placeholders.stream,
    source:
      source &&
      (source.record === undefined ? { file, line, offset, length } : { file, record: line }),
    who: who && placeholders.who,
  };
}

/**
 * Splits an event into fixed text and holes; undefined if its `Time` line is unusual. The decoder finds the values, so
 * any spacing and line end that it reads gets a template.
 */
function splitAtValues(text: string): readonly TemplatePart[] | undefined {
  const field = newFieldLine();
  if (!readFieldLine(text, 0, lineEnd(text, 0), field) || field.label?.id !== 'time')
    return undefined;
  if (!bothTimes.test(text.slice(field.valueStart, field.valueEnd))) return undefined;
  const parts: TemplatePart[] = [];
  let fixed = 0;
  const add = (next: number, start: number, end: number): void => {
    parts.push({ text: text.slice(fixed, start), next });
    fixed = end;
  };
  // A tool's prefix may have a time of its own.
  for (const { 0: digits, index } of text.slice(0, field.labelStart).matchAll(/\d+/g)) {
    add(withOperand(Hole.digits, digits.length), index, index + digits.length);
  }
  add(Hole.date, field.valueStart, field.valueStart + dateLength);
  add(Hole.usecs, field.valueEnd - usecsLength, field.valueEnd);
  visitLines(text, 0, text.length, (line) => {
    const hole = line?.label && holes[line.label.id];
    if (line === undefined || hole === undefined) return;
    const found = text.slice(line.valueStart, line.valueEnd).search(hole.value);
    if (found >= 0) add(hole.next, line.valueStart + found, line.valueEnd);
  });
  return [...parts, { text: text.slice(fixed), next: Hole.end }];
}
