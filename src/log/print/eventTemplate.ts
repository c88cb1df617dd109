import type { LogEvent } from '../event/auditEvent';
import { decodeEvent } from '../event/decodeEvent';
import type { EventOrigin } from '../export/exportedEvent';
import {
  Hole,
  textTemplate,
  type PrintedCell,
  type Marks,
  type RowFormat,
  type TemplatePart,
  type TextTemplate,
} from './textTemplate';
import type { EventTable } from '../table/eventTable';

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
export function eventCells(
  text: string,
  origin: EventOrigin,
  format: EventFormat,
  kind: LogEvent['kind'] = 'audit',
): readonly PrintedCell[] {
  return format.cells(decodeEvent(text, { kind, start: 0, end: text.length }), text, origin);
}

const timeLine = /^Time: \d\d\/\d\d\/\d\d \d\d:\d\d:\d\d\.\d{6}, usecs:[1-9]\d{15}(?=\r?$)/;

/** Lines whose value every format prints verbatim, with the hole type that matches it. */
const holes: readonly (readonly [line: RegExp, hole: number])[] = [
  [/^((?:Sequence No|Reboot counter|Session Handle) *: *0x)[\da-fA-F]{1,8}(\r?)$/, Hole.hex],
  [
    /^((?:[\w/ ]{0,20}Key Handle|(?:Target )?User id|Version No|Mechanism) *: *)[1-9]\d{0,14}(\r?)$/,
    Hole.decimal,
  ],
  [/^((?:Target )?User Name *: *)[A-Za-z][\w.@-]{0,62}(\r?)$/, Hole.name],
  [
    /^((?:local time|host time|propagation delay|UserIDs) *: *)(?! )[ !#-[\]-~]{0,250}[!#-[\]-~](\r?)$/,
    Hole.text,
  ],
];

/**
 * Derives a template for similar events; undefined if the output depends on a value.
 * @param text one audit event, not a certificate event
 */
export function eventTemplate(
  text: string,
  origin: EventOrigin,
  format: EventFormat,
): TextTemplate | undefined {
  const source = sourceParts(text);
  return (
    source &&
    textTemplate(
      source,
      (marked, marks) => eventCells(marked, markedOrigin(origin, marks), format),
      format,
    )
  );
}

/** Replaces each part that the origin has by its mark. */
function markedOrigin({ cluster, stream, source, who }: EventOrigin, marks: Marks): EventOrigin {
  const { file, line, offset, length } = marks;
  return {
    cluster: cluster === undefined ? undefined : marks.cluster,
    stream: stream === undefined ? undefined : marks.stream,
    source:
      source &&
      (source.record === undefined ? { file, line, offset, length } : { file, record: line }),
    who: who && marks.who,
  };
}

/** Splits an event into fixed text and holes; undefined if its `Time` line is unusual. */
function sourceParts(text: string): readonly TemplatePart[] | undefined {
  const [first = '', ...lines] = text.split('\n');
  if (!timeLine.test(first)) return undefined;
  const parts: TemplatePart[] = [
    { text: 'Time: ', next: Hole.date },
    { text: ', usecs:', next: Hole.usecs },
  ];
  let fixed = first.endsWith('\r') ? '\r' : '';
  for (const line of lines) {
    fixed += '\n';
    const hole = holes.find(([form]) => form.test(line));
    if (hole === undefined) {
      fixed += line;
      continue;
    }
    const [form, next] = hole;
    const [, label = '', end = ''] = form.exec(line) ?? [];
    parts.push({ text: fixed + label, next });
    fixed = end;
  }
  parts.push({ text: fixed, next: Hole.end });
  return parts;
}
