import * as l10n from '@vscode/l10n';
import type { PageAction, PageNote } from './viewModel';

export function readRestAction(kind: 'readRest' | 'readRestOfSearch'): PageAction {
  return { kind, label: l10n.t('Read the rest') };
}

export function warningNote(text: string, action?: PageAction): PageNote {
  return { content: [{ text }], isWarning: true, ...(action && { action }) };
}

export function plainNote(text: string, action?: PageAction): PageNote {
  return { ...warningNote(text, action), isWarning: false };
}
