import type { TablePiece } from '../../log/scan/tablePiece';
import type { EventTable } from '../../log/table/eventTable';
import type { CheckedKinds } from './eventKinds';

/** Events with the same boot, kind and line count, which therefore have the same labels. */
export interface LineGroup {
  readonly boot: string;
  readonly kind: number;
  /** Lines up to the next event; -1 for the log's last event. */
  readonly lines: number;
  readonly firstRow: number;
  count: number;
}

/** Groups events by line count, which reveals lines that the index does not store. */
export class LineGroups {
  /** In order of first occurrence. */
  readonly all: LineGroup[] = [];
  /** Indexed by boot, kind and `lines + 1`. */
  private readonly known = new Map<string, LineGroup[][]>();

  private constructor(
    private readonly table: EventTable,
    private readonly kinds: CheckedKinds,
  ) {}

  static *build(
    table: EventTable,
    kinds: CheckedKinds,
  ): Generator<undefined, LineGroups, undefined> {
    const groups = new LineGroups(table, kinds);
    yield* groups.visit((group) => group.count++);
    return groups;
  }

  /** Calls `visit` for each event, step by step. */
  *visit(visit: (group: LineGroup, row: number) => void): Generator<undefined, void, undefined> {
    for (const { piece, rows, first: row } of this.table.parts()) {
      yield;
      this.visitPiece(piece, rows, row, visit);
    }
  }

  private visitPiece(
    piece: TablePiece,
    rows: number,
    first: number,
    visit: (group: LineGroup, row: number) => void,
  ): void {
    const { table, kinds, known } = this;
    const end = first + rows;
    const ofLast = end < table.length ? table.line(end) - table.line(end - 1) : -1;
    let number = -1;
    let boot = '';
    let ofBoot: LineGroup[][] = [];
    for (let at = 0; at < rows; at++) {
      if (piece.reboots[at] !== number) {
        number = piece.reboots[at] ?? 0;
        boot = piece.vocabulary.bootKey(number);
        ofBoot = known.get(boot) ?? [];
        known.set(boot, ofBoot);
      }
      const kind = kinds.number(first + at);
      const lines = at + 1 < rows ? (piece.lines[at + 1] ?? 0) - (piece.lines[at] ?? 0) : ofLast;
      const ofKind = (ofBoot[kind] ??= []);
      let group = ofKind[lines + 1];
      if (group === undefined) {
        group = ofKind[lines + 1] = { boot, kind, lines, firstRow: first + at, count: 0 };
        this.all.push(group);
      }
      visit(group, first + at);
    }
  }
}
