import type { TableLine } from '../viewModel';

/** Names a row of the table, which may have moved by the time that the name is read. The page imports this file. */
export interface RowRef {
  readonly version: number;
  /** Valid only in that version. */
  readonly line: number;
  /** Valid in any version. Undefined for a heading, and for a row that has not loaded yet. */
  readonly id?: string | undefined;
}

/** Before an event's id, it means the fold that has the event, even while that is open. */
const foldPrefix = 'fold ';

export function rowRefOf(version: number, line: number, content: TableLine | undefined): RowRef {
  if (content?.kind !== 'event' && content?.kind !== 'gap') return { version, line };
  const isFold = content.kind === 'event' && ['open', 'closed'].includes(content.fold);
  return { version, line, id: isFold ? foldPrefix + content.id : content.id };
}

/** The id of the fold that has an event, or of the event's own line if it is in none. */
export function withFoldPrefix(id: string): string {
  return foldPrefix + withoutFoldPrefix(id);
}

/** The id of the event in a row's id. */
export function withoutFoldPrefix(id: string): string {
  return id.startsWith(foldPrefix) ? id.slice(foldPrefix.length) : id;
}
