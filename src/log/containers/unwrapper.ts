import type * as Yaml from 'js-yaml';
import type { PageClaims } from '../table/logPart';
import type { Damage } from './notes/describeDamage';
import type { RecordRun, EventRecord } from './records/recordRun';
import type { NoteLocation } from './sourceLocation';

/** The type of a skipped record that is from a log group of something other than CloudHSM. */
export const otherGroup = 'another log group';

/** Reports input that is not an event. Nothing is skipped silently. */
export type ContainerNote =
  /**
   * Text outside any event; `text` is its start. If the container escapes it, `place` covers the
   * enclosing string and `bytes` counts the text itself.
   */
  | {
      readonly kind: 'foreign';
      readonly location: NoteLocation | undefined;
      readonly bytes: number;
      readonly text: string;
      /** All of the text, if it may be a script's labels: it is in no record, and the reader has held it. */
      readonly whole?: string | undefined;
      readonly stream?: string;
    }
  /** Total whitespace and brackets between events. */
  | { readonly kind: 'blank'; readonly bytes: number }
  /** A control record, such as CONTROL_MESSAGE. */
  | { readonly kind: 'skipped'; readonly location: NoteLocation | undefined; readonly what: string }
  /**
   * An unreadable part; reading resumes after it if possible. `lost` counts the bytes that yielded
   * neither an event nor foreign text.
   */
  | {
      readonly kind: 'damaged';
      readonly location: NoteLocation | undefined;
      readonly damage: Damage;
      readonly lost?: number;
    };

/** Receives a container's events and notes. */
export interface ContainerSink {
  event(record: EventRecord): void;
  /** A sink without this method receives the events of a run one by one. */
  run?(run: RecordRun): void;
  note(note: ContainerNote): void;
  /** Called at the end of each API response. */
  page?(claims: PageClaims): void;
}

export interface UnwrapOptions {
  /** Default stream and cluster, from the file name. */
  readonly stream?: string | undefined;
  readonly cluster?: string | undefined;
  /** False inside a compressed or re-encoded container, where offsets are meaningless. */
  readonly withLocations?: boolean;
  /** File offset of the first byte, after any byte order mark. */
  readonly offset?: number;
  /** Decompresses gzip inside a record. Throws a RangeError if the output exceeds the limit. */
  readonly gunzip?: (bytes: Uint8Array) => Uint8Array;
  /** See `Container.load`. */
  readonly yaml?: Pick<typeof Yaml, 'EVENT_ID' | 'getScalarValue' | 'parseEvents'>;
}

/** The options of a reader, as completed by `createUnwrapper`. */
export interface ReaderOptions extends UnwrapOptions {
  /** The number of containers around this one. */
  readonly depth: number;
  /** Unwraps nested content of any form. */
  readonly inside: (sink: ContainerSink, options: UnwrapOptions) => Unwrapper;
}

/**
 * A streaming parser for a container. Chunk boundaries do not affect the result, and only one event
 * or record is buffered at a time.
 */
export interface Unwrapper {
  push(bytes: Uint8Array): void;
  end(): void;
}
