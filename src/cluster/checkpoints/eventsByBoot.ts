import { getOrAdd } from '../../log/collections/maps';
import { findClusterId } from '../../log/syntax/streamNames';
import type { LogBytes } from '../../log/scan/logBytes';
import { Has } from '../../log/scan/shape';
import type { EventTable } from '../../log/table/eventTable';
import type { FormerReading } from '../../log/table/formerReading';
import { formatHex } from '../../log/text/exactNumber';
import type { LogText } from '../../log/text/logText';
import { dayUsecs } from '../../log/time/units';
import { bootNameKey, bootKinds, type BootName } from './checkpoint';

/** The text that a table's offsets refer to. It is read when events are hashed. */
export interface StoredText {
  readonly content: LogText;
  readonly bytes: Pick<LogBytes, 'fill'>;
  /** By the start of each event, for a log with affixes. */
  readonly formers?: ReadonlyMap<number, FormerReading | undefined> | undefined;
}

/** Events of one boot and day in one text: 24 bytes each. */
export interface DayChunk {
  readonly text: StoredText;
  /** For each event, its key and its time. The key is the sequence number, or else the time. */
  readonly numbers: Float64Array;
  /** For each event, its start and its end. */
  readonly offsets: Uint32Array;
}

export interface BootDays extends BootName {
  /** By UTC days since 1970. */
  readonly days: Map<number, DayChunk[]>;
}

const [numbered, unnumbered, certificates] = [0, 1, 2] as const;

/** Groups events by HSM, boot and day, in whatever order they come. It keeps no table. */
export class EventsByBoot {
  private readonly byKey = new Map<string, BootDays>();

  get boots(): readonly BootDays[] {
    return [...this.byKey.values()];
  }

  /**
   * @param otherwise the stream of events that name none
   * @returns the number of events that are left out because they have no time
   */
  add(table: EventTable, text: StoredText, otherwise: string | undefined): number {
    const rowsByDay = new Map<
      DayChunk[],
      { readonly rows: number[]; readonly isNumbered: boolean }
    >();
    let row = 0;
    let untimed = 0;
    let last: { boot: BootDays; day: number; rows: number[] } | undefined;
    for (const { piece, rows } of table.parts()) {
      const boots: (BootDays | undefined)[] = [];
      const kinds: (0 | 1 | 2 | undefined)[] = [];
      for (let at = 0; at < rows; at++, row++) {
        const time = piece.times[at] ?? NaN;
        if (!(time >= 0 && time <= Number.MAX_SAFE_INTEGER)) {
          untimed++;
          continue;
        }
        const shape = piece.shapes[at] ?? 0;
        const kind = kinds[shape] ?? kindOf(table, row);
        if (piece.vocabulary.shape(shape).sequenceHigh < 0) kinds[shape] = kind;
        const slot = (piece.reboots[at] ?? 0) * bootKinds.length + kind;
        const boot = (boots[slot] ??= this.boot(nameOf(table, row, bootKinds[kind], otherwise)));
        const day = Math.floor(time / dayUsecs);
        if (last?.boot !== boot || last.day !== day) {
          const chunks = getOrAdd(boot.days, day, () => []);
          const isNumbered = kind === numbered;
          const known = getOrAdd(rowsByDay, chunks, () => ({ rows: [], isNumbered }));
          last = { boot, day, rows: known.rows };
        }
        last.rows.push(row);
      }
    }
    for (const [chunks, { rows, isNumbered }] of rowsByDay)
      chunks.push(buildChunk(table, rows, isNumbered, text));
    return untimed;
  }

  private boot(name: BootName): BootDays {
    return getOrAdd(this.byKey, bootNameKey(name), () => ({
      ...name,
      days: new Map<number, DayChunk[]>(),
    }));
  }
}

function kindOf(table: EventTable, row: number): 0 | 1 | 2 {
  const { isCertificate = false, has = 0 } = table.facts(row) ?? {};
  if (isCertificate) return certificates;
  const isNumbered =
    (has & Has.sequence) !== 0 && Number.isSafeInteger(Number(table.sequence(row)));
  return isNumbered ? numbered : unnumbered;
}

function nameOf(
  table: EventTable,
  row: number,
  kind: BootName['kind'],
  otherwise: string | undefined,
): BootName {
  if (kind === 'certificates') return { kind, hsm: undefined, rebootCounter: undefined };
  const stream = table.stream(row) ?? otherwise;
  // A file that is named after its cluster does not say which HSM wrote it.
  const hsm = stream === '' || findClusterId(stream) === stream ? undefined : stream;
  return { kind, hsm, rebootCounter: formatHex(table.rebootCounter(row)) };
}

function buildChunk(
  table: EventTable,
  rows: readonly number[],
  isNumbered: boolean,
  text: StoredText,
): DayChunk {
  const numbers = new Float64Array(2 * rows.length);
  const offsets = new Uint32Array(2 * rows.length);
  let at = 0;
  for (const row of rows) {
    const time = table.timeUsecs(row);
    numbers[at] = isNumbered ? Number(table.exactSequence(row)) : time;
    offsets[at++] = table.start(row);
    numbers[at] = time;
    offsets[at++] = table.end(row);
  }
  return { text, numbers, offsets };
}
