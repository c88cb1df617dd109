import type * as vscode from 'vscode';
import { plainLabel } from '../../editor/plainLabel';
import { pickItem } from '../../prompts';

/** Shows untrusted names as plain text. Returns undefined on Escape. */
export async function pickName(
  names: readonly string[],
  options: vscode.QuickPickOptions,
  description = '',
): Promise<string | undefined> {
  const items = names.map((name) => ({ label: plainLabel(name), description, name }));
  return (await pickItem(items, options))?.name;
}
