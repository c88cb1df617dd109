/** What the Users view sums up below its table. */
import * as l10n from '@vscode/l10n';
import { formatName } from '../../../cluster/findings/phrases';
import { timesOf } from '../../../cluster/findings/series';
import { roleOf } from '../../../cluster/record/clusterState';
import { userKey } from '../../../log/event/who';
import { termName } from '../../../log/reference/terms';
import { termOf } from '../../../log/search/searchTerms';
import { capitalised, printable } from '../../../log/text/printable';
import { type Group, type InventoryFacts, type Member, quiet, searchable } from './inventory';

export function userGroups(known: InventoryFacts): readonly Group[] {
  return [deletedUsers(known), unknownNames(known), openLogins(known), hsms(known)];
}

function member(name: string, sentence: () => string, count = 1): Member {
  const term = termOf('user', name);
  const words: Member['words'] = () => [
    { text: formatName(name), search: term },
    quiet(sentence()),
  ];
  return { term, text: searchable(name), users: [name], keys: [], hsms: [], count, words };
}

function deletedUsers({ facts: { record }, state, clock }: InventoryFacts): Group {
  const living = new Map(state.users.map(({ name, made }) => [name, made]));
  const members = record.users.toReversed().flatMap(({ name, type, made, ended }) => {
    if (ended === undefined || ended.time > state.at || living.get(name) === (made?.time ?? null))
      return [];
    const role = roleOf(type);
    const by = record.actor(ended.event).name;
    const sentences = () => [
      role === null ? [] : `${printable(capitalised(termName(role)), 64)}.`,
      made === undefined ? [] : l10n.t('Created on {0}.', clock.date(made.time)),
      by === undefined
        ? l10n.t('Deleted on {0}.', clock.date(ended.time))
        : l10n.t('Deleted on {0} by {1}.', clock.date(ended.time), formatName(by)),
    ];
    return member(name, () => ` ${sentences().flat().join(' ')}`);
  });
  return {
    id: 'deleted',
    members,
    describe: ({ length }) => ({
      title: clock.counted(length, '1 deleted user', '{0} deleted users'),
    }),
  };
}

function unknownNames({ facts, state, clock }: InventoryFacts): Group {
  const older = facts.record.users.filter(({ made }) => (made?.time ?? -Infinity) <= state.at);
  const users = new Set([...older, ...state.users].map(({ name }) => userKey(name)));
  const spans = new Map<Member, readonly number[]>();
  for (const [name, refusals] of facts.refusedLogins.byUser) {
    const times = timesOf(refusals);
    const count = (): string => (times.length === 1 ? '' : ` ${clock.count(times.length)}×`);
    if (!users.has(userKey(name))) spans.set(member(name, count, times.length), times);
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
      return {
        title: clock.counted(
          members.length,
          '1 unknown name tried to log in',
          '{0} unknown names tried to log in',
        ),
        summary: last - first < 60e6 ? clock.moment(first) : clock.span(first, last),
        search: 'opcode:CN_LOGIN is:failed',
      };
    },
  };
}

function openLogins({ state, clock }: InventoryFacts): Group {
  const members = state.logins.map(({ user, since, hsm }) => {
    const where = printable(hsm, 64);
    const sentence = (): string =>
      since === null
        ? l10n.t('On {0}', where)
        : l10n.t('On {0} since {1}', where, clock.moment(since));
    return { ...member(user, () => ` ${sentence()}`), hsms: [hsm] };
  });
  return {
    id: 'logins',
    members,
    describe: ({ length }) => ({ title: clock.counted(length, '1 open login', '{0} open logins') }),
  };
}

function hsms({ state, clock }: InventoryFacts): Group {
  const members = state.hsms.flatMap(({ name, first, ended }): Member[] => {
    if (ended !== null) return [];
    const term = termOf('hsm', name);
    const since = first === null ? '' : l10n.t('Events since {0}', clock.date(first));
    const words: Member['words'] = () => [
      { text: printable(name, 64), search: term },
      quiet(` ${since}`),
    ];
    return [{ term, text: searchable(name), users: [], keys: [], hsms: [name], count: 1, words }];
  });
  return {
    id: 'hsms',
    members,
    describe: ({ length }) => ({ title: clock.counted(length, '1 HSM', '{0} HSMs') }),
  };
}
