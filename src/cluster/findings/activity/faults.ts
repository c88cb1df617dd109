/** The one list of what could hide a command from the rules. Readers, the cache and the replay add to it. */
import type { EventRef } from '../../record/recordLog';
import type { HsmGap } from '../../record/tables/hsms';

/** The names are public: an exception gives one as `kind`. */
export type FaultKind =
  | 'no-command'
  | 'no-time'
  | 'no-result'
  | 'no-name'
  | 'no-sequence'
  | 'contradiction'
  | 'differing-copies'
  | 'same-log'
  | 'unknown-opcodes'
  | 'masked'
  | 'renumbered'
  | 'mixed-hsms'
  | 'stray-text'
  | 'deleted-stream'
  | 'unended-stream'
  | 'damaged-cache'
  | 'expired-unseen'
  | 'copied-group'
  | 'damaged-file'
  | 'unknown-file'
  | 'next-page'
  | 'cut-list';

/** A fault in the data. Unlike a failure to read, it is still there the next time. */
export interface Fault {
  readonly kind: FaultKind;
  /** Where it is: the name of an HSM or its log, or else a file as it was given. */
  readonly hsm?: string | undefined;
  readonly file?: string | undefined;
  /** The checksum of a file that was not read in full. A review covers only that content. */
  readonly sha256?: string | undefined;
  /** How many events or locations are affected; 1 by default. */
  readonly count?: number | undefined;
  /** When the first of them was, Unix µs. All are on that day. Without a time, it is in every period. */
  readonly timeUsecs?: number | undefined;
  /** The end of a fault that is a stretch of time. Only such a fault can span days. */
  readonly lastUsecs?: number | undefined;
  /** The gap that has its events, and no others. It can begin before that stretch, and end after it. */
  readonly gap?: HsmGap | undefined;
  readonly event?: EventRef | undefined;
  readonly opcode?: string | undefined;
  /** The line that the events lack, or that cannot be read. */
  readonly label?: string | undefined;
  /** The message of the reader that found it. It may quote the log. */
  readonly sentence?: string | undefined;
}
