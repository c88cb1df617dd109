/** A visible line, with all that its row depends on. */
export interface DrawnLine<Content> {
  /** Its index in the table. */
  readonly line: number;
  /** Undefined while it loads. */
  readonly content: Content | undefined;
  /** From the top of the table, in CSS pixels. */
  readonly y: number;
  readonly isActive: boolean;
  readonly isSelected?: boolean;
  readonly columns?: unknown;
}

/** The visible rows. Unchanged rows are only moved, which keeps layout cheap while scrolling. */
export class DrawnRows<ScreenLine extends DrawnLine<unknown>> {
  private drawn = new Map<number, { readonly source: ScreenLine; readonly row: HTMLElement }>();

  constructor(
    private readonly root: HTMLElement,
    private readonly draw: (line: ScreenLine) => HTMLElement,
  ) {}

  show(lines: readonly ScreenLine[]): void {
    const before = this.drawn;
    this.drawn = new Map(
      lines.map((source) => {
        const old = before.get(source.line);
        const row = old !== undefined && isSame(old.source, source) ? old.row : this.draw(source);
        return [source.line, { source, row }];
      }),
    );
    for (const [line, { row }] of before) if (this.drawn.get(line)?.row !== row) row.remove();
    let next = this.root.firstChild;
    for (const { source, row } of this.drawn.values()) {
      row.style.transform = `translateY(${source.y}px)`;
      if (row === next) next = row.nextSibling;
      else this.root.insertBefore(row, next);
    }
  }
}

function isSame(one: DrawnLine<unknown>, other: DrawnLine<unknown>): boolean {
  return (
    (one.content === other.content ||
      JSON.stringify([one.content, one.columns]) ===
        JSON.stringify([other.content, other.columns])) &&
    one.isActive === other.isActive &&
    one.isSelected === other.isSelected
  );
}
