import * as vscode from 'vscode';
import { searchAlarm, type WatchedSearch } from '../../alarms/searchAlarm';
import { parseSearch } from '../../audit/search/parseSearch';
import { clockOfNow } from '../../audit/search/searchTimes';
import { searchAddress } from '../../documents/asText/releasedAddresses';
import { explorerAddress } from '../../documents/explorerAddress';
import { HumanError } from '../../sources/humanError';
import type { CommandFactory, Context } from '../context';
import { alarmPlace, openAlarms } from './openAlarms';
import { activeText, addressOf, explorerTarget } from '../views/explorerTarget';

/** Opens a document with a metric filter and an alarm for the active search. */
export const writeSearchAlarm: CommandFactory = (context) => async () => {
  const search = await activeSearch(context);
  if (search === undefined) {
    throw new HumanError(
      vscode.l10n.t('Search the events of a cluster first: an alarm is written of a search.'),
    );
  }
  const { connection, logGroup, searched, query } = search;
  const aws = context.connections.all().find(({ name }) => name === connection);
  const place = alarmPlace(aws, { arn: undefined });
  const plan = searchAlarm({ logGroup, place, stream: searched, query });
  if (plan === undefined) {
    throw new HumanError(
      vscode.l10n.t(
        'This search finds every event, or opcodes that are not known. Search by failure, opcode, user, key, session or text, and write its alarm then.',
      ),
    );
  }
  await openAlarms(plan);
};

interface ActiveSearch extends Pick<WatchedSearch, 'logGroup' | 'query'> {
  readonly connection: string;
  readonly searched: string | undefined;
}

/** The search of the active explorer or text, if it covers a cluster. */
async function activeSearch({ activeExplorer, clock }: Context): Promise<ActiveSearch | undefined> {
  const tab = activeExplorer();
  const text = activeText();
  const shown =
    tab === undefined
      ? text && addressOf(text)
      : { sources: [tab.document.uri], search: tab.search.text };
  if (shown === undefined) return undefined;
  const [found] = shown.sources.map(searchAddress);
  if (found !== undefined) return found;
  const { uri, search } = await explorerTarget(shown);
  const address = explorerAddress(uri);
  if (address?.kind !== 'cluster') return undefined;
  const where = parseSearch(search, clockOfNow(clock() * 1000));
  return { ...address, searched: undefined, query: { filter: {}, where } };
}
