/** What the links beside a listing in the Users and Keys views do. */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { ListingAction } from '../../answers/explorerModel/inventory/inventoryNotes';
import { parseListingTime } from '../../log/listings/listing';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import type { ViewContext } from './tabView';
import { askText, pickItem } from '../ui/prompts';
import { executeCommand } from '../platform/commandIds';

type ListingContext = Pick<ViewContext, 'document' | 'host'>;

export async function runListingAction(id: string, context: ListingContext): Promise<void> {
  if (id === ListingAction.add) await executeCommand('cloudhsm.addListing');
  else if (id.startsWith(ListingAction.time))
    await setTime(id.slice(ListingAction.time.length), context);
  else await offerActions(id.slice(ListingAction.menu.length), context);
}

async function offerActions(path: string, context: ListingContext): Promise<void> {
  const { document, host } = context;
  const isAdded = host.listings.of(document.uri).some(({ file }) => file === path);
  const remove = {
    label: vscode.l10n.t('Remove'),
    description: vscode.l10n.t('The file is not deleted'),
    run: () => host.listings.remove(document.uri, path),
  };
  const items = [
    {
      label: vscode.l10n.t('Open'),
      run: () => vscode.commands.executeCommand('vscode.open', vscode.Uri.file(path)),
    },
    { label: vscode.l10n.t('Set Its Time…'), run: () => setTime(path, context) },
    ...(isAdded ? [remove] : []),
  ];
  await (await pickItem(items, { title: titleOf(path) }))?.run();
}

async function setTime(path: string, { document, host }: ListingContext): Promise<void> {
  const now = document.source.nowMs();
  const hint = vscode.l10n.t('Type a day such as 2026-04-17, or a time (UTC).');
  const typed = await askText({
    title: titleOf(path),
    prompt: vscode.l10n.t(
      'When was this list made? {0} Leave empty for the date in its name, or else the end of the log.',
      hint,
    ),
    validateInput: (text) =>
      text.trim() === '' || parseListingTime(text.trim(), now) ? undefined : hint,
  });
  if (typed === undefined) return;
  await host.listings.add(
    document.uri,
    path,
    typed.trim() === '' ? undefined : parseListingTime(typed.trim(), now),
  );
}

function titleOf(path: string): string {
  return withoutLinks(printable(basename(path), 128));
}
