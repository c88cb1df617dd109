import { addTo, groupBy } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import type { UserEntry } from '../../record/tables/users';
import { formatName } from '../../phrases';
import type { Thresholds } from '../rules/rule';
import { byTime, splitRuns, visitInSteps } from '../../series';
import type { AccountFamily } from './activity';
import type { AuditContext } from './auditContext';
import type { ActivityHistory } from './history';
import type { RecordFacts } from './recordFacts';

/** Whether an account is in a family. Non-admins with a matching name count too, as they may predate the log. */
export function isOfFamily(family: AccountFamily, name: unknown, context: AuditContext): boolean {
  if (typeof name !== 'string' || !name.startsWith(family.label.slice(0, -1))) return false;
  const isAdmin = context.facts.usersNamed(name).some(({ type }) => type === 'CN_CRYPTO_OFFICER');
  const isAlike = `${name.replace(serial, '')}*` === family.label;
  return context.subjectOf(name) === family || (isAlike && !isAdmin);
}

/** A crypto user whose creation is in the log. */
interface CreatedUser {
  readonly user: UserEntry;
  readonly timeUsecs: number;
}

/** The part of a generated name that varies: everything from its first number or hexadecimal word. */
const serial = /(?<![a-z\d])[\da-f]{4,}(?![a-z\d]).*|\d.*/is;

/** Matches an ending that may be random: from a later word with a digit, the last word, or all after two letters. */
const suffix = /(?<=[_.-])(?:[a-z]*\d.*|[a-z]+$)|(?<=^[a-z]{2})[a-z\d]+$/is;

/**
 * Groups accounts by the fixed part of their names. One random suffix can look like a word, so names of
 * one form are judged together: people rarely put a letter after a digit.
 */
function groupByStem(all: readonly CreatedUser[]): ReadonlyMap<string, CreatedUser[]> {
  const stems = new Map<string, CreatedUser[]>();
  const formOf = ({ user: { name } }: CreatedUser): string =>
    `${name.length} ${name.replace(suffix, '')}`;
  for (const alike of groupBy(all, formOf).values()) {
    const names = alike.map(({ user }) => user.name);
    let shared = alike[0].user.name;
    for (const name of names) while (!name.startsWith(shared)) shared = shared.slice(0, -1);
    const mixed = names.filter((name) => /\d[a-z]/i.test(name.slice(shared.length)));
    const isRandom = mixed.length >= Math.max(2, names.length / 4);
    for (const one of alike)
      addTo(stems, (isRandom ? shared : one.user.name).replace(serial, ''), one);
  }
  return stems;
}

/**
 * Finds the accounts that one admin creates over and over, and whose names differ only in a number or a
 * random suffix. An account with another creator or role is no member, and neither is one that is used
 * long after the others would be gone.
 * @returns the family of each member's name
 */
export function* findFamilies(
  facts: RecordFacts,
  { logins }: ActivityHistory,
  { habitOccasions, occasionPause, shortLife, usualPercent }: Thresholds,
): Steps<ReadonlyMap<string, AccountFamily>> {
  const byCreator = new Map<string, CreatedUser[]>();
  yield* visitInSteps(
    facts.record.users,
    (user) => {
      const { name, created, type } = user;
      if (created === undefined || created.timeUsecs >= facts.toUsecs || type !== 'CN_CRYPTO_USER')
        return;
      // A name that is used again is one account.
      if (facts.usersNamed(name).length > 1) return;
      const creator = facts.record.senderOf(created.event).name;
      if (creator !== undefined) addTo(byCreator, creator, { user, timeUsecs: created.timeUsecs });
    },
    512,
  );
  const families = new Map<string, AccountFamily>();
  const isBrief = ({ user, timeUsecs }: CreatedUser): boolean =>
    Math.min(user.ended?.timeUsecs ?? Infinity, facts.endUsecs) - timeUsecs < shortLife;
  const isUsedLate = ({ user, timeUsecs }: CreatedUser): boolean =>
    (logins.get(user.name)?.lastUsecs ?? timeUsecs) - timeUsecs >= shortLife;
  for (const created of byCreator.values()) {
    for (const [stem, all] of groupByStem(created)) {
      if (stem === '' || splitRuns(all.sort(byTime), occasionPause).length <= habitOccasions)
        continue;
      const isShortLived = 100 * all.filter(isBrief).length >= usualPercent * all.length;
      const family = { label: `${formatName(stem)}*`, isShortLived };
      for (const one of all)
        if (!(isShortLived && isUsedLate(one))) families.set(one.user.name, family);
    }
    yield;
  }
  return families;
}
