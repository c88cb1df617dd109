import { countCharacters } from '../model/storedEvents';
import type { StoredEvent } from '../model/logGroup';

/**
 * A page this large may be truncated: GetLogEvents returns at most 10,000 events or 1 MB (API
 * Reference).
 */
const fullEvents = 9000;
const fullBytes = 900_000;
/** Overhead that the service counts per event. */
const eventOverheadBytes = 26;

/**
 * Detects when a forward read has caught up with a growing log. A busy stream never ends, as each
 * request finds new events. The read is done when it reaches events newer than its own start, or
 * when it stops gaining on the clock. Full pages are an exception to the latter: they are backlog.
 */
export class CatchUpDetector {
  private readonly startedAtMs: number;
  private before: { readonly newest: number; readonly at: number } | undefined;

  constructor(private readonly nowMs: () => number) {
    this.startedAtMs = nowMs();
  }

  /**
   * Whether this page (oldest event first) is the last one needed.
   * @param fresh the number of new events; a page without any never ends the read
   * @param clockAhead service clock minus local clock, in ms
   */
  isDone(page: readonly StoredEvent[], fresh: number, clockAhead = 0): boolean {
    const { before } = this;
    const newest = page.at(-1)?.timestamp;
    if (newest === undefined) return false;
    const at = this.nowMs();
    this.before = { newest, at };
    if (before === undefined || fresh === 0) return false;
    // Strictly newer: more events may share the millisecond.
    if (newest > this.startedAtMs + clockAhead) return true;
    const passed = at - before.at;
    return passed > 0 && newest - before.newest <= passed && !isFull(page);
  }
}

function isFull(page: readonly StoredEvent[]): boolean {
  if (page.length >= fullEvents) return true;
  const overheadBytes = eventOverheadBytes * page.length;
  // Characters approximate bytes: they are cheaper to count, and HSM logs are almost all ASCII.
  return countCharacters(page) + overheadBytes >= fullBytes;
}
