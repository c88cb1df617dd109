import { addTo, groupedBy } from '../../../log/maps';
import type { Steps } from '../../../log/slices';
import type { UserLife } from '../../record/tables/users';
import { formatName } from '../phrases';
import type { Thresholds } from '../rules/rule';
import { byTime, runsOf, visitInSteps } from '../series';
import type { Family } from './activity';
import type { AuditContext } from './auditContext';
import type { History } from './history';
import type { RecordFacts } from './recordFacts';

/** Whether an account is in a family. Non-admins with a matching name count too, as they may predate the log. */
export function isOfFamily(family: Family, name: unknown, context: AuditContext): boolean {
  if (typeof name !== 'string' || !name.startsWith(family.label.slice(0, -1))) return false;
  const isAdmin = context.facts.usersNamed(name).some(({ type }) => type === 'CN_CRYPTO_OFFICER');
  const isAlike = `${name.replace(serial, '')}*` === family.label;
  return context.subjectOf(name) === family || (isAlike && !isAdmin);
}

/** A crypto user whose creation is in the log. */
interface Made {
  readonly user: UserLife;
  readonly time: number;
}

/** The part of a generated name that varies: everything from its first number or hexadecimal word. */
const serial = /(?<![a-z\d])[\da-f]{4,}(?![a-z\d]).*|\d.*/is;

/** Matches an ending that may be random: from a later word with a digit, the last word, or all after two letters. */
const suffix = /(?<=[_.-])(?:[a-z]*\d.*|[a-z]+$)|(?<=^[a-z]{2})[a-z\d]+$/is;

/**
 * Groups accounts by the fixed part of their names. One random suffix can look like a word, so names of
 * one form are judged together: people rarely put a letter after a digit.
 */
function byStem(all: readonly Made[]): ReadonlyMap<string, Made[]> {
  const stems = new Map<string, Made[]>();
  const formOf = ({ user: { name } }: Made): string => `${name.length} ${name.replace(suffix, '')}`;
  for (const alike of groupedBy(all, formOf).values()) {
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
export function* familiesOf(
  facts: RecordFacts,
  { logins }: History,
  { habitOccasions, occasionPause, shortLife, usualPercent }: Thresholds,
): Steps<ReadonlyMap<string, Family>> {
  const byCreator = new Map<string, Made[]>();
  yield* visitInSteps(
    facts.record.users,
    (user) => {
      const { name, made, type } = user;
      if (made === undefined || made.time >= facts.to || type !== 'CN_CRYPTO_USER') return;
      // A name that is used again is one account.
      if (facts.usersNamed(name).length > 1) return;
      const creator = facts.record.actor(made.event).name;
      if (creator !== undefined) addTo(byCreator, creator, { user, time: made.time });
    },
    512,
  );
  const families = new Map<string, Family>();
  const isBrief = ({ user, time }: Made): boolean =>
    Math.min(user.ended?.time ?? Infinity, facts.end) - time < shortLife;
  const isUsedLate = ({ user, time }: Made): boolean =>
    (logins.get(user.name)?.last ?? time) - time >= shortLife;
  for (const made of byCreator.values()) {
    for (const [stem, all] of byStem(made)) {
      if (stem === '' || runsOf(all.sort(byTime), occasionPause).length <= habitOccasions) continue;
      const isShortLived = 100 * all.filter(isBrief).length >= usualPercent * all.length;
      const family = { label: `${formatName(stem)}*`, isShortLived };
      for (const one of all)
        if (!(isShortLived && isUsedLate(one))) families.set(one.user.name, family);
    }
    yield;
  }
  return families;
}
