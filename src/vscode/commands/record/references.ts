/** Asks what to verify logs against, and remembers the answers. */
import * as vscode from 'vscode';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { exists } from '../../documents/files/atomicFiles';
import { baseName } from '../../documents/files/tabName';
import { plainLabel } from '../../editor/plainLabel';
import type { Context } from '../context';
import { folderOf } from '../export/exportTarget';
import type { VerifiedLogs } from './verifiedLogs';
import { pickItem } from '../../prompts';

/** The last one that was `used`, and the checkpoint that was `written` with the last report. */
type Role = 'used' | 'written';
type Memory = Pick<Context, 'memory'>;

interface Choice extends vscode.QuickPickItem {
  readonly reference?: vscode.Uri | 'none';
  readonly isFolder?: boolean;
}

function keyOf({ clusters, files }: VerifiedLogs, role: Role): string {
  const origins = [...clusters.map(({ logGroup }) => logGroup), ...files.map(String)];
  return `reference.${role}.${origins.sort()[0]}`;
}

export async function rememberReference(
  { memory }: Memory,
  logs: VerifiedLogs,
  role: Role,
  reference: vscode.Uri,
): Promise<void> {
  await memory.update(keyOf(logs, role), reference.toString());
}

async function remembered({ memory }: Memory, logs: VerifiedLogs): Promise<readonly Choice[]> {
  const choices = new Map<string, Choice>();
  for (const [role, description] of [
    ['used', vscode.l10n.t('used last time')],
    ['written', vscode.l10n.t('written with the last report')],
  ] as const) {
    const stored = memory.get(keyOf(logs, role));
    if (typeof stored !== 'string' || choices.has(stored)) continue;
    const reference = vscode.Uri.parse(stored);
    const label = plainLabel(baseName(reference), 200);
    if (await exists(reference)) choices.set(stored, { label, description, reference });
  }
  return [...choices.values()];
}

/**
 * One dialog cannot offer both files and folders on Windows and Linux, so a list comes first.
 * @param isForReport a report needs a checkpoint, or can do without verification
 * @returns undefined on Escape
 */
export async function askForReference(
  context: Memory,
  logs: VerifiedLogs,
  isForReport = false,
): Promise<vscode.Uri | 'none' | undefined> {
  const none: Choice = {
    label: vscode.l10n.t('Do not verify'),
    detail: vscode.l10n.t('For the first report. It will say that the log was not verified.'),
    reference: 'none',
  };
  const items: readonly Choice[] = [
    ...(await remembered(context, logs)),
    {
      label: vscode.l10n.t('An evidence folder…'),
      detail: isForReport
        ? vscode.l10n.t('Uses the checkpoint in it.')
        : vscode.l10n.t('Or any folder with a copy of the logs. Shows which events differ.'),
      isFolder: true,
    },
    {
      label: vscode.l10n.t('A checkpoint…'),
      detail: vscode.l10n.t('Shows on which HSM and day the log differs.'),
    },
    ...(isForReport ? [none] : []),
  ];
  const title = vscode.l10n.t('Verify {0} against', withoutLinks(logs.name));
  const choice = await pickItem(items, { title });
  if (choice === undefined || choice.reference !== undefined) return choice?.reference;
  const { isFolder = false } = choice;
  const folder = folderOf(logs.files[0]);
  const chosen = await vscode.window.showOpenDialog({
    title,
    openLabel: vscode.l10n.t('Verify'),
    canSelectFiles: !isFolder,
    canSelectFolders: isFolder,
    ...(folder && { defaultUri: folder }),
  });
  return chosen?.[0];
}
