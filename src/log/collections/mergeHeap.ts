/** A position in one of several sorted sequences. */
export interface MergeCursor<Cursor> {
  readonly isDone: boolean;
  isBefore(other: Cursor): boolean;
}

/** Merges sequences as they are read: advance `least`, then call `settle`. */
export class MergeHeap<Cursor extends MergeCursor<Cursor>> {
  private readonly cursors: Cursor[];

  constructor(cursors: readonly Cursor[]) {
    this.cursors = cursors
      .filter(({ isDone }) => !isDone)
      .sort((one, other) => Number(other.isBefore(one)) - Number(one.isBefore(other)));
  }

  /** The cursors that have not reached their ends, in no order. */
  get unfinished(): readonly Cursor[] {
    return this.cursors;
  }

  get least(): Cursor | undefined {
    return this.cursors[0];
  }

  /** The next cursor after `least`. */
  get second(): Cursor | undefined {
    return this.cursors[this.lesserChild(0)];
  }

  settle(): void {
    const { cursors, least } = this;
    const moved = least?.isDone === true ? cursors.pop() : least;
    if (moved === undefined || cursors.length === 0) return;
    let at = 0;
    for (;;) {
      const index = this.lesserChild(at);
      const child = cursors[index];
      if (child?.isBefore(moved) !== true) break;
      cursors[at] = child;
      at = index;
    }
    cursors[at] = moved;
  }

  private lesserChild(parent: number): number {
    const at = 2 * parent + 1;
    const left = this.cursors[at];
    return left !== undefined && this.cursors[at + 1]?.isBefore(left) === true ? at + 1 : at;
  }
}
