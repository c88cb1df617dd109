export interface PageLimits {
  readonly events: number;
  /** The messages' UTF-8 length plus 26 bytes per event. */
  readonly bytes: number;
  /** A page of GetLogEvents covers at most this much time, and so may be empty (boto/boto3#3718). */
  readonly spanMs?: number | undefined;
  /**
   * The directions in which GetLogEvents gives new tokens for ever, if a range has only expired events.
   * boto/boto3#4591 reports `forward`.
   */
  readonly endless?: readonly ('forward' | 'backward')[];
}

/** The service's own limits: 10,000 events or 1 MB. */
export const SERVICE_PAGE: PageLimits = { events: 10_000, bytes: 1_048_576 };

/** An event's size in a batch or page: its UTF-8 length plus 26. */
export function eventBytes(event: { readonly message: string }): number {
  return Buffer.byteLength(event.message) + 26;
}

/** The room left in a page. A page takes at least one event, however long. */
export class PageRoom {
  private events = 0;
  private bytes = 0;

  constructor(private readonly limits: PageLimits) {}

  get full(): boolean {
    return this.events >= this.limits.events;
  }

  /** Returns false and changes nothing if the event does not fit. */
  take(event: { readonly message: string }): boolean {
    const bytes = this.bytes + eventBytes(event);
    if (this.full || (this.events > 0 && bytes > this.limits.bytes)) return false;
    this.events += 1;
    this.bytes = bytes;
    return true;
  }
}
