import type * as vscode from 'vscode';
import { plainLabel } from '../../ui/plainLabel';
import { pickItem } from '../../ui/prompts';

/** Shows untrusted names as plain text. Returns undefined on Escape. */
export async function pickName(
  names: readonly string[],
  options: vscode.QuickPickOptions,
  description = '',
): Promise<string | undefined> {
  const items = names.map((name) => ({ label: plainLabel(name), description, name }));
  return (await pickItem(items, options))?.name;
}
