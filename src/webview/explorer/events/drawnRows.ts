/** A visible line, with all that its row depends on. */
export interface DrawnLine<Content> {
  /** Its index in the table. */
  readonly line: number;
  /** What it shows, regardless of its index. Undefined for a line without an identity. */
  readonly key?: string | undefined;
  /** Undefined while it loads. */
  readonly content: Content | undefined;
  /** From the top of the table, in CSS pixels. */
  readonly y: number;
  readonly isActive: boolean;
  readonly isSelected?: boolean;
  readonly columns?: unknown;
}

interface DrawnRow<ScreenLine> {
  readonly source: ScreenLine;
  readonly row: HTMLElement;
}

/**
 * The visible rows. A row keeps its element for as long as it is shown, so that a click, a tooltip or a screen
 * reader stays with it. Unchanged rows are only moved, which keeps layout cheap while scrolling.
 */
export class DrawnRows<ScreenLine extends DrawnLine<unknown>> {
  private drawn = new Map<string | number, DrawnRow<ScreenLine>>();

  constructor(
    private readonly root: HTMLElement,
    private readonly draw: (line: ScreenLine) => HTMLElement,
  ) {}

  /** The line that a node was drawn for. The table may have changed since. */
  lineAt(node: Node): ScreenLine | undefined {
    return [...this.drawn.values()].find(({ row }) => row.contains(node))?.source;
  }

  show(lines: readonly ScreenLine[]): void {
    const before = this.drawn;
    this.drawn = new Map();
    for (const source of lines) {
      // Two events can have the same id, if their log has neither times nor sequence numbers.
      const key = source.key === undefined || this.drawn.has(source.key) ? source.line : source.key;
      const old = before.get(key);
      if (old !== undefined) this.update(old, source);
      this.drawn.set(key, { source, row: old?.row ?? this.draw(source) });
    }
    for (const [key, { row }] of before) if (!this.drawn.has(key)) row.remove();
    let next = this.root.firstChild;
    for (const { source, row } of this.drawn.values()) {
      row.style.transform = `translateY(${source.y}px)`;
      if (row === next) next = row.nextSibling;
      else this.root.insertBefore(row, next);
    }
  }

  private update({ source: old, row }: DrawnRow<ScreenLine>, now: ScreenLine): void {
    const hasSameCells =
      old.content === now.content ||
      JSON.stringify([old.content, old.columns]) === JSON.stringify([now.content, now.columns]);
    const hasSameState =
      old.line === now.line && old.isActive === now.isActive && old.isSelected === now.isSelected;
    if (hasSameCells && hasSameState) return;
    const fresh = this.draw(now);
    for (const name of row.getAttributeNames())
      if (!fresh.hasAttribute(name)) row.removeAttribute(name);
    for (const { name, value } of fresh.attributes) row.setAttribute(name, value);
    if (!hasSameCells) row.replaceChildren(...fresh.childNodes);
  }
}
