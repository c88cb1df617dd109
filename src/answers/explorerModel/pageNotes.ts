import * as l10n from '@vscode/l10n';
import type { PageAction, PageNote } from './viewModel';

/** Ids of actions that both the page and commands ask for. */
export const ReadAction = {
  reload: 'reload',
  reloadFiles: 'reloadFiles',
  /** The text of loaded rows can no longer be read, so a deleted file cannot keep them. */
  replaceFiles: 'replaceFiles',
  more: 'more',
  rest: 'rest',
  /** Only the searched times and streams. */
  restOfSearch: 'restOfSearch',
  search: 'searchUnread',
  live: 'live',
} as const;

export function readRestAction(extent: 'rest' | 'restOfSearch'): PageAction {
  return { id: ReadAction[extent], label: l10n.t('Read the rest') };
}

export function warningNote(text: string, action?: PageAction): PageNote {
  return { content: [{ text }], isWarning: true, ...(action && { action }) };
}

export function plainNote(text: string, action?: PageAction): PageNote {
  return { ...warningNote(text, action), isWarning: false };
}
