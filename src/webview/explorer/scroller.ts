/** Browsers limit an element's height to about 16 million pixels. */
const maxTrackLength = 8_000_000;

/** The pixel-exact scroll position of a table of any length, mapped to a scroll bar with a shorter track. */
export class Scroller {
  /** In pixels from the top of the first line. */
  private place = 0;
  private lines = 0;
  private height = 0;

  /** @param lineHeight in pixels */
  constructor(readonly lineHeight: number) {}

  get offset(): number {
    return this.place;
  }

  /** The lines [first, end) that are at least partly visible. */
  get shown(): { readonly first: number; readonly end: number } {
    const { place, height, lineHeight, lines } = this;
    return {
      first: Math.floor(place / lineHeight),
      end: Math.min(lines, Math.ceil((place + height) / lineHeight)),
    };
  }

  /** The number of whole lines that fit. */
  get page(): number {
    return Math.max(1, Math.floor(this.height / this.lineHeight));
  }

  /** The length of the scroll bar's track, in pixels. */
  get track(): number {
    return Math.min(this.lines * this.lineHeight, Math.max(maxTrackLength, this.height));
  }

  /** The scroll bar's offset on its track. */
  get trackPlace(): number {
    return this.end === 0 ? 0 : (this.place / this.end) * (this.track - this.height);
  }

  /** @param height the viewport height in pixels */
  resize(lines: number, height: number): void {
    this.lines = lines;
    this.height = height;
    this.moveTo(this.place);
  }

  moveTo(place: number): void {
    this.place = Math.min(this.end, Math.max(0, place));
  }

  moveBy(pixels: number): void {
    this.moveTo(this.place + pixels);
  }

  /** Follows the scroll bar. */
  moveToTrack(trackPlace: number): void {
    const length = this.track - this.height;
    this.moveTo(length <= 0 ? 0 : (trackPlace / length) * this.end);
  }

  /** Scrolls just enough to show a line. */
  reveal(line: number, above = 0): void {
    const top = line * this.lineHeight;
    if (top - above < this.place) this.moveTo(top - above);
    else if (top + this.lineHeight > this.place + this.height) {
      this.moveTo(top + this.lineHeight - this.height);
    }
  }

  /** The maximum offset. */
  private get end(): number {
    return Math.max(0, this.lines * this.lineHeight - this.height);
  }
}
