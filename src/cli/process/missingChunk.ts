import * as l10n from '@vscode/l10n';
import { HumanError } from '../../sources/humanError';

/** The SDKs for AWS and for assistants are loaded on first use, from files beside cli.js. */
export function explainMissingChunk(cause: unknown): never {
  const { code } = Object(cause) as { readonly code?: unknown };
  if (code !== 'MODULE_NOT_FOUND' && code !== 'ERR_MODULE_NOT_FOUND') throw cause;
  throw new HumanError(
    l10n.t('For this command, cli.js needs the rest of dist/. Copy the whole folder.'),
    undefined,
    { cause },
  );
}
