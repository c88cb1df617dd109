import type { TimeRange } from '../timeRange';

/** Metadata encoded in a segment's file name. Segments are immutable. */
export interface SegmentName extends TimeRange {
  /** When the first request was sent, in Unix ms. Events ingested later may be missing. */
  readonly readAt: number;
  readonly events: number;
  /** Size of the text file. */
  readonly bytes: number;
  /** Unique across windows. */
  readonly id: string;
}

const pattern = /^(\d+)_(\d+)_(\d+)_(\d+)_(\d+)_([\w-]+)\.index$/;

/** `1513717276962_1513717299999_1750000000000_3012_991004_k3f9.index`; the texts are in `<id>.text`. */
export function indexFileName({ from, to, readAt, events, bytes, id }: SegmentName): string {
  return `${from}_${to}_${readAt}_${events}_${bytes}_${id}.index`;
}

export function textFileName({ id }: Pick<SegmentName, 'id'>): string {
  return `${id}.text`;
}

/** Returns undefined if the file is not an index. */
export function parseIndexFileName(name: string): SegmentName | undefined {
  const parts = pattern.exec(name);
  if (parts === null) return undefined;
  const [from = 0, to = 0, readAt = 0, events = 0, bytes = 0] = parts.slice(1, 6).map(Number);
  return { from, to, readAt, events, bytes, id: parts[6] ?? '' };
}
