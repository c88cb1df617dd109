import type { ClientFailure } from './clientFailures';
import type { ClientMentions } from './links/clientMentions';
import type { ClientRows } from './clientRows';

/** The rows of mixed kinds that name a key, or an address, and what each names. */
export type MixedValues = Readonly<
  Record<'key' | 'hsm', { readonly rows: number[]; readonly values: string[] }>
>;

/** A whole client log. Failures and mentions count lines from 0. */
export interface ClientLog extends ClientRows {
  /** Unix µs by row; NaN for a line without a time. */
  readonly times: Float64Array;
  /** By row, the distance to the lead line of its error; 0 for a lead line and for lines outside errors. */
  readonly toLead: Int32Array;
  readonly mixedValues: MixedValues;
  readonly failures: readonly ClientFailure[];
  readonly mentions: ClientMentions;
}
