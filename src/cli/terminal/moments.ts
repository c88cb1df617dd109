import { isoMicroseconds } from '../../log/time/moments';
import type { CliOption } from '../command';
import { formatLocalIso } from './localTime';
import { formatAlignedTable } from '../../cluster/report/alignedTable';
import type { RecordRow, RecordTable } from '../../cluster/report/recordTable';
import { styled } from './colours';
import type { Io } from '../io';
import { shortenPath, wrapParagraph } from './terminalText';

export function momentOption(about: () => string): CliOption {
  return { value: 'TIME', about };
}

/** Formats Unix µs as UTC or local time. If no event of a log has a time, its moments are infinite. */
export function formatMoment(usecs: number, isLocal = false): string {
  if (!Number.isFinite(usecs)) return '-';
  const local = isLocal ? formatLocalIso(usecs) : undefined;
  return local ?? isoMicroseconds(usecs) ?? String(usecs);
}

/** Like `formatMoment`, to the second. */
export function formatSecond(usecs: number, isLocal = false): string {
  return formatMoment(usecs, isLocal).replace(/\.\d+/, '');
}

/** As in a story, which names the zone once: `2026-03-12 03:12:07`. */
export function formatWithoutZone(usecs: number, isLocal = false): string {
  return formatMoment(usecs, isLocal).slice(0, 19).replace('T', ' ');
}

/** The room that a path leaves for other columns. */
const besideFile = 80;

/** The tables that have rows, fitted to the terminal. */
export function renderRecordTables(
  tables: readonly RecordTable[],
  io: Pick<Io, 'hasColours' | 'width'>,
  isLocal: boolean,
  format = formatSecond,
): readonly string[] {
  const style = {
    time: (usecs: number) => format(usecs, isLocal),
    room: io.width,
    heading: (title: string) => styled(io, 'bold', title),
    note: (text: string) => wrapParagraph(io, styled(io, 'dim', text), '  '),
  };
  const fitted = (row: RecordRow): RecordRow =>
    typeof row.file === 'string' ? { ...row, file: shortenPath(io, row.file, besideFile) } : row;
  return tables
    .filter(({ rows }) => rows.length > 0)
    .map((table) => formatAlignedTable({ ...table, rows: table.rows.map(fitted) }, style));
}
