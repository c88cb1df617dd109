import * as l10n from '@vscode/l10n';
import { describeField } from '../../../cluster/describe/describeField';
import { toEventRef } from '../../../cluster/record/recordLog';
import { UnreadTimes } from '../../../cluster/unreadTimes';
import { findFieldAt } from '../../../log/embedded/embeddedFields';
import { trimRawEvent } from '../../../log/embedded/eventEnd';
import { decodeEvent, maskEventSecrets } from '../../../log/event/decodeEvent';
import type { HoverDescription } from '../../../log/reference/hoverDescription';
import type { PhrasePart } from '../../../log/text/phrase';
import { Locale } from '../../../log/time/moments';
import { eventIdOfRow, findEventById } from '../columns/eventIds';
import { spanSeveralClusters } from '../exploredLog';
import type { ExplorerFacts } from '../explorerFacts';
import { searchAround } from '../surroundings';
import { mayHaveUnreadLogin } from '../unreadLogins';

/**
 * The hover of a field in an event's raw text. It is made on demand, as it may index all the logs.
 * @param language a BCP 47 tag
 */
export function describeRawField(
  { logs, events, record: replayed, names, format, state }: ExplorerFacts,
  eventId: string,
  fieldNumber: number,
  language: string,
): HoverDescription | undefined {
  const position = findEventById(eventId, logs, events);
  if (position === undefined) return undefined;
  const { log: logNumber, row } = events.eventAt(position);
  const log = logs[logNumber]?.log;
  if (log === undefined) return undefined;
  const text = maskEventSecrets(log.eventText(row));
  const indexed = decodeEvent(text, { kind: log.event(row).kind, start: 0, end: text.length });
  const locate = (number: number, other: number): PhrasePart => {
    const { table } = logs[number] ?? log;
    const time = table.timeUsecs(other);
    const when = format.seenFrom(time, log.table.timeUsecs(row));
    return {
      text: Number.isNaN(time) ? l10n.t('without a time') : when,
      search: searchAround(time),
      event: eventIdOfRow(table, other),
    };
  };
  // A key's history reaches into the other logs too.
  const isReplayed = replayed?.logs.length === logs.length && replayed.hasEvent(logNumber, row);
  const record = isReplayed ? replayed : undefined;
  const cluster = record && !spanSeveralClusters(logs) ? { record, logs } : undefined;
  const formatTime = (usecs: number): string => format.full(usecs, 'minutes');
  const context = {
    log,
    row,
    logNumber,
    record,
    cluster,
    names,
    locate,
    formatTime,
    // A hover does not wait for the replay, and so for the record's list.
    unread: new UnreadTimes(state.unread),
    mayHaveUnreadLogin:
      record !== undefined && mayHaveUnreadLogin(record, toEventRef(logNumber, row)),
  };
  const locale = new Locale(format.nowMs, language, format.zone);
  const event = trimRawEvent(indexed, text);
  const field = event?.fields[fieldNumber];
  if (event !== undefined && field !== undefined)
    return describeField(field, event, locale, context);
  // The index may have joined pieces of several events, so only the field's own piece is read.
  const offset = indexed.fields[fieldNumber]?.valueSpan.offset;
  const found = offset === undefined ? undefined : findFieldAt(text, offset);
  return found && describeField(found.field, found.event, locale);
}
