import * as vscode from 'vscode';
import { listingProblems } from '../../../answers/loaders/loaderWithListings';
import { isEmptyListing } from '../../../log/listings/readListing';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { HumanError } from '../../../sources/humanError';
import { readAddedFile } from '../../listings/addedListings';
import { pickFiles } from '../../ui/prompts';
import type { CommandFactory } from '../context';
import { updateExplorer } from '../views/explore';

/** Adds lists of keys or users to the active explorer's logs, and opens the Keys or Users view. */
export const addListing: CommandFactory = (context) => async () => {
  const logs = context.activeExplorer()?.document.uri;
  if (logs === undefined)
    throw new HumanError(
      vscode.l10n.t('Explore the cluster or its logs first, then add the list.'),
    );
  const files = await pickFiles({
    title: vscode.l10n.t('Add the Output of “key list” or “user list”'),
    openLabel: vscode.l10n.t('Add'),
    canSelectMany: true,
  });
  const listings = files.map(({ fsPath }) => readAddedFile(fsPath));
  const usable = listings.filter((listing) => !isEmptyListing(listing));
  for (const { file } of usable) await context.listings.add(logs, file);
  const hasUsers = usable.some(({ users }) => users.length > 0);
  const hasKeys = usable.some(({ keys, pages }) => keys.length + pages.length > 0);
  if (hasKeys !== hasUsers)
    await updateExplorer(context, () => ({ view: hasKeys ? 'keys' : 'users' }), logs);
  const refused = listings.filter(isEmptyListing).flatMap(listingProblems);
  if (refused.length > 0) throw new HumanError(withoutLinks(refused.join(' ')));
};
