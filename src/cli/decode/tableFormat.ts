import * as l10n from '@vscode/l10n';
import { formatByCell, escapeCell, emptyCell, formatTableCell } from '../../log/export/decodedCell';
import {
  columnTitle,
  defaultColumns,
  maxColumnWidths,
  type EventColumn,
} from '../../log/export/decodedColumns';
import { type LogEvent } from '../../log/syntax/auditEvent';
import { eventUsecs } from '../../log/event/eventTime';
import type { Irregularity } from '../../log/table/irregularity';
import { outcomeOf } from '../../log/event/outcome';
import type { EventOrigin } from '../../log/export/exportedEvent';
import { originWithSender } from '../../log/print/eventWriter';
import type { PrintedCell } from '../../log/print/textTemplate';
import { printable } from '../../log/text/printable';
import { maskSecrets } from '../../log/text/secrets';
import { cutToWidth, padToWidth, textWidth } from '../../log/text/textWidth';
import type { ClientLine } from '../../log/client/lines/clientLine';
import { styled } from '../terminal/colours';
import { clientCell, clientMessage, isClientError } from './clientRow';
import type { LocatedClientLine } from '../../answers/input/clientBatch';
import type { Batch } from '../../answers/input/eventBatch';
import { type Io, printNote } from '../io';
import { formatLocalIso } from '../terminal/localTime';
import type { OutputFormat } from './format';
import type { LabelAt } from '../../log/event/keyLabel';

/** Column widths that later events rarely exceed. */
const usualWidths: Partial<Record<EventColumn, number>> = {
  time: 27,
  outcome: 10,
  opcode: 29,
  subject: 34,
  response: 22,
  meaning: 24,
  by: 27,
  sequence: 8,
};

/** Widths for a narrow terminal: 80 columns then show the key or user, and 100 the sender too. */
const narrowWidths: Partial<Record<EventColumn, number>> = { meaning: 22, subject: 23 };

/** If not all columns fit, the last ones are left out. */
const byPriority: readonly EventColumn[] = [
  'time',
  'outcome',
  'meaning',
  'subject',
  'by',
  'hsm',
  'opcode',
  'response',
  'sequence',
];

/** These are the first to be left out if the first events have nothing in them. */
const oftenEmpty: readonly EventColumn[] = ['by', 'hsm', 'sequence'];

/** A local time is longer than one in UTC. */
const localTimeWidth = 32;

const gap = '  ';

/** Widths are measured on this many events and then fixed, because output is streamed. */
const measuredEvents = 500;

/** A column is dropped if it would be cut to fewer characters than this. */
const minColumnWidth = 15;

/** On a narrower terminal, a client's message needs the room more than fractions of a second do. */
const wideClientTable = 120;
const levelWidth = 6;

export interface TableOptions {
  /** From `--columns`. By default, as many of the standard columns as fit the terminal. */
  readonly columns?: readonly EventColumn[];
  /** Local time instead of UTC. */
  readonly isLocal?: boolean;
  /** Several files are merged, so the file name stands in for an unknown HSM. */
  readonly isMerged?: boolean;
  /** The first batch is large enough to show which columns are empty, unlike that of `tail`. */
  readonly isStored?: boolean;
}

/**
 * A streaming table with one line per event. Lines are cut to the terminal's width, unless
 * `--columns` is given.
 */
export class TableFormat implements OutputFormat {
  private columns: readonly EventColumn[];
  private widths: readonly number[] = [];
  /** The maximum line width. */
  private readonly room: number;
  /** Not all columns fit: times lose their fraction and users their role. */
  private isNarrow = false;
  isClientOnly = false;
  private labelAt: LabelAt | undefined;
  isUnique?: NonNullable<OutputFormat['isUnique']>;

  constructor(
    private readonly io: Partial<Pick<Io, 'width' | 'hasColours' | 'complain'>>,
    private readonly options: TableOptions = {},
  ) {
    this.columns = options.columns ?? defaultColumns;
    this.room = options.columns === undefined ? (io.width ?? Infinity) : Infinity;
  }

  /** Unlabelled text follows the meaning, so it is only visible if that column is not cut. */
  get shows(): readonly Irregularity[] {
    return this.columns.includes('meaning') && this.room === Infinity ? ['other-text'] : [];
  }

  head(batch: Batch, from: number, to: number): string {
    this.isClientOnly = batch.client !== undefined && this.options.columns === undefined;
    const titles = this.isClientOnly ? this.clientLayout() : this.layout(batch, from, to);
    return `${styled(this.io, 'bold', this.line(titles))}\n`;
  }

  /** Sets the widths and returns the titles. */
  private clientLayout(): readonly string[] {
    this.isNarrow = this.room < wideClientTable;
    this.widths = [this.formatTime('1970-01-01T00:00:00.000000Z', 0).length, levelWidth];
    return [this.titles()[0] ?? '', l10n.t('Level'), l10n.t('Message')];
  }

  /** Sets the columns and their widths, and returns the titles. */
  private layout(batch: Batch, from: number, to: number): readonly string[] {
    this.widths = this.measureWidths(batch, from, to);
    if (this.widths.reduce((sum, width) => sum + width + gap.length, -gap.length) > this.room) {
      this.isNarrow = true;
      this.columns = byPriority;
      const rows = this.sampleRows(batch, from, batch.length);
      const empty =
        this.options.isStored === true
          ? oftenEmpty.filter((column) =>
              rows.every((row) => row[byPriority.indexOf(column)] === emptyCell),
            )
          : [];
      const ordered = [...byPriority.filter((column) => !empty.includes(column)), ...empty];
      this.columns = ordered;
      this.widths = this.measureWidths(batch, from, batch.length);
      let left = this.room;
      const count = this.widths.findIndex((width) => {
        const fits = left >= Math.min(width, minColumnWidth);
        left -= width + gap.length;
        return !fits;
      });
      if (count > 0) {
        this.columns = ordered.slice(0, count);
        const hidden = ordered.slice(count).map(columnTitle).join(', ');
        printNote(
          { complain: (text) => this.io.complain?.(text) },
          l10n.t('Not shown: {0}. Use --columns, or pipe to “less -S”.', hidden),
        );
      }
    }
    return this.titles();
  }

  cells(event: LogEvent, _text: string, origin: EventOrigin): readonly PrintedCell[] {
    const texts = this.texts(event, origin);
    const cells = this.room === Infinity ? this.uncut(texts) : [fixed(this.line(texts))];
    const [red = '', reset = ''] =
      outcomeOf(event) === 'failure' ? styled(this.io, 'red', ' ').split(' ') : [];
    return [fixed(red), ...cells, fixed(`${reset}\n`)];
  }

  /** Leaves the padding to the printer, except where `printWho` and `printName` include it. */
  private uncut(texts: readonly string[]): readonly PrintedCell[] {
    return texts.flatMap((text, index) => {
      if (index === texts.length - 1) return fixed(text);
      const width = this.widths[index] ?? 0;
      const isName = this.columns[index] === 'by' || this.columns[index] === 'hsm';
      return [isName ? fixed(padToWidth(text, width)) : { text, width }, fixed(gap)];
    });
  }

  late(line: string): string {
    return `${line.trimEnd()}  ${l10n.t('(late)')}\n`;
  }

  client({ line }: LocatedClientLine, ahead?: number): string {
    const text = this.line(this.clientTexts(line, ahead));
    return `${isClientError(line) ? styled(this.io, 'red', text) : text}\n`;
  }

  /** By default the message spans the columns after time and outcome, which would be nearly empty. */
  private clientTexts(line: ClientLine, ahead?: number): readonly string[] {
    const cellOf = (column: EventColumn): string => {
      const content = clientCell(line, column);
      return column === 'time' && line.timeMs !== undefined
        ? this.formatTime(content, line.timeMs * 1000, ahead)
        : content;
    };
    if (this.options.columns !== undefined) return this.options.columns.map(cellOf);
    const message = clientMessage(line, this.room < Infinity);
    return [
      cellOf('time'),
      cellOf('outcome'),
      this.isClientOnly ? message : l10n.t('client: {0}', message),
    ];
  }

  get isLocal(): boolean {
    return this.options.isLocal === true;
  }

  get needsWho(): boolean {
    return this.columns.includes('by');
  }

  get showsLabels(): boolean {
    return this.columns.includes('subject');
  }

  useLabels(labelAt: LabelAt): void {
    this.labelAt = labelAt;
    this.isUnique = (table, row) =>
      table.hasKey(row, (handle) => labelAt(handle, table.timeUsecs(row)) !== undefined);
  }

  get printWho(): OutputFormat['printWho'] {
    return this.paddedCell('by', formatByCell);
  }

  get printTime(): OutputFormat['printTime'] {
    return this.isLocal ? (usecs) => this.formatTime(emptyCell, usecs) : undefined;
  }

  get printName(): OutputFormat['printName'] {
    return this.paddedCell('hsm', escapeCell);
  }

  /** Undefined on a terminal, where a name affects where the line is cut. */
  private paddedCell<Value>(
    column: EventColumn,
    textOf: (value: Value) => string,
  ): ((value: Value) => string) | undefined {
    const at = this.columns.indexOf(column);
    if (at < 0 || this.room < Infinity) return undefined;
    const width = at === this.columns.length - 1 ? 0 : (this.widths[at] ?? 0);
    return (value) => padToWidth(textOf(value), width);
  }

  readonly between = (text: string, line: number | undefined): string => {
    const content = printable(maskSecrets(text), 80);
    const sentence =
      line === undefined
        ? l10n.t('not an audit event: {0}', content)
        : l10n.t('line {0} is not an audit event: {1}', line, content);
    return `${cutToWidth(`! ${sentence}`, this.room)}\n`;
  };

  /** The cells of the first rows. */
  private sampleRows(batch: Batch, from: number, to: number): readonly (readonly string[])[] {
    return Array.from({ length: Math.min(to - from, measuredEvents) }, (_, at) =>
      batch.client === undefined
        ? this.texts(batch.event(from + at), originWithSender(batch, from + at))
        : this.clientTexts(batch.client(from + at).line),
    );
  }

  /** Estimates column widths from a sample of rows. */
  private measureWidths(batch: Batch, from: number, to: number): readonly number[] {
    const lines = [this.titles(), ...this.sampleRows(batch, from, to)];
    return this.columns.map((column, index) => {
      const most = column === 'time' ? localTimeWidth : maxColumnWidths[column];
      const found = lines.reduce(
        (width, line) => Math.max(width, Math.min(textWidth(line[index] ?? ''), most)),
        0,
      );
      const { [column]: expected = found } = usualWidths;
      if (!this.isNarrow) return Math.max(found, expected);
      return column === 'time' || column === 'by'
        ? Math.min(found, expected)
        : (narrowWidths[column] ?? expected);
    });
  }

  private titles(): readonly string[] {
    return this.columns.map((column) => {
      if (column === 'time' && this.options.isLocal === true) return l10n.t('Time (local)');
      return column === 'by' && this.isNarrow ? l10n.t('By (? inferred)') : columnTitle(column);
    });
  }

  private texts(event: LogEvent, origin: EventOrigin): readonly string[] {
    const { who, stream = this.options.isMerged === true ? origin.source?.file : undefined } =
      origin;
    return this.columns.map((column) => {
      const context = { stream, who, labelAt: this.labelAt };
      const content = formatTableCell(event, column, context);
      // All that is known of an unknown command is its name.
      const opcode =
        column === 'meaning' && this.isNarrow ? formatTableCell(event, 'opcode', context) : '';
      if (opcode.endsWith(' (unknown)')) return opcode;
      if (column === 'by' && this.isNarrow && who?.sure === 'inferred') {
        return `${formatByCell({ ...who, sure: 'recorded' })}?`;
      }
      if (column === 'subject' && this.isNarrow)
        return content.replace(/^(user "[^"\\]*") \(.*/, '$1');
      if (column !== 'time' || content === emptyCell) return content;
      return this.formatTime(content, Number(eventUsecs(event)));
    });
  }

  private formatTime(utc: string, usecs: number, ahead?: number): string {
    const time =
      this.options.isLocal === true ? (formatLocalIso(usecs, 6, ahead) ?? emptyCell) : utc;
    return this.isNarrow ? time.replace(/\.\d+/, '') : time;
  }

  private line(cells: readonly string[]): string {
    const last = cells.length - 1;
    const padded = cells.map((text, index) =>
      index === last ? text : padToWidth(text, this.widths[index] ?? 0),
    );
    if (!this.isNarrow || this.columns[last] !== 'subject')
      return cutToWidth(padded.join(gap), this.room);
    // A long handle or name may take the padding before it.
    const subject = gap + (padded.pop() ?? '');
    const needed = textWidth(subject.replace(/^( *\S+ \S+) .*/, '$1…'));
    const before = padded.join(gap);
    const start = Math.min(textWidth(before), this.room - needed);
    return cutToWidth(padToWidth(before.trimEnd(), start) + subject, this.room);
  }
}

function fixed(text: string): PrintedCell {
  return { text, width: 0 };
}
