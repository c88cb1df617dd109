/** What the links beside a listing in the Users and Keys views do. */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { parseListingTime } from '../../log/listings/listing';
import { printable } from '../../log/text/printable';
import { withoutLinks } from '../../log/text/withoutLinks';
import type { ViewContext } from './tabView';
import { askText, pickItem } from '../ui/prompts';

type ListingContext = Pick<ViewContext, 'document' | 'host'>;

export async function showListingMenu(path: string, context: ListingContext): Promise<void> {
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
    { label: vscode.l10n.t('Set Its Time…'), run: () => askListingTime(path, context) },
    ...(isAdded ? [remove] : []),
  ];
  await (await pickItem(items, { title: titleOf(path) }))?.run();
}

export async function askListingTime(
  path: string,
  { document, host }: ListingContext,
): Promise<void> {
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
