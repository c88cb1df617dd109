import type { NamedLog } from '../audit/decoded/decodedView';
import type { Search } from '../audit/search/search';
import type { SearchedTime } from '../audit/search/searchTimes';
import type { AuditLog } from '../audit/table/auditLog';
import { beginsClientLog } from '../client/looksLikeClientLog';
import type { ClientInput } from '../explorerModel/client/clientSelection';
import type { Note, Action } from '../explorerModel/shown';

/** A log, and where it was read: a stream's name, or the address of a file or document. */
export interface ReadLog extends NamedLog {
  readonly origin: string;
}

/** Logs as far as they are read. */
export interface ReadLogs extends ClientInput {
  readonly logs: readonly ReadLog[];
  /** While this stays the same, logs keep their places and their rows, and only more are added. */
  readonly edition: number;
  /** How much that is, in words: `1.0 GB`, `Read up to 03:14:20`. */
  readonly readTo: string;
  /** Times that were not read, oldest first. */
  readonly unread?: readonly SearchedTime[];
}

/** Called whenever there is more. */
export type Tell = (read: ReadLogs) => void;

/** Whoever is shown new events. AWS charges for a live tail, so it runs only for someone who wants and sees it. */
export interface Audience {
  readonly isAsked: () => boolean;
  readonly isShown: () => boolean;
}

/** What an explorer shows the events of. */
export interface ReadableLogs {
  /** Whether it fetches what a search needs. Otherwise it is read whole, whatever the search. */
  readonly canFetch: boolean;
  /** Whether `read` has anything to do. */
  needs(search: Search): boolean;
  /** @throws why not everything could be read; what was told stays */
  read(search: Search, tell: Tell, signal: AbortSignal): Promise<void>;
  /** Gives events as they come, until it is aborted; left out where none come. */
  follow?(audience: Audience, tell: Tell, signal: AbortSignal): Promise<void>;
  /** What to know of the events that a search finds: what was not read or not understood, how new ones arrive. */
  notes(search: Search): readonly Note[];
  /** Takes note of an action; `read` then carries it out. */
  want(action: string, search: Search): void;
}

/** Ids of actions that both the page and commands ask for. */
export const Wish = {
  reload: 'reload',
  reloadFiles: 'reloadFiles',
  more: 'more',
  search: 'searchUnread',
  live: 'live',
} as const;

export function warning(text: string, action?: Action): Note {
  return { words: [{ text }], isWarning: true, ...(action && { action }) };
}

export function remark(text: string, action?: Action): Note {
  return { ...warning(text, action), isWarning: false };
}

/** Whether a text that was read for audit events is a client log instead. */
export function isClientText(log: AuditLog): boolean {
  return beginsClientLog(log.content.slice(0, 1 << 20));
}
