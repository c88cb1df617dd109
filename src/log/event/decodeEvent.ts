import type {
  AuditEvent,
  AuditField,
  FieldId,
  LogEvent,
  TextSpan,
  UnparsedLine,
} from '../syntax/auditEvent';
import { decodeCertificate } from './decodeCertificate';
import { fieldLineValue, visitLines, type FieldLine } from '../syntax/fieldLine';
import { SpanLocator, type TextPosition } from '../syntax/textPositions';
import { nextMaskContext, maskSecrets } from '../text/secrets';
import type { Segment } from '../syntax/segments';
import {
  parseDecimal,
  parseNumber,
  parseHex,
  parseNamed,
  parseResponse,
  parseTime,
} from '../syntax/values';

/**
 * Decodes an event into fields with exact positions. Never throws: anything unrecognised is kept as
 * printed, but without passwords: a tool transcript may follow an event directly.
 * @param segment the event's range in `text`, from `segments` or an `EventTable`
 * @param position the segment's position in the log, for spans; defaults to line 0, column 0
 */
export function decodeEvent(
  text: string,
  segment: Segment,
  position: TextPosition = { offset: segment.start, line: 0, column: 0 },
): LogEvent {
  const spans = new SpanLocator(text, segment.start, position);
  return segment.kind === 'certificate'
    ? decodeCertificate(text, segment, spans)
    : decodeAudit(text, segment, spans);
}

function decodeAudit(
  text: string,
  { start, end }: Pick<Segment, 'start' | 'end'>,
  spans: SpanLocator,
): AuditEvent {
  const fields: AuditField[] = [];
  const unparsed: UnparsedLine[] = [];
  let above: string | undefined;
  visitLines(text, start, end, (field, from, to) => {
    const announced = above;
    above = field?.label === undefined ? nextMaskContext(text.slice(from, to), above) : undefined;
    const value = field && maskValue(text, from, field, announced);
    if (field !== undefined && value !== undefined) {
      fields.push(decodeField(text, field, value, spans));
      return;
    }
    const content = maskSecrets(text.slice(from, to), announced).trim();
    if (content !== '') unparsed.push({ ...spans.span(from, to), text: content });
  });
  return { kind: 'audit', span: spans.span(start, end), fields, unparsed };
}

/** Undefined if the colon is within a password, as in `--pin bob:…`: that line has no label. */
function maskValue(
  text: string,
  from: number,
  line: FieldLine,
  above?: string,
): string | undefined {
  if (line.label !== undefined) return fieldLineValue(text, line);
  const label = text.slice(line.labelStart, line.valueStart);
  const masked = maskSecrets(text.slice(from, line.valueEnd), above).trimStart();
  return masked.startsWith(label) ? masked.slice(label.length) : undefined;
}

/** An event's text for display, masked like the decoded event. */
export function maskEventSecrets(text: string): string {
  let masked = '';
  let at = 0;
  let above: string | undefined;
  visitLines(text, 0, text.length, (field, from, to) => {
    if (field?.label !== undefined) return;
    masked += text.slice(at, from) + maskSecrets(text.slice(from, to), above);
    above = nextMaskContext(text.slice(from, to), above);
    at = to;
  });
  return masked + text.slice(at);
}

/** Each case repeats the common members, because spreading them is eight times slower. */
function decodeField(text: string, line: FieldLine, value: string, spans: SpanLocator): AuditField {
  const { labelStart, labelEnd, valueStart, valueEnd } = line;
  const id: FieldId = line.label?.id ?? 'unknown';
  const label = line.label?.text ?? text.slice(labelStart, labelEnd);
  const labelSpan = spans.span(labelStart, labelEnd);
  const valueSpan = spans.span(valueStart, valueEnd);
  const within = (from: number, to: number): TextSpan =>
    spans.span(valueStart + from, valueStart + to);
  switch (line.label?.form) {
    case 'hex':
    case 'decimal': {
      const number =
        line.label.form === 'hex'
          ? parseHex(value)
          : id === 'numberOfUsers'
            ? parseDecimal(value)
            : parseNumber(value);
      return { id, label, labelSpan, value, valueSpan, form: 'number', number };
    }
    case 'named': {
      const { nameEnd, code, codeStart, codeEnd } = parseNamed(value);
      const name = value.slice(0, nameEnd);
      const nameSpan = within(0, nameEnd);
      const codeSpan = code === undefined ? undefined : within(codeStart, codeEnd);
      return {
        id,
        label,
        labelSpan,
        value,
        valueSpan,
        form: 'named',
        name,
        nameSpan,
        code,
        codeSpan,
      };
    }
    case 'response': {
      const { code, codeEnd, verdict, textStart } = parseResponse(value);
      return {
        id,
        label,
        labelSpan,
        value,
        valueSpan,
        form: 'response',
        code,
        codeSpan: code === undefined ? undefined : within(0, codeEnd),
        verdict,
        text: value.slice(textStart),
        textSpan: within(textStart, value.length),
      };
    }
    case 'time': {
      const { textEnd, textUsecs, usecs, usecsStart, usecsEnd } = parseTime(value);
      return {
        id,
        label,
        labelSpan,
        value,
        valueSpan,
        form: 'time',
        text: value.slice(0, textEnd),
        textSpan: within(0, textEnd),
        textUsecs,
        usecs,
        usecsSpan: usecs === undefined ? undefined : within(usecsStart, usecsEnd),
      };
    }
    case 'text':
    case undefined:
      return { id, label, labelSpan, value, valueSpan, form: 'text' };
  }
}
