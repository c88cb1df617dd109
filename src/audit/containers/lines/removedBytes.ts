import type { NotePlace } from '../container';

/** Older entries can be dropped: an event is emitted long before this many removals follow it. */
const maxKept = 1 << 17;

/** Maps offsets in stripped text back to the original file. */
export class RemovedBytes {
  /** Ascending offsets in the stripped text, and the total bytes removed up to each. */
  private places: number[] = [];
  private counts: number[] = [];
  private before = 0;

  /** @param at offset in the stripped text; must not decrease between calls */
  add(at: number, count: number): void {
    if (this.places.length === maxKept) {
      this.before = this.counts[maxKept / 2 - 1] ?? 0;
      this.places = this.places.slice(maxKept / 2);
      this.counts = this.counts.slice(maxKept / 2);
    }
    this.places.push(at);
    this.counts.push((this.counts.at(-1) ?? this.before) + count);
  }

  /** The file offset for `at`, after any bytes removed there. */
  original(at: number): number {
    let low = 0;
    let high = this.places.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.places[middle] ?? 0) <= at) low = middle + 1;
      else high = middle;
    }
    return at + (this.counts[low - 1] ?? this.before);
  }

  /** Maps a range back to the file. */
  placed<Place extends NotePlace>(place: Place): Place {
    const offset = this.original(place.offset);
    const last = this.original(place.offset + place.length - 1);
    return { ...place, offset, length: place.length === 0 ? 0 : last + 1 - offset };
  }
}
