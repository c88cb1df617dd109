import * as l10n from '@vscode/l10n';

/**
 * Names the keys that step through failures. Windows has its own, because Ctrl+Alt+W types a
 * character there with some layouts. In a remote window, only WSL reveals the user's own system.
 * @param platform that of the extension host
 */
export function describeFailureKeys(
  platform: NodeJS.Platform,
  remoteName: string | undefined,
): string {
  const describe = (next: string, previous: string): string =>
    l10n.t('Go to the next failure ({0}). {1} goes to the previous one.', next, previous);
  const isLocal = remoteName === undefined;
  if (isLocal ? platform === 'win32' : remoteName === 'wsl')
    return describe('Ctrl+F8', 'Ctrl+Shift+F8');
  const usual = describe('Ctrl+Alt+W', 'Ctrl+Alt+Shift+W');
  return isLocal ? usual : l10n.t('{0} On Windows, use Ctrl+F8 and Ctrl+Shift+F8.', usual);
}
