/** Keeps as many of the latest chunks of a sequence as hold its last `count` items. */
export class LastChunks<Chunk> {
  private readonly kept: { readonly chunk: Chunk; readonly items: number }[] = [];
  /** The items in the chunks that are kept. It exceeds `count` by less than the first chunk has. */
  items = 0;

  constructor(private readonly count: number) {}

  add(chunk: Chunk, items: number): void {
    const { kept } = this;
    kept.push({ chunk, items });
    this.items += items;
    while (kept[0] !== undefined && this.items - kept[0].items >= this.count) {
      this.items -= kept[0].items;
      kept.shift();
    }
  }

  /** Oldest first. */
  get chunks(): readonly Chunk[] {
    return this.kept.map(({ chunk }) => chunk);
  }
}
