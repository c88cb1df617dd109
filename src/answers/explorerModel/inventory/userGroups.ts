/** What the Users view sums up below its table. */
import * as l10n from '@vscode/l10n';
import { formatName, formatHsm } from '../../../cluster/phrases';
import { itemTimesUsecs } from '../../../cluster/series';
import { roleOfUserType } from '../../../cluster/record/clusterState';
import { userKey } from '../../../log/table/sender';
import { termName } from '../../../log/reference/terms';
import { formatTerm } from '../../../log/search/searchTerms';
import { capitalised, printable } from '../../../log/text/printable';
import { minuteUsecs } from '../../../log/time/units';
import {
  type SummaryGroup,
  type InventoryFacts,
  type SummaryMember,
  quietText,
  toSearchText,
} from './inventory';
import { formatDoer, nameHsm } from '../../../cluster/findings/activity/wording';

export function buildUserGroups(known: InventoryFacts): readonly SummaryGroup[] {
  return [
    groupDeletedUsers(known),
    groupUnknownNames(known),
    groupOpenLogins(known),
    groupHsms(known),
  ];
}

function member(name: string, sentence: () => string, count = 1): SummaryMember {
  const term = formatTerm('user', name);
  const describe: SummaryMember['describe'] = () => [
    { text: formatName(name), search: term },
    quietText(sentence()),
  ];
  return { term, text: toSearchText(name), users: [name], keys: [], hsms: [], count, describe };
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
    const by = record.senderOf(ended.event).name;
    const sentences = () => [
      role === null ? [] : `${printable(capitalised(termName(role)), 64)}.`,
      created === undefined ? [] : l10n.t('Created on {0}.', format.date(created.timeUsecs)),
      by === undefined
        ? l10n.t('Deleted on {0}.', format.date(ended.timeUsecs))
        : l10n.t('Deleted on {0} by {1}.', format.date(ended.timeUsecs), formatName(by)),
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

function groupUnknownNames({ facts, state, format }: InventoryFacts): SummaryGroup {
  const older = facts.record.users.filter(
    ({ created }) => (created?.timeUsecs ?? -Infinity) <= state.at,
  );
  const users = new Set([...older, ...state.users].map(({ name }) => userKey(name)));
  const spans = new Map<SummaryMember, readonly number[]>();
  for (const [name, refusals] of facts.refusedLogins.byUser) {
    const times = itemTimesUsecs(refusals);
    const count = (): string => (times.length === 1 ? '' : ` ${format.count(times.length)}×`);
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
        title: format.plural(
          members.length,
          '1 unknown name tried to log in',
          '{0} unknown names tried to log in',
        ),
        summary: last - first < minuteUsecs ? format.moment(first) : format.span(first, last),
        search: 'opcode:CN_LOGIN is:failed',
      };
    },
  };
}

function groupOpenLogins({ state, format }: InventoryFacts): SummaryGroup {
  const members = state.logins.map(({ user, since, hsm }) => {
    const where = formatHsm(hsm);
    const sentence = (): string =>
      since === null
        ? l10n.t('On {0}', where)
        : l10n.t('On {0} since {1}', where, format.moment(since));
    return { ...member(user, () => ` ${sentence()}`), hsms: [hsm] };
  });
  return {
    id: 'logins',
    members,
    describe: ({ length }) => ({ title: format.plural(length, '1 open login', '{0} open logins') }),
  };
}

function groupHsms({ state, format }: InventoryFacts): SummaryGroup {
  const members = state.hsms.flatMap(({ name, first, ended }): SummaryMember[] => {
    if (ended !== null) return [];
    const term = formatTerm('hsm', name);
    const since = first === null ? '' : l10n.t('Events since {0}', format.date(first));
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
