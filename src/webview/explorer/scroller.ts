/** Browsers limit an element's height to about 16 million pixels. */
const maxTrackLength = 8_000_000;

/** The pixel-exact scroll position of a table of any length, mapped to a scroll bar with a shorter track. */
export class Scroller {
  /** In pixels from the top of the first line. */
  private position = 0;
  private lines = 0;
  private height = 0;

  /** @param lineHeight in pixels */
  constructor(readonly lineHeight: number) {}

  get offset(): number {
    return this.position;
  }

  /** The lines [first, end) that are at least partly visible. */
  get visible(): { readonly first: number; readonly end: number } {
    const { position, height, lineHeight, lines } = this;
    return {
      first: Math.floor(position / lineHeight),
      end: Math.min(lines, Math.ceil((position + height) / lineHeight)),
    };
  }

  /** The number of whole lines that fit. */
  get pageLines(): number {
    return Math.max(1, Math.floor(this.height / this.lineHeight));
  }

  /** The length of the scroll bar's track, in pixels. */
  get track(): number {
    return Math.min(this.lines * this.lineHeight, Math.max(maxTrackLength, this.height));
  }

  /** The scroll bar's offset on its track. */
  get trackOffset(): number {
    return this.end === 0 ? 0 : (this.position / this.end) * (this.track - this.height);
  }

  /** @param height the viewport height in pixels */
  resize(lines: number, height: number): void {
    this.lines = lines;
    this.height = height;
    this.moveTo(this.position);
  }

  moveTo(position: number): void {
    this.position = Math.min(this.end, Math.max(0, position));
  }

  moveBy(pixels: number): void {
    this.moveTo(this.position + pixels);
  }

  /** Follows the scroll bar. */
  moveToTrack(trackOffset: number): void {
    const length = this.track - this.height;
    this.moveTo(length <= 0 ? 0 : (trackOffset / length) * this.end);
  }

  /** Scrolls just enough to show a line. */
  reveal(line: number, above = 0): void {
    const top = line * this.lineHeight;
    if (top - above < this.position) this.moveTo(top - above);
    else if (top + this.lineHeight > this.position + this.height) {
      this.moveTo(top + this.lineHeight - this.height);
    }
  }

  /** The maximum offset. */
  private get end(): number {
    return Math.max(0, this.lines * this.lineHeight - this.height);
  }
}
