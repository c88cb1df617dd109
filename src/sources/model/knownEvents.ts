import type { StoredEvent } from './logGroup';

/** Identifies a stored event within its stream, whose pages have no event ids. */
export function eventKey({ timestamp, message }: StoredEvent): string {
  // A cache stores UTF-8, which has a replacement character for half of a surrogate pair.
  return `${timestamp} ${message.replace(/\p{Surrogate}/gu, '\ufffd')}`;
}

/**
 * Returns a filter for pages that overlap known events. It drops each known event once, so one that
 * CloudWatch stores twice is kept twice.
 */
export function createKnownEventFilter(
  known: readonly StoredEvent[],
): (page: readonly StoredEvent[]) => readonly StoredEvent[] {
  if (known.length === 0) return (page) => page;
  const counts = new Map<string, number>();
  for (const key of known.map(eventKey)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return (page) =>
    page.filter((event) => {
      const key = eventKey(event);
      const count = counts.get(key) ?? 0;
      if (count > 0) counts.set(key, count - 1);
      return count === 0;
    });
}

/** Returns the events of an earlier reading that a later one lacks. Events expire by their timestamp. */
export function findVanishedEvents(
  later: readonly StoredEvent[],
  earlier: readonly StoredEvent[],
): readonly StoredEvent[] {
  const surplus = new Map<number, number>();
  for (const { timestamp } of earlier) surplus.set(timestamp, (surplus.get(timestamp) ?? 0) + 1);
  for (const { timestamp } of later) surplus.set(timestamp, (surplus.get(timestamp) ?? 0) - 1);
  // Texts are compared only in the milliseconds that have lost events.
  const hasLost = ({ timestamp }: StoredEvent): boolean => (surplus.get(timestamp) ?? 0) > 0;
  return createKnownEventFilter(later.filter(hasLost))(earlier.filter(hasLost));
}
