import type { Line } from '../../../answers/explorerModel/shown';
import { lineView, type LineState } from './lineView';
import type { LinkHost } from '../wording';

/** A visible line; `content` is undefined while it loads. */
export interface ScreenLine extends LineState {
  readonly content: Line | undefined;
  /** From the top of the table, in CSS pixels. */
  readonly y: number;
}

/** The visible rows. Unchanged rows are only moved, which keeps layout cheap while scrolling. */
export class DrawnRows {
  private drawn = new Map<number, { readonly of: ScreenLine; readonly row: HTMLElement }>();

  constructor(
    private readonly root: HTMLElement,
    private readonly host: LinkHost,
  ) {}

  show(lines: readonly ScreenLine[]): void {
    const before = this.drawn;
    this.drawn = new Map(
      lines.map((of) => {
        const old = before.get(of.line);
        const row =
          old !== undefined && isSame(old.of, of) ? old.row : lineView(of.content, of, this.host);
        return [of.line, { of, row }];
      }),
    );
    for (const [line, { row }] of before) if (this.drawn.get(line)?.row !== row) row.remove();
    let next = this.root.firstChild;
    for (const { of, row } of this.drawn.values()) {
      row.style.transform = `translateY(${of.y}px)`;
      if (row === next) next = row.nextSibling;
      else this.root.insertBefore(row, next);
    }
  }
}

function isSame(one: ScreenLine, other: ScreenLine): boolean {
  return (
    (one.content === other.content ||
      JSON.stringify([one.content, one.columns]) ===
        JSON.stringify([other.content, other.columns])) &&
    one.isActive === other.isActive &&
    one.isSelected === other.isSelected
  );
}
