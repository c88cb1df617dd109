import * as l10n from '@vscode/l10n';
import type {
  CountField,
  CountOptions,
  CountRow,
  CountPeriod,
} from '../../answers/questions/count';
import { csvCell } from '../../log/export/csv';
import { jsonString } from '../../log/export/jsonText';
import { printable } from '../../log/text/printable';
import { formatInteger } from '../../log/text/quantities';
import { cutToWidth, padToWidth, textWidth } from '../../log/text/textWidth';
import { isoMicroseconds } from '../../log/time/moments';
import { styled } from '../terminal/colours';
import type { Io } from '../io';
import { labelledHandle } from '../../log/event/keyLabel';

interface Counted extends Pick<CountOptions, 'by' | 'per'> {
  readonly rows: readonly CountRow[];
  /** Whether the rows have a `label`. */
  readonly hasLabels: boolean;
}

/** A row as JSON and CSV have it. */
export function countRowMembers(
  { by, per }: Pick<CountOptions, 'by' | 'per'>,
  row: CountRow,
): Readonly<Record<string, string | number | null>> {
  const { values, period, events, commands, label } = row;
  return {
    ...Object.fromEntries(by.map((field, at) => [field, values[at] ?? null])),
    ...(per !== undefined && { period: startOf(period) ?? null }),
    events,
    commands,
    ...(label !== undefined && { label }),
  };
}

function startOf(period: number | null): string | undefined {
  return period === null ? undefined : isoMicroseconds(period)?.replace('.000000', '');
}

export function* renderCountJson(counted: Counted): Iterable<string> {
  yield '{"v":1,"rows":[';
  for (const [at, row] of counted.rows.entries())
    yield `${at > 0 ? ',' : ''}\n${jsonString(countRowMembers(counted, row))}`;
  yield ']}\n';
}

export function* renderCountCsv(counted: Counted): Iterable<string> {
  const { by, per, rows, hasLabels } = counted;
  const counts = ['events', 'commands', ...(hasLabels ? ['label'] : [])];
  yield `${[...by, ...(per === undefined ? [] : ['period']), ...counts].join()}\r\n`;
  for (const row of rows) {
    const cells = Object.values(countRowMembers(counted, row)).map((cell) =>
      csvCell(String(cell ?? '')),
    );
    yield `${cells.join()}\r\n`;
  }
}

const titles: Readonly<Record<CountField | CountPeriod, () => string>> = {
  who: () => l10n.t('Who'),
  user: () => l10n.t('User'),
  opcode: () => l10n.t('Opcode'),
  what: () => l10n.t('What'),
  key: () => l10n.t('Key'),
  hsm: () => l10n.t('HSM'),
  response: () => l10n.t('Response'),
  outcome: () => l10n.t('Outcome'),
  hour: () => l10n.t('Hour (UTC)'),
  day: () => l10n.t('Day (UTC)'),
  week: () => l10n.t('Week from'),
  month: () => l10n.t('Month'),
};

/** How much of an ISO time names a period. */
const periodLengths: Readonly<Record<CountPeriod, number>> = {
  hour: 16,
  day: 10,
  week: 10,
  month: 7,
};

const widestCell = 60;
const longestBar = 40;

export function* renderCountTable(
  { by, per, rows }: Counted,
  io: Pick<Io, 'isTerminal' | 'width' | 'hasColours'>,
): Iterable<string> {
  const texts = [...(per === undefined ? [] : [per]), ...by].map((name) => titles[name]());
  const head = [...texts, l10n.t('Events'), l10n.t('Commands')];
  const cells = rows.map(({ values, period, events, commands, label }) => [
    ...(per === undefined
      ? []
      : [startOf(period)?.slice(0, periodLengths[per]).replace('T', ' ') ?? '-']),
    ...values.map((value, at) => {
      if (value === null) return '-';
      return by[at] === 'key'
        ? labelledHandle(value, label ?? undefined)
        : printable(value, widestCell);
    }),
    formatInteger(events),
    formatInteger(commands),
  ]);
  const widths = head.map((title, column) =>
    cells.reduce((most, row) => Math.max(most, textWidth(row[column] ?? '')), textWidth(title)),
  );
  const free = (): number => (io.width ?? 80) - widths.reduce((sum, width) => sum + width + 2, 0);
  // Narrow the widest text columns until the numbers and one character of the bar fit.
  for (let excess = io.width === undefined ? 0 : 1 - free(); excess > 0; excess--) {
    const widest = Math.max(...widths.slice(0, texts.length));
    widths[widths.indexOf(widest)] = Math.max(1, widest - 1);
  }
  const line = (row: readonly string[]): string =>
    row
      .map((cell, column) => {
        const width = widths[column] ?? 0;
        return column < texts.length
          ? padToWidth(cutToWidth(cell, width), width)
          : cell.padStart(width);
      })
      .join('  ');
  const room = Math.max(1, Math.min(longestBar, free()));
  const most = rows.reduce((largest, { events }) => Math.max(largest, events), 0);
  yield `${styled(io, 'bold', line(head))}\n`;
  for (const [at, { events }] of rows.entries())
    yield `${line(cells[at] ?? [])}${io.isTerminal ? `  ${bar((room * events) / most)}` : ''}\n`;
}

/** @param length in characters, which are drawn in eighths */
function bar(length: number): string {
  const eighths = Math.max(1, Math.round(8 * length));
  return '█'.repeat(eighths >> 3) + ' ▏▎▍▌▋▊▉'.charAt(eighths & 7).trim();
}
