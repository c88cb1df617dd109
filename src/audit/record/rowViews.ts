/** An array-like view of a columnar table. Row objects are created on access and not cached. */
export class RowViews<Row> implements Iterable<Row> {
  constructor(
    readonly length: number,
    readonly at: (index: number) => Row,
  ) {}

  // Several times faster than a generator.
  [Symbol.iterator](): Iterator<Row, undefined> {
    let index = 0;
    return {
      next: () =>
        index < this.length
          ? { done: false, value: this.at(index++) }
          : { done: true, value: undefined },
    };
  }

  filter(test: (row: Row) => boolean): Row[] {
    return this.flatMap((row) => (test(row) ? [row] : []));
  }

  flatMap<Result>(resultsOf: (row: Row) => readonly Result[]): Result[] {
    const all: Result[] = [];
    for (let index = 0; index < this.length; index++) {
      for (const result of resultsOf(this.at(index))) all.push(result);
    }
    return all;
  }
}
