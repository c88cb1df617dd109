/** The name of its stream after each event. See docs/log-forms.md. */
import { findLine, knownLabel } from '../../syntax/fieldLine';
import { isInUserName } from '../../syntax/freeText';
import { hasHsmId } from '../../syntax/hsmId';
import { findEventStart, listEventStarts, listFirstStarts } from './eventStarts';

export function hasId(text: string): boolean {
  return hasHsmId(text) || text.includes('cluster-');
}

/** Only an id names a stream here, because any other word could be the end of a value. */
const lastColumn = /(?:^|(?<![ \t|,;-])[ \t|,;-]*[ \t|,;])((?:hsm|cluster)-[\w-]{8,64})[ \t\r]*$/;
const maxColumnLength = 128;

interface Column {
  readonly at: number;
  readonly end: number;
  readonly stream: string;
  /** See `FormerReading`. */
  readonly formerEnd: string;
}

/** Finds the stream's name after the last field of the event that starts at `from`. */
export function findColumn(text: string, from: number, to = text.length): Column | undefined {
  const event = text.slice(from, to);
  let column: Column | undefined;
  findLine(event, (_, start, end) => {
    const tail = Math.max(start, end - maxColumnLength);
    const found = lastColumn.exec(event.slice(tail, end));
    // A column comes after the last field. If a field follows an id, the id was part of a value, such as a user name.
    if (column !== undefined && knownLabel(event, start, end) !== undefined) column = undefined;
    if (found === null) return false;
    const at = tail + found.index;
    const [formerEnd = ''] = event.slice(at === start ? at - 1 : at).split(/\n[ \t\r]*\n/, 1);
    column = {
      at: from + at,
      end: from + end,
      stream: found[1] ?? '',
      formerEnd: formerEnd.trimEnd(),
    };
    return false;
  });
  return column;
}

/**
 * Where the first event has its stream's name. A name on the line `below` may instead be the heading of the
 * next event, in a copy that has lost its first heading.
 */
export function locateFirstColumn(text: string): 'beside' | 'below' | undefined {
  const [start, next] = listFirstStarts(text);
  const column = start && findColumn(text, start.at, next?.first);
  if (start === undefined || column === undefined || isInUserName(text, column.at))
    return undefined;
  const line = text.lastIndexOf('\n', column.at) + 1;
  if (knownLabel(text, line) !== undefined) return 'beside';
  // On a line of its own, it belongs to the next event if the first has such a line above it.
  const above = text.slice(0, start.at).trimEnd().split('\n');
  const isHeading =
    hasId(above.at(-1) ?? '') || above.some((one) => lastColumn.test(one.slice(-maxColumnLength)));
  if (isHeading) return undefined;
  // No heading begins with a tab, or on a line of the event.
  return line <= start.at || /[\t}]/.test(text.charAt(line)) ? 'beside' : 'below';
}

/** Whether a name follows the last event of a whole log. Headings leave none there. */
export function hasLastColumn(text: string): boolean {
  const last = [...listEventStarts(text, findEventStart(text, 0))].at(-1);
  return last !== undefined && findColumn(text, last.at) !== undefined;
}

/** Whether the name below the first event is bare, or set off from the next event, unlike `Log stream: hsm-…`. */
export function looksLikeFooter(text: string): boolean {
  const [start, next] = listFirstStarts(text);
  const column = start && findColumn(text, start.at, next?.first);
  if (column === undefined) return false;
  return text[column.at - 1] === '\n' || /^\n\s*\n/.test(text.slice(column.end, next?.first));
}

const sequenceField = /Sequence No\s*:\s*(0x[\da-f]+)/i;

/**
 * Whether the names between events belong to the event above or to the one below. Each HSM numbers its events, so the wrong
 * choice makes its numbers jump. Undefined if neither makes them jump much more often.
 */
export function findOwnerByNumbers(text: string): 'above' | 'below' | undefined {
  const starts = [...listEventStarts(text, findEventStart(text, 0))];
  const events = starts.map(({ at }, index) => {
    const to = starts[index + 1]?.first;
    const sequence = Number(sequenceField.exec(text.slice(at, to))?.[1]);
    return { sequence, name: findColumn(text, at, to)?.stream };
  });
  const countJumps = (offset: number): number => {
    const latest = new Map<string, number>();
    let jumps = 0;
    for (const [index, { name }] of events.entries()) {
      const sequence = events[index + offset]?.sequence ?? NaN;
      if (name === undefined || Number.isNaN(sequence)) continue;
      const before = latest.get(name);
      if (before !== undefined && Math.abs(sequence - before) !== 1) jumps++;
      latest.set(name, sequence);
    }
    return jumps;
  };
  const [above, below] = [countJumps(0), countJumps(1)];
  if (below > 2 * above + 1) return 'above';
  return above > 2 * below + 1 ? 'below' : undefined;
}
