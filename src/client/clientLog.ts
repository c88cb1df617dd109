import type { ClientFailure } from './clientFailures';
import type { ClientLine } from './clientLine';
import type { ClientMentions } from './clientMentions';

/** An indexed client log: one row for each record or application line, in file order. Text is read on demand. */
export interface ClientLog {
  readonly length: number;
  /** Unix µs by row; NaN for a line without a time. */
  readonly times: Float64Array;
  /**
   * By row, an index into `samples`. Rows of one kind have the same level, HSM address, key, codes and explanation.
   * Their messages may differ only if nothing explains them.
   */
  readonly kinds: Uint32Array;
  /** The first line of each kind. */
  readonly samples: readonly ClientLine[];
  readonly failures: readonly ClientFailure[];
  readonly mentions: ClientMentions;
  line(row: number): ClientLine;
  /** As printed, but without colours and passwords. */
  text(row: number): string;
  /** In the file, from 1. */
  lineNumber(row: number): number;
}
