import type { SenderView } from '../table/sender';

/** An event's position in the input. */
export interface EventSource {
  /** The path as given, or `-` for standard input. */
  readonly file: string;
  /** One-based. Undefined if the input has no lines. */
  readonly line?: number;
  /** In bytes. Undefined for compressed and re-encoded containers. */
  readonly offset?: number;
  readonly length?: number;
  /** Zero-based record index, used if offset and length do not apply. */
  readonly record?: number;
}

/** Facts about an event that are not in its text. */
export interface EventOrigin {
  readonly cluster?: string | undefined;
  readonly stream?: string | undefined;
  readonly source?: EventSource | undefined;
  /** Present only if requested. */
  readonly who?: SenderView | undefined;
}

/** A source with its members in the order of the public JSON formats. */
export function sourceObject(source: EventSource | undefined): object | undefined {
  if (source === undefined) return undefined;
  const { file, line, offset, length, record } = source;
  return { file, line, offset, length, record };
}
