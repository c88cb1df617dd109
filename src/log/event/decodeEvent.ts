import type { AuditEvent, AuditField, FieldId, LogEvent, Span, UnparsedLine } from './auditEvent';
import { decodeCertificate } from './decodeCertificate';
import { valueOf, visitLines, type FieldLine } from '../text/fieldLine';
import { LinePlaces, type TextPlace } from '../text/linePlaces';
import { announcer, withoutSecrets } from '../text/secrets';
import type { Segment } from '../text/segments';
import {
  parseDecimal,
  parseNumber,
  parseHex,
  parseNamed,
  parseResponse,
  parseTime,
} from '../text/values';

/**
 * Decodes an event into fields with exact positions. Never throws: anything unrecognised is kept as
 * printed, but without passwords: a tool transcript may follow an event directly.
 * @param segment the event's range in `text`, from `segments` or an `EventTable`
 * @param place the segment's position in the log, for spans; defaults to line 0, column 0
 */
export function decodeEvent(
  text: string,
  segment: Segment,
  place: TextPlace = { offset: segment.start, line: 0, column: 0 },
): LogEvent {
  const places = new LinePlaces(text, segment.start, place);
  return segment.kind === 'certificate'
    ? decodeCertificate(text, segment, places)
    : decodeAudit(text, segment, places);
}

function decodeAudit(
  text: string,
  { start, end }: Pick<Segment, 'start' | 'end'>,
  places: LinePlaces,
): AuditEvent {
  const fields: AuditField[] = [];
  const unparsed: UnparsedLine[] = [];
  let above: string | undefined;
  visitLines(text, start, end, (field, from, to) => {
    const announced = above;
    above = field?.label === undefined ? announcer(text.slice(from, to), above) : undefined;
    const value = field && shownValue(text, from, field, announced);
    if (field !== undefined && value !== undefined) {
      fields.push(decodeField(text, field, value, places));
      return;
    }
    const words = withoutSecrets(text.slice(from, to), announced).trim();
    if (words !== '') unparsed.push({ ...places.span(from, to), text: words });
  });
  return { kind: 'audit', span: places.span(start, end), fields, unparsed };
}

/** Undefined if the colon is within a password, as in `--pin bob:…`: that line has no label. */
function shownValue(
  text: string,
  from: number,
  line: FieldLine,
  above?: string,
): string | undefined {
  if (line.label !== undefined) return valueOf(text, line);
  const label = text.slice(line.labelStart, line.valueStart);
  const shown = withoutSecrets(text.slice(from, line.valueEnd), above).trimStart();
  return shown.startsWith(label) ? shown.slice(label.length) : undefined;
}

/** An event's text for display, masked like the decoded event. */
export function eventWithoutSecrets(text: string): string {
  let shown = '';
  let at = 0;
  let above: string | undefined;
  visitLines(text, 0, text.length, (field, from, to) => {
    if (field?.label !== undefined) return;
    shown += text.slice(at, from) + withoutSecrets(text.slice(from, to), above);
    above = announcer(text.slice(from, to), above);
    at = to;
  });
  return shown + text.slice(at);
}

/** Each case repeats the common members, because spreading them is eight times slower. */
function decodeField(text: string, line: FieldLine, value: string, places: LinePlaces): AuditField {
  const { labelStart, labelEnd, valueStart, valueEnd } = line;
  const id: FieldId = line.label?.id ?? 'unknown';
  const label = line.label?.text ?? text.slice(labelStart, labelEnd);
  const labelSpan = places.span(labelStart, labelEnd);
  const valueSpan = places.span(valueStart, valueEnd);
  const within = (from: number, to: number): Span =>
    places.span(valueStart + from, valueStart + to);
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
