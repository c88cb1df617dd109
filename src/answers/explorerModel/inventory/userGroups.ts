/** What the Users view sums up below its table. */
import * as l10n from '@vscode/l10n';
import { formatName, formatHsm } from '../../../cluster/phrases';
import { roleOfUserType } from '../../../cluster/record/clusterState';
import { userKey } from '../../../log/table/sender';
import { termName } from '../../../log/reference/terms';
import { formatTerm } from '../../../log/search/searchTerms';
import { formatAnyOfTerm } from '../../../log/search/searchText';
import type { Steps } from '../../../log/collections/slices';
import { capitalised, printable } from '../../../log/text/printable';
import { minuteUsecs } from '../../../log/time/units';
import {
  type SummaryGroup,
  type InventoryFacts,
  type SummaryMember,
  formatDeletion,
  quietText,
  toSearchText,
} from './inventory';
import { failedLoginTerms } from './inventoryPeriod';
import { formatDoer, nameHsm } from '../../../cluster/findings/activity/wording';

/** A search lists this many unknown names, even if excluding the others would be shorter. */
const maxNamed = 20;

export function* buildUserGroups(known: InventoryFacts): Steps<readonly SummaryGroup[]> {
  return [
    groupDeletedUsers(known),
    yield* groupUnknownNames(known),
    groupOpenLogins(known),
    groupHsms(known),
  ];
}

function member(name: string, sentence: () => string): SummaryMember {
  const term = formatTerm('user', name);
  const describe: SummaryMember['describe'] = () => [
    { text: formatName(name), search: term },
    quietText(sentence()),
  ];
  return { term, text: toSearchText(name), users: [name], keys: [], hsms: [], count: 1, describe };
}

function groupDeletedUsers({ facts: { record }, state, format }: InventoryFacts): SummaryGroup {
  const current = new Map(state.users.map(({ name, made }) => [name, made]));
  const members = record.users.toReversed().flatMap(({ name, type, created, ended }) => {
    if (
      ended === undefined ||
      ended.timeUsecs > state.at ||
      current.get(name) === (created?.timeUsecs ?? null)
    )
      return [];
    const role = roleOfUserType(type);
    const by = record.senderOf(ended.event);
    const sentences = () => [
      role === null ? [] : `${printable(capitalised(termName(role)), 64)}.`,
      created === undefined ? [] : l10n.t('Created on {0}.', format.date(created.timeUsecs)),
      formatDeletion(format.date(ended.timeUsecs), by),
    ];
    return member(name, () => ` ${sentences().flat().join(' ')}`);
  });
  return {
    id: 'deleted',
    members,
    describe: ({ length }) => ({
      title: format.plural(length, '1 deleted user', '{0} deleted users'),
    }),
  };
}

function* groupUnknownNames({ facts, state, format, period }: InventoryFacts): Steps<SummaryGroup> {
  const older = facts.record.users.filter(
    ({ created }) => (created?.timeUsecs ?? -Infinity) <= state.at,
  );
  const users = new Set([...older, ...state.users].map(({ name }) => userKey(name)));
  const failed = yield* period.findFailedLogins();
  const spans = new Map<SummaryMember, readonly number[]>();
  for (const name of facts.refusedLogins.byUser.keys()) {
    const times = failed.get(userKey(name));
    if (times === undefined || users.has(userKey(name))) continue;
    const count = times.length;
    const describe: SummaryMember['describe'] = () => [
      { text: formatName(name), search: period.search(failedLoginTerms, formatTerm('user', name)) },
      quietText(count === 1 ? '' : ` ${l10n.t('{0} events', format.count(count))}`),
    ];
    spans.set({ ...member(name, () => ''), hsms: period.streams, count, describe }, times);
  }
  return {
    id: 'unknown',
    isCompact: true,
    members: [...spans.keys()].sort((one, other) => other.count - one.count),
    describe: (members) => {
      let first = Infinity;
      let last = -Infinity;
      for (const times of members.map((one) => spans.get(one) ?? []))
        [first, last] = [Math.min(first, times[0] ?? first), Math.max(last, times.at(-1) ?? last)];
      const names = members.flatMap((one) => one.users);
      return {
        title: format.plural(
          members.length,
          '1 unknown name tried to log in',
          '{0} unknown names tried to log in',
        ),
        summary: last - first < minuteUsecs ? format.moment(first) : format.span(first, last),
        search: period.search(failedLoginTerms, formatNamesTerm(names, [...failed.keys()])),
      };
    },
  };
}

/** The term for some of the names. A spray tries thousands, so it may exclude the others instead. */
function formatNamesTerm(names: readonly string[], allKeys: readonly string[]): string {
  const own = new Set(names.map(userKey));
  const others = allKeys.filter((key) => !own.has(key));
  if (names.length <= Math.max(maxNamed, others.length)) return formatAnyOfTerm('user', names);
  return others.length === 0 ? '' : `-${formatAnyOfTerm('user', others)}`;
}

function groupOpenLogins({ facts: { unread }, state, format }: InventoryFacts): SummaryGroup {
  const members = state.logins.map(({ user, since, hsm }) => {
    const where = formatHsm(hsm);
    const sentence = (): string =>
      since === null
        ? l10n.t('On {0}', where)
        : l10n.t('On {0} since {1}', where, format.moment(since));
    const mayBeOver = unread.overlaps(since ?? -Infinity, state.at);
    const doubt = mayBeOver ? `, ${l10n.t('unless its logout was not read')}` : '';
    return { ...member(user, () => ` ${sentence()}${doubt}`), hsms: [hsm] };
  });
  return {
    id: 'logins',
    members,
    describe: ({ length }) => ({ title: format.plural(length, '1 open login', '{0} open logins') }),
  };
}

function groupHsms({ facts: { unread }, state, format }: InventoryFacts): SummaryGroup {
  const members = state.hsms.flatMap(({ name, first, ended }): SummaryMember[] => {
    if (ended !== null) return [];
    const term = formatTerm('hsm', name);
    const since =
      first === null
        ? ''
        : l10n.t('Events since {0}', unread.atLeast(format.date(first), -Infinity, first));
    const describe: SummaryMember['describe'] = () => [
      { text: formatDoer(nameHsm(name), true), search: term },
      quietText(` ${since}`),
    ];
    return [
      { term, text: toSearchText(name), users: [], keys: [], hsms: [name], count: 1, describe },
    ];
  });
  return {
    id: 'hsms',
    members,
    describe: ({ length }) => ({ title: format.plural(length, '1 HSM', '{0} HSMs') }),
  };
}
