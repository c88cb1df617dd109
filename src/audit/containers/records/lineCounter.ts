/** Maps offsets to line numbers, scanning only the text between successive calls. */
export class LineCounter {
  private counted = 0;
  private lines = 0;
  /** The first newline at or after `counted`, or Infinity. */
  private nextEnd: number;

  /** @param first the number of the text's first line */
  constructor(
    private readonly text: string,
    private readonly first: number,
  ) {
    this.nextEnd = this.lineEnd(0);
  }

  at(offset: number): number {
    while (this.nextEnd < offset) {
      this.lines++;
      this.nextEnd = this.lineEnd(this.nextEnd + 1);
    }
    for (let at = this.counted - 1; at >= offset; at--) {
      if (this.text.charCodeAt(at) !== 0x0a) continue;
      this.lines--;
      this.nextEnd = at;
    }
    this.counted = offset;
    return this.first + this.lines;
  }

  /** Skips [from, to), whose number of newlines is already known. */
  skip(from: number, to: number, lineEnds: number): void {
    this.at(from);
    this.lines += lineEnds;
    this.counted = to;
    if (lineEnds > 0) this.nextEnd = this.lineEnd(to);
  }

  private lineEnd(from: number): number {
    const end = this.text.indexOf('\n', from);
    return end < 0 ? Infinity : end;
  }
}
