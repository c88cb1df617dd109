import * as l10n from '@vscode/l10n';
import type * as vscode from 'vscode';
import { plainNote, warningNote } from '../../answers/explorerModel/pageNotes';
import { explorerScheme } from '../addresses/schemes';
import type { PageAction, PageNote, Overview } from '../../answers/explorerModel/viewModel';
import type { LoadedLogs } from '../../answers/loaders/logLoader';
import type { Listing } from '../../log/listings/listing';
import { printable } from '../../log/text/printable';
import { describeNoStreams } from '../../sources/noLogs/absence';
import { parseStreamScope } from '../addresses/explorerAddress';
import { shortNameTag } from '../ui/clusterTitle';
import type { ExplorerDocument } from './explorerSource';

/**
 * Adds the cluster's name, and the reader's notes and error, to an overview. The error appears above the rows, or instead of
 * them if there are none.
 * @param remedyLabel the label of the button beside an error
 */
export function addLoadingStatus(
  overview: Overview,
  { uri, source }: ExplorerDocument,
  notes: readonly PageNote[],
  remedyLabel: string,
): Overview {
  const { error, isReading, loader, loaded } = source.loading;
  const remedy: PageAction = { kind: 'remedy', label: remedyLabel };
  const failure = error && warningNote(printable(error.message, 2048), remedy);
  const hasEvents = loaded.logs.some(({ log }) => log.length > 0);
  const hasClients = (loaded.clients ?? []).length > 0;
  const coverage = { ...overview.coverage, notes: [...overview.coverage.notes, ...notes] };
  const cluster = source.identify?.();
  if (cluster?.nameTag !== undefined) {
    const id = printable(cluster.id);
    const title = `${printable(cluster.nameTag, 256)} (${id})`;
    coverage.cluster = { name: shortNameTag(cluster.nameTag), id, title };
  }
  const add: PageAction = { kind: 'addLogs', label: l10n.t('Add the audit log…') };
  if (hasClients && !hasEvents && !isReading && !loader.canFetch)
    coverage.notes.push(plainNote(l10n.t('Not linked to a cluster'), add));
  const absent = isReading || failure ? undefined : describeAbsentStreams(uri, loaded);
  const empty =
    overview.empty && absent ? { ...overview.empty, content: [{ text: absent }] } : overview.empty;
  if (isReading || hasEvents || hasClients) {
    return {
      ...overview,
      empty,
      coverage: { ...coverage, notes: coverage.notes.concat(failure ?? []) },
    };
  }
  if (failure !== undefined)
    return { ...overview, coverage, empty: { content: failure.content, actions: [remedy] } };
  const actions: PageAction[] = [];
  if (loader.canFetch) actions.push({ kind: 'noLogs', label: l10n.t('Why Are There No Logs?') });
  if (uri.scheme !== explorerScheme)
    actions.push({ kind: 'plainText', label: l10n.t('Open as Raw Text') });
  const text = loader.canFetch ? undefined : loneListText(loaded.listings ?? []);
  if (text !== undefined)
    return { ...overview, coverage, empty: { content: [{ text }], actions: [add, ...actions] } };
  return { ...overview, coverage, empty: empty && { ...empty, actions } };
}

/** Says that none of a tab's streams exists; undefined if one does. */
function describeAbsentStreams(
  uri: vscode.Uri,
  { streams, logs, unread = [] }: LoadedLogs,
): string | undefined {
  // Files have no streams, and a cluster has none until they are listed.
  if (streams === undefined || (streams.length === 0 && unread.length > 0)) return undefined;
  // Live finds streams that the last list lacked.
  const listed = [...streams, ...logs.map(({ origin }) => origin)];
  const names = parseStreamScope(uri)?.streams;
  if (names === undefined) return listed.length === 0 ? describeNoStreams() : undefined;
  if (names.some((name) => listed.includes(name))) return undefined;
  const sentence =
    names.length === 1
      ? 'The log stream {0} does not exist. It may have been deleted.'
      : 'The log streams {0} do not exist. They may have been deleted.';
  return l10n.t(sentence, printable(names.join(', '), 520));
}

/** The message for key lists or user lists that were opened without an audit log; undefined if there are none. */
function loneListText(listings: readonly Listing[]): string | undefined {
  const hasUsers = listings.some(({ users }) => users.length > 0);
  if (listings.some(({ keys, pages }) => keys.length + pages.length > 0))
    return hasUsers
      ? l10n.t(
          'These are lists of keys and users, not logs. Add their cluster’s audit log to see them in Keys and Users.',
        )
      : l10n.t(
          'This is a list of keys, not a log. Add its cluster’s audit log to see them in Keys.',
        );
  return hasUsers
    ? l10n.t(
        'This is a list of users, not a log. Add its cluster’s audit log to see them in Users.',
      )
    : undefined;
}
