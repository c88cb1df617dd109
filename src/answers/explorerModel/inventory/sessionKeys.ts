import * as l10n from '@vscode/l10n';
import { formatName, formatTimes } from '../../../cluster/phrases';
import { groupBy } from '../../../log/collections/maps';
import { formatAnyOfTerm } from '../../../log/search/searchText';
import { formatTerm } from '../../../log/search/searchTerms';
import {
  type SummaryGroup,
  type InventoryFacts,
  type SummaryMember,
  quietText,
  toSearchText,
} from './inventory';

/** The summary names this many users. */
const maxNamed = 3;

/** Finds the commands that are counted here. */
const commandTerm = formatAnyOfTerm('what', ['key', 'key import', 'key export']);

/** The session keys of the period as one row, which unfolds to one line for each user. */
export function groupSessionKeys({ history, state, format, period }: InventoryFacts): SummaryGroup {
  const { streams, time } = period;
  const searchFor = (users: readonly string[]): string =>
    period.search(formatAnyOfTerm('by', users), commandTerm);
  const activities = history.activities.filter(({ object }) => object === 'session keys');
  const open = groupBy(
    state.keys
      .filter(({ kind, made }) => kind === 'session' && (made ?? -Infinity) >= time.from)
      .filter(({ on }) => streams.length === 0 || on.some((hsm) => streams.includes(hsm))),
    ({ madeBy }) => madeBy ?? undefined,
  );
  const summaries = new Map<SummaryMember, string>();
  for (const [user, own] of groupBy(activities, (activity) => activity.user)) {
    const total = (...verbs: readonly string[]): number =>
      own.reduce((sum, one) => sum + (verbs.includes(one.verb) ? period.countActs(one) : 0), 0);
    const keys = open.get(user) ?? [];
    const counts = [total('create'), total('import'), total('export'), keys.length];
    if (counts.every((count) => count === 0)) continue;
    const name = user === undefined ? l10n.t('unknown users') : formatName(user);
    const term = user === undefined ? '' : formatTerm('user', user);
    const sentence = l10n.t(
      'Created: {0}. Imported: {1}. Exports: {2}. Still there: {3}.',
      ...counts.map((count) => format.count(count)),
    );
    const member: SummaryMember = {
      term,
      text: toSearchText(user, 'session keys', ...keys.map(({ handle }) => handle)),
      users: user === undefined ? [] : [user],
      keys,
      hsms: streams,
      count: total('create', 'import'),
      describe: () => [
        { text: name, ...(user !== undefined && { search: searchFor([user]) }) },
        quietText(` ${sentence}`),
      ],
    };
    const summary = l10n.t('{0} by {1}', format.count(member.count), name);
    const exports = total('export');
    summaries.set(
      member,
      exports === 0
        ? l10n.t('{0}, none exported', summary)
        : l10n.t('{0}, exported {1}', summary, formatTimes(exports)),
    );
  }
  return {
    id: 'sessionKeys',
    members: [...summaries.keys()].sort((one, other) => other.count - one.count),
    describe: (members) => {
      const total = members.reduce((sum, { count }) => sum + count, 0);
      const left = members.reduce((sum, { keys }) => sum + keys.length, 0);
      const users = members.flatMap((member) => member.users);
      const parts = members.slice(0, maxNamed).map((one) => summaries.get(one) ?? '');
      if (members.length > maxNamed) parts.push('…');
      parts.push(left === 0 ? l10n.t('All gone') : l10n.t('{0} still there', format.count(left)));
      return {
        title: format.plural(total, '1 session key', '{0} session keys'),
        summary: parts.join(' · '),
        search: searchFor(users.length === members.length ? users : []),
      };
    },
  };
}
