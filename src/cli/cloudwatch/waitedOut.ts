import * as l10n from '@vscode/l10n';
import { printable } from '../../audit/text/printable';
import type { HumanError } from '../../sources/humanError';
import type { Io } from '../io';

/** Prints each distinct error that is being retried, since an outage can last a minute or more. */
export function waitedOut({ complain }: Pick<Io, 'complain'>): (trouble: HumanError) => void {
  const told = new Set<string>();
  return ({ message }) => {
    if (told.has(message)) return;
    told.add(message);
    complain(`cloudhsm-logs: ${printable(l10n.t('Still trying: {0}', message), 2048)}\n`);
  };
}
