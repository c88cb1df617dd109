import * as l10n from '@vscode/l10n';
import { HumanError } from '../humanError';

export function diskFull(cause: unknown): HumanError {
  return new HumanError(
    l10n.t(
      'The disk is full. Events fetched so far are kept. Free up space, then fetch again to get the rest.',
    ),
    'retry',
    { cause },
  );
}

export function diskFailed(cause: unknown): HumanError {
  const { code } = Object(cause) as { readonly code?: unknown };
  return new HumanError(
    l10n.t(
      'Fetched events could not be written to disk ({0}). Check the disk, then fetch again.',
      typeof code === 'string' ? code : l10n.t('no reason given'),
    ),
    'retry',
    { cause },
  );
}

/** Part of the range was evicted from the spool. */
export function givenUp(): HumanError {
  return new HumanError(
    l10n.t(
      'Another window removed part of this log from the cache to make room. Reload it, or raise cloudhsm.storage.limit.',
    ),
    'retry',
  );
}
