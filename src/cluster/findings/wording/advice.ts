/** Builds the advice for an incident from what was done in it, whichever rule found that. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import { formatList } from '../../../log/text/lists';
import { formatInteger } from '../../../log/text/quantities';
import { formatUtc } from '../../../log/time/moments';
import type { InventoryUser } from '../activity/inventory/inventory';
import { classifyObject } from '../activity/history';
import { areNamed, formatKeys, mentionId } from '../activity/keyWording';
import type { RecordFacts } from '../activity/recordFacts';
import { formatLocked, listLockedAtEnd } from '../activity/shutOutUsers';
import { actionsIn, type ActionRow } from '../activity/tables/actionTable';
import { actsOf, allRowsOf } from '../detect/finding';
import { joinNames, joinSentences } from '../../phrases';
import { isRule, isSerious } from '../rules/rule';
import { byTime, distinct, firstOfEach, startUsecsOf } from '../../series';
import type { DescribedFinding } from './describedFinding';
import type { IncidentTopic } from './topics';

/** The remedy for each kind of harm, in the order in which to apply them. */
const remedies = {
  reset: () => undefined,
  // Admins own no keys to restore. Recreate them first, because the intruder may be the only admin left.
  deleteAdmin: (rows) => l10n.t('create {0} again', nameUsers(rows)),
  admin(rows, _, facts) {
    const left = rows.filter(({ user = '' }) => exists(user, facts));
    return left.length === 0 ? undefined : l10n.t('delete {0}', nameUsers(left));
  },
  delete(rows, began) {
    // Keys that were created during the incident need not be restored.
    const older = rows.filter(({ key }) => (key?.created?.timeUsecs ?? -Infinity) < began);
    if (older.length === 0) return undefined;
    const keys = nameKeys(older, older.length < rows.length);
    return l10n.t('restore {0} from a backup made before {1}', keys, formatStart(older));
  },
  deleteUser: (rows) =>
    l10n.t(
      'restore the keys of {0} from a backup made before {1}',
      nameUsers(rows),
      formatStart(rows),
    ),
  export: (rows) => l10n.t('replace {0}', nameKeys(rows)),
} satisfies Record<
  string,
  (rows: readonly ActionRow[], began: number, facts: RecordFacts) => string | undefined
>;

type Harm = keyof typeof remedies;

function classifyHarm(
  { rule, level, plain }: DescribedFinding,
  lead: DescribedFinding,
  facts: RecordFacts,
): Harm | undefined {
  const [first] = actsOf(plain);
  if (first === undefined || first.keyKind === 'session' || !isSerious(level)) return undefined;
  // That rule's own advice says what to do about the user.
  if (first.createsAdmin) return isRule(lead.rule, 'user-on-some-hsms') ? undefined : 'admin';
  const verb = rule.amountsTo ?? first.verb;
  if (verb === 'export' || verb === 'delete') return verb;
  if (!isRule(rule, 'burst', 'spree')) return undefined;
  if (verb !== 'deleteUser') return verb === 'resetPassword' ? 'reset' : undefined;
  return classifyObject(first, verb, facts) === 'admins' ? 'deleteAdmin' : verb;
}

/** Builds the advice for an incident. If a team's rule leads it, that rule's advice is used unchanged. */
export function buildAdvice(topics: readonly IncidentTopic[], facts: RecordFacts): string {
  const lead = topics[0]?.merged;
  if (lead?.rule.method === undefined) return lead?.advice ?? '';
  return joinSentences(adviseRepair(lead, topics, facts), adviseUnlock(topics, facts));
}

/** Only an admin can unlock a user. Source: AWS CloudHSM User Guide, key_mgmt_util-loginHSM. */
function adviseUnlock(topics: readonly IncidentTopic[], facts: RecordFacts): string | undefined {
  const all = listLockedAtEnd(facts);
  const isAbout = (
    { plain, users, lastUsecs }: DescribedFinding,
    { name }: InventoryUser,
  ): boolean =>
    (plain.question === 'failing' || plain.question === 'stopped') &&
    users.includes(name) &&
    lastUsecs >= (facts.refusedLogins.unresolved(name, facts.endUsecs)[0]?.timeUsecs ?? Infinity);
  const own = all.filter((user) => topics.some(({ merged }) => isAbout(merged, user)));
  if (own.length === 0) return undefined;
  const admins = all.filter(({ role }) => role === 'crypto officer');
  const remedy =
    facts.showsAllUsers && admins.length >= facts.countOfficers(facts.endUsecs)
      ? l10n.t(
          'No admin is left to reset a password, so keep a backup from before the lockout and contact AWS Support.',
        )
      : l10n.t('To unlock a user, stop all its clients, then have an admin reset its password.');
  return `${formatLocked(own)}. ${remedy}`;
}

function adviseRepair(
  lead: DescribedFinding,
  topics: readonly IncidentTopic[],
  facts: RecordFacts,
): string {
  const builtIn = topics.filter(({ merged }) => merged.rule.method !== undefined);
  const repairs = builtIn.filter(({ merged }) => merged.plain.causedBy !== undefined);
  const undone = new Set(
    repairs.flatMap(({ merged }) => actsOf(merged.plain).map((row) => row.keyDeletion)),
  );
  const harms = builtIn.flatMap(({ merged, parts }) => {
    const harm = classifyHarm(merged, lead, facts);
    // The keys that a habit has exported since must be replaced too.
    const later =
      harm === 'export'
        ? actionsIn(parts.flatMap(({ plain }) => allRowsOf(plain.whole ?? plain)))
        : [];
    const rows = [...actsOf(merged.plain), ...later].filter(({ event }) => !undone.has(event));
    return harm === undefined || rows.length === 0 ? [] : { harm, merged, rows };
  });
  if (harms.length === 0 && actsOf(lead.plain).some(({ event }) => undone.has(event)))
    return l10n.t(
      'The keys are back. Find out why they were deleted, and where the copies came from.',
    );
  const byHarm = groupBy(harms, ({ harm }) => harm);
  const added = new Set(byHarm.get('admin')?.flatMap(({ rows }) => rows.map(({ user }) => user)));
  const exposed = distinct([
    ...harms.flatMap(({ merged }) => actsOf(merged.plain).map(({ shownBy }) => shownBy)),
    ...builtIn.flatMap(({ merged }) => listExposedUsers(merged)),
  ]).filter((user) => !added.has(user) && exists(user, facts));
  const began = topics.reduce((least, { merged }) => Math.min(least, merged.timeUsecs), Infinity);
  const steps = distinct([
    disconnectStep([...exposed, ...added], facts),
    ...passwordSteps(exposed),
    ...Object.entries(remedies).map(([harm, remedy]) => {
      const rows = byHarm.get(harm as Harm)?.flatMap((one) => one.rows);
      return rows && remedy(rows.sort(byTime), began, facts);
    }),
  ]);
  if (harms.length === 0 || steps.length === 0) return lead.advice;
  return harms[0]?.merged === lead && lead.rule.amountsTo === undefined
    ? l10n.t('Find out whether this was planned. If it was not, {0}.', formatList(steps))
    : l10n.t('{0} If this was not planned, {1}.', lead.advice, formatList(steps));
}

function exists(user: string, facts: RecordFacts): boolean {
  return facts.deletionOf(user, facts.endUsecs + 1) === undefined && !facts.isLost(user);
}

/** The accounts whose passwords someone may have guessed or set, and those that set them. */
function listExposedUsers(finding: DescribedFinding): readonly (string | undefined)[] {
  const { rule, level, users, plain } = finding;
  if (isRule(rule, 'login-after-failures')) return isSerious(level) ? users : [];
  return actsOf(plain).flatMap(({ verb, by, user }) =>
    verb === 'resetPassword' ? [by, user] : [],
  );
}

/**
 * An admin can neither change the password of a user who is logged in, nor delete that user.
 * Source: AWS CloudHSM User Guide, cloudhsm_cli-user-change-password and cloudhsm_cli-user-delete.
 */
function disconnectStep(
  users: readonly (string | undefined)[],
  facts: RecordFacts,
): string | undefined {
  const loggedIn = distinct(users).filter(
    (user) => user !== 'kmsuser' && facts.lastLoginOf(user)?.isOpen === true,
  );
  return loggedIn.length === 0
    ? undefined
    : l10n.t('stop the clients that are logged in as {0}', formatAll(loggedIn));
}

/** AWS KMS changes the password of `kmsuser` when it connects. Source: its guide, keystore-concepts. */
function passwordSteps(users: readonly string[]): readonly (string | undefined)[] {
  const others = users.filter((user) => user !== 'kmsuser');
  return [
    others.length === 1 ? l10n.t('change the password of {0}', formatAll(others)) : undefined,
    others.length > 1 ? l10n.t('change the passwords of {0}', formatAll(others)) : undefined,
    others.length < users.length
      ? l10n.t('reconnect the key store so that AWS KMS changes the password of kmsuser')
      : undefined,
  ];
}

/** Advice names at most this many users, and otherwise counts them. */
const maxNamed = 4;

function formatAll(names: readonly string[]): string {
  return names.length > maxNamed
    ? l10n.t('the {0} users', formatInteger(names.length))
    : joinNames(names);
}

function nameUsers(rows: readonly ActionRow[]): string {
  return formatAll(distinct(rows.map(({ user }) => user)));
}

/** `key 7`, `the 141 keys`, `the oldest 71 keys` */
function nameKeys(rows: readonly ActionRow[], areOldest = false): string {
  const all = rows.flatMap(({ labelledKeys }) => labelledKeys);
  // If either of two keys may have left, both must be replaced.
  const both = all.flatMap(({ or, ...key }) => (or ? [key, or] : key));
  const keys = firstOfEach(rows.every(({ verb }) => verb === 'export') ? both : all, mentionId);
  if (keys.length === 0) return l10n.t('the keys');
  const named = formatKeys(keys, true);
  if (areNamed(keys)) return named;
  return areOldest ? l10n.t('the oldest {0}', named) : l10n.t('the {0}', named);
}

function formatStart(rows: readonly ActionRow[]): string {
  return l10n.t('{0} UTC', formatUtc(startUsecsOf(rows)).slice(0, 16));
}
