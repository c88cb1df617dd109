import * as l10n from '@vscode/l10n';
import type { AuditLog } from '../../log/table/auditLog';
import type { Phrase, PhrasePart } from '../../log/text/phrase';
import type { ClusterNames } from '../record/names/clusterNames';
import type { CommandSender } from '../record/senders';
import { logOf, toEventRef, rowOf, type EventRef } from '../record/recordLog';
import type { ReplayedLogs, ViewedEvent } from '../subjects/handleLifetimes';
import { getSingleLogRecord } from '../subjects/singleLogRecord';
import type { UnreadTimes } from '../unreadTimes';

/** What a view knows around an event, and how it links to other events. */
export interface HoverContext extends ViewedEvent {
  /** Undefined until the logs are replayed. */
  readonly record:
    | {
        senderAt(log: number, row: number): CommandSender;
        originalOf(log: number, row: number): EventRef | undefined;
      }
    | undefined;
  /** For the history of keys. Undefined until the logs are replayed, and if they are of several clusters. */
  readonly cluster: ReplayedLogs | undefined;
  /** For a view that has read only a part of its cluster. */
  readonly unread?: UnreadTimes;
  /** Whether the event's unknown sender may have logged in during those times. */
  readonly mayHaveUnreadLogin?: boolean;
  /** Formats Unix µs in the view's time zone. The default is UTC, as in the log. */
  readonly formatTime?: (usecs: number) => string;
  readonly names: ClusterNames | undefined;
  /** A link whose text says where an event is: `on line 12`. Undefined if the view lacks the event. */
  readonly locate: (log: number, row: number) => PhrasePart | undefined;
}

export function createRawLogContext(
  log: AuditLog,
  row: number,
  names?: ClusterNames,
): HoverContext {
  const locate = (_log: number, other: number): PhrasePart => lineLink(log.table.line(other));
  const record = getSingleLogRecord(log);
  return { log, row, logNumber: 0, record, cluster: { record, logs: [{ log }] }, names, locate };
}

/** @param line zero-based */
export function lineLink(line: number): PhrasePart {
  return { text: l10n.t('on line {0}', line + 1), line };
}

/** Links text to an event, and adds where it is: `the login on line 12`. */
export function linkEvent({ locate }: HoverContext, text: string, event: EventRef): Phrase {
  const link = locate(logOf(event), rowOf(event));
  return [{ ...link, text: `${text} ${link?.text ?? l10n.t('outside this view')}` }];
}

/** Like `linkEvent`, for a row of the event's own log. */
export function linkRow(context: HoverContext, text: string, row: number): Phrase {
  return linkEvent(context, text, toEventRef(context.logNumber, row));
}
