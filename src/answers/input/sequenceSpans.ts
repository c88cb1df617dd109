import { tallyOf } from '../../log/table/pieceTally';
import { dayUsecs, type InclusiveUsecsRange } from '../../log/time/units';
import type { EventBatch } from './eventBatch';

/** Events of one boot of an HSM, from the sequence number `first` to `last`. */
export interface SequenceSpan extends InclusiveUsecsRange {
  readonly hsm: string | undefined;
  readonly boot: string;
  readonly first: number;
  readonly last: number;
  readonly hasGap: boolean;
}

/** The sequence ranges of a batch. Looks only at the ends of each piece, whose events may be in either order. */
export function* findSequenceSpans({ table, context }: EventBatch): Iterable<SequenceSpan> {
  for (const { piece, rows } of table.parts()) {
    for (const { number, at, events } of tallyOf(piece, rows).boots) {
      const ends = [at, piece.reboots.lastIndexOf(number, rows - 1)];
      const sorted = (column: ArrayLike<number>) =>
        Float64Array.from(ends, (row) => column[row] ?? NaN).sort();
      const [first = NaN, last = NaN] = sorted(piece.sequences);
      const [from = NaN, to = NaN] = sorted(piece.times);
      const { stream: hsm = context.stream, counter } = piece.vocabulary.boot(number) ?? {};
      if (counter === undefined) continue;
      yield {
        hsm,
        boot: `${hsm} ${counter}`,
        first,
        last,
        from,
        to,
        hasGap: events <= last - first,
      };
    }
  }
}

/** Joins the spans whose sequence numbers follow each other. */
export function joinSequenceSpans(spans: readonly SequenceSpan[]): readonly SequenceSpan[] {
  const runs: SequenceSpan[] = [];
  for (const span of spans.toSorted((a, b) => a.boot.localeCompare(b.boot) || a.first - b.first)) {
    const run = runs.at(-1);
    const goesOn = run?.boot === span.boot && span.first <= run.last + 1;
    if (!goesOn || run.hasGap || span.hasGap) runs.push(span);
    else if (span.last > run.last) runs[runs.length - 1] = { ...run, last: span.last, to: span.to };
  }
  return runs;
}

/**
 * Whether the sequence numbers of every HSM run from before some time until after it. An HSM that
 * logged within a day of it counts, because its log may break off there.
 */
export function runsThrough(
  runs: readonly SequenceSpan[],
  { from, to }: InclusiveUsecsRange,
): boolean {
  const near = runs.filter((run) => run.to > from - dayUsecs && run.from < to + dayUsecs);
  const through = near.filter((run) => !run.hasGap && run.from <= from && run.to >= to);
  const hsms = new Set(through.map(({ hsm, boot }) => hsm ?? boot));
  return near.length > 0 && near.every(({ hsm, boot }) => hsms.has(hsm ?? boot));
}
