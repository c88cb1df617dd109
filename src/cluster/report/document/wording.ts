/** Formats the report's dates, counts and tables. Times are Unix µs, and displayed in UTC. */
import * as l10n from '@vscode/l10n';
import { capitalised } from '../../../log/text/printable';
import { formatInteger } from '../../../log/text/quantities';
import { formatUtc } from '../../../log/time/moments';
import { usecsToMs } from '../../../log/time/units';
import type { Level } from '../../findings/rules/rule';
import { formatLevel } from '../../findings/rules/ruleWording';
import type { DocBlock, DocColumn, Inline, DocText } from './document';

/** Not from `Intl`, whose names differ between versions of Node.js. */
const months = [
  ...['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August'],
  ...['September', 'October', 'November', 'December'],
];

/** Formats dates, without the year if the whole period is in that year. */
export class Calendar {
  private readonly year: number | undefined;

  constructor(fromUsecs: number, toUsecs: number) {
    this.year =
      splitDate(fromUsecs).year === splitDate(toUsecs).year ? splitDate(toUsecs).year : undefined;
  }

  /** `17 April` */
  day(timeUsecs: number, hasYear = false): string {
    const { day, month, year } = splitDate(timeUsecs);
    return hasYear || year !== this.year ? `${day} ${month} ${year}` : `${day} ${month}`;
  }

  /** `4–10 April`, `2 March – 17 April` */
  days(fromUsecs: number, toUsecs: number, hasYear = false): string {
    const first = splitDate(fromUsecs);
    const last = splitDate(toUsecs);
    const end = this.day(toUsecs, hasYear);
    if (first.year !== last.year)
      return `${this.day(fromUsecs, true)} – ${this.day(toUsecs, true)}`;
    if (first.month !== last.month) return `${first.day} ${first.month} – ${end}`;
    return first.day === last.day ? end : `${first.day}–${end}`;
  }

  /** `17 Apr 18:31:24` */
  moment(timeUsecs: number): string {
    return `${this.day(timeUsecs).replace(/(?<=\p{L}{3})\p{L}+/u, '')} ${formatUtcClock(timeUsecs)}`;
  }
}

/** `18:31:24` */
export function formatUtcClock(timeUsecs: number): string {
  return formatUtc(timeUsecs).slice(11);
}

function splitDate(time: number): { day: number; month: string; year: number } {
  const date = new Date(Math.floor(usecsToMs(time)));
  const month = l10n.t(months[date.getUTCMonth()] ?? '');
  return { day: date.getUTCDate(), month, year: date.getUTCFullYear() };
}

export function levelBadge(level: Level): Inline {
  return { kind: 'level', level, text: capitalised(formatLevel(level)) };
}

export function muted(text: string): Inline {
  return { kind: 'muted', text };
}

export function note(text: DocText): DocBlock {
  return { kind: 'note', text };
}

export function heading(text: string): DocBlock {
  return { kind: 'heading', text };
}

export function column(title: string, form?: DocColumn['form']): DocColumn {
  return { title, ...(form && { form }) };
}

export function evidenceColumn(): DocColumn {
  return column(l10n.t('Evidence'), 'evidence');
}

/** The most rows that a table of an appendix has. */
export const maxAppendixRows = 500;

/** A table of the first items, and how many are left out. Only those are turned into rows. */
export function buildDocTable<Item>(
  columns: readonly DocColumn[],
  items: readonly Item[],
  rowOf: (item: Item, index: number) => readonly DocText[],
  most = maxAppendixRows,
): readonly DocBlock[] {
  if (items.length === 0) return [{ kind: 'paragraph', text: l10n.t('None.') }];
  const table: DocBlock = { kind: 'table', columns, rows: items.slice(0, most).map(rowOf) };
  if (items.length <= most) return [table];
  const more = formatInteger(items.length - most);
  return [table, note(l10n.t('The JSON and CSV forms of this report list {0} more.', more))];
}
