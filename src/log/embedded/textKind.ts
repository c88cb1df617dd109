import { wrappingContainer } from '../containers/containers';
import { looksLikeAuditLog } from '../text/looksLikeAuditLog';
import { embeddedEventAt } from './embeddedEvent';
import { eventClue, eventReach } from './eventClue';

/** A raw log has an event within so many characters. */
const rawHeadLength = 4096;

/** The containers that are documents of another kind, rather than a log with changed lines. */
const documents: readonly (string | undefined)[] = ['json', 'csv', 'copied-table', 'escaped-lines'];

/** Whether a text starts as a log that the audit language suits. */
export function isRawLog(text: string): boolean {
  return (
    looksLikeAuditLog(text.slice(0, rawHeadLength)) &&
    !documents.includes(wrappingContainer(text)?.name)
  );
}

/** A text that mentions events this often without showing one is about them. */
const maxClues = 20;

/** Whether a text has an event in any form. */
export function holdsEvents(text: string): boolean {
  let tried = 0;
  for (const { index } of text.matchAll(new RegExp(eventClue, 'g'))) {
    const from = Math.max(0, index - eventReach);
    if (embeddedEventAt(text.slice(from, index + eventReach), index - from)) return true;
    if (++tried === maxClues) break;
  }
  return false;
}
