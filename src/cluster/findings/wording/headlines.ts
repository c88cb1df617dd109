import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import { findLockouts } from '../activity/inventory/lockedUsers';
import { formatUsers } from '../activity/actionWording';
import type { AuditContext } from '../activity/auditContext';
import { actionsIn, type ActionRow } from '../activity/tables/actionTable';
import { formatSeriesAmount } from '../detect/events/refusalWording';
import { Refusal } from '../detect/events/refusals';
import { actsOf, weighHarm, isNotable, type Finding } from '../detect/finding';
import { formatName, formatTimes } from '../../phrases';
import { isSerious } from '../rules/rule';
import { ruleText } from '../rules/ruleWording';
import { byTime, distinct, isMajority, startUsecsOf } from '../../series';
import { UnreadTimes } from '../../unreadTimes';
import { DescribedFinding } from './describedFinding';

/** The most topics that are tested for a link. Each test reads all rows of the main topic. */
const maxTried = 50;

/**
 * The main topic of an incident, and then what it led to or what led up to it. Without a full stop.
 * @param topics the most important first
 * @param areLinked whether a headline may join two findings
 * @param repeats how often the incident has happened
 */
export function buildHeadline(
  topics: readonly DescribedFinding[],
  areLinked: (one: Finding, other: Finding) => boolean,
  repeats = 1,
  unread = new UnreadTimes(),
): string {
  const [lead] = topics;
  if (lead === undefined) return '';
  const isPeer = ({ level }: DescribedFinding): boolean =>
    repeats > 1 ? isSerious(level) : level === lead.level;
  const alike = topics.filter((one) => isAlike(one, lead) && isPeer(one));
  const main = alike.find(({ wording }) => wording.isOfAll) ?? lead;
  // Name no second topic for a repeated incident: it may belong to only one of the occasions.
  const other = repeats > 1 ? undefined : chooseCompanion(main, topics, areLinked);
  if (alike.length > 1 && (repeats > 1 || main.wording.isOfAll !== true))
    return alike.every((one) => one.headline === main.headline)
      ? unread.limit(`${main.headline}, ${formatTimes(alike.length)}`)
      : l10n.t(
          '{0} (and {1})',
          joinHeadlines(main, other),
          unread.limit(l10n.t('{0} more like it', formatInteger(alike.length - 1))),
        );
  if (repeats > 1)
    return unread.limit(l10n.t('{0}, on {1} occasions', main.headline, formatInteger(repeats)));
  const occasions = main.plain.occasions?.() ?? 1;
  return occasions > 1 &&
    (other === undefined || (!isSerious(other.level) && other.timeUsecs > main.timeUsecs))
    ? unread.limit(
        l10n.t('{0}, the first of {1} such occasions', main.headline, formatInteger(occasions)),
      )
    : joinHeadlines(main, other);
}

/** Builds the headline for a change to several accounts, if most of them were then refused or locked out. */
export function describeLockout(topics: readonly DescribedFinding[], context: AuditContext) {
  const { facts } = context;
  const all = topics.map(({ plain }) => plain);
  const changes = all[0]?.rows[0] instanceof Refusal ? all : all.slice(0, 1);
  const accounts = new Set(changes.flatMap(actsOf).map(({ user }) => user));
  const refusals = all.flatMap(({ rows }) => rows.filter((row) => row instanceof Refusal));
  const own = refusals.filter(({ user }) => accounts.has(user)).sort(byTime);
  const locked = findLockouts(facts, new Map(own.map(({ user, timeUsecs }) => [user, timeUsecs])));
  const isLocked = isMajority(locked.size, accounts.size);
  const isOutage = all.some((one) => isNotable(one) && one.rows[0] instanceof Refusal);
  const rows = own.filter(({ user }) => (isLocked ? locked.has(user) : isOutage));
  const users = distinct(rows.map(({ user }) => user));
  if (users.length < 2 || !isMajority(users.length, accounts.size)) return undefined;
  const form = isLocked ? '{0} were refused {1} and probably locked out' : '{0} were refused {1}';
  const times = formatSeriesAmount(formatTimes(rows.length), rows, context);
  const refused = l10n.t(form, formatUsers(users, true), times);
  const isCause = ({ user, timeUsecs, verb }: ActionRow): boolean =>
    user === users[0] && timeUsecs <= startUsecsOf(rows) && verb !== 'createUser';
  const causes = topics.filter(({ plain }) => actsOf(plain).some(isCause));
  const { laterWho, action } = causes.sort(byTime).at(-1)?.wording ?? {};
  return action && l10n.t('{0}, after {1}', refused, `${laterWho ?? ''} ${action}`);
}

/** Whether two findings share a rule and a verb. One built-in rule may cover both a new admin and a password reset. */
function isAlike(one: DescribedFinding, other: DescribedFinding): boolean {
  const kindOf = ({ plain: { rows, question } }: DescribedFinding): unknown =>
    actionsIn(rows)[0]?.verb ?? question;
  return (
    one.rule === other.rule && (one.rule.method === undefined || kindOf(one) === kindOf(other))
  );
}

/** What a headline says after the main topic: further harm, or else its cause, or else what followed. */
function chooseCompanion(
  main: DescribedFinding,
  topics: readonly DescribedFinding[],
  areLinked: (one: Finding, other: Finding) => boolean,
): DescribedFinding | undefined {
  // The creation of a temporary account is part of the main topic.
  const cited = main.plain.evidence?.[0]?.timeUsecs;
  const candidates = topics.filter((one) => {
    const { event, timeUsecs, rule, users, plain } = one;
    if (isAlike(one, main)) return false;
    // That an account was created does not explain why its work stopped.
    if (main.plain.joins === 'start' && plain.activity?.verb === 'createUser') return false;
    const isPartOfMain =
      event === main.event ||
      timeUsecs === main.timeUsecs ||
      plain.rows.some((row) => row.timeUsecs === cited);
    // Mention an oddity, such as an unusual login, only if it has a short phrase (`asCause`).
    if (weighHarm(plain) < 0 ? one.wording.asCause === undefined : isPartOfMain) return false;
    // Of the minor findings, only what an admin did to another user is worth a mention.
    return isNotable(plain) || (rule.isBackground === true && users.length > 1);
  });
  const before = candidates.filter(({ timeUsecs }) => timeUsecs <= main.timeUsecs).sort(byTime);
  const users = new Set(main.users);
  const harm = candidates.filter(
    ({ timeUsecs, plain }) => timeUsecs > main.timeUsecs && weighHarm(plain) > 0,
  );
  const own = before.filter((one) => one.users.some((user) => users.has(user)));
  const tried = distinct([...harm, ...own, ...before, ...candidates]).slice(0, maxTried);
  return tried
    .flatMap((one) => splitTopic(main, one))
    .find((one) => areLinked(main.plain, one.plain));
}

/** Joins two headlines, without repeating who acted or that a password was changed. */
function joinHeadlines(main: DescribedFinding, other: DescribedFinding | undefined): string {
  if (other === undefined) return main.headline;
  const { headline, who, laterWho = '', asCause } = other.wording;
  const isSameUser =
    who === main.wording.who && other.users.some((user) => formatName(user) === who);
  const [own, action] = [actionPhrase(main, other), actionPhrase(other, main)];
  const first = own === undefined ? main.headline : `${main.wording.who ?? ''} ${own}`;
  const quoted = headline === ruleText(other.rule.title) ? `“${headline}”` : headline;
  const clause = action === undefined ? quoted : isSameUser ? action : `${laterWho} ${action}`;
  if (other.lastUsecs <= main.timeUsecs) {
    const cause =
      isSameUser && action !== undefined ? (asCause ?? l10n.t('it {0}', action)) : clause;
    return l10n.t('{0}, after {1}', first, cause);
  }
  return other.timeUsecs < main.lastUsecs
    ? l10n.t('{0}, and {1}', first, clause)
    : l10n.t('{0}, then {1}', first, clause);
}

/** Splits a topic for a headline: first the commands that led up to the main topic, such as a reset, then the rest. */
function splitTopic(main: DescribedFinding, topic: DescribedFinding): DescribedFinding[] {
  const { plain, count } = topic;
  const rows = actsOf(plain).filter(({ timeUsecs }) => timeUsecs <= main.timeUsecs);
  const own = rows.filter(({ user }) => user !== undefined && main.users.includes(user));
  const isLater = own.length === 0 && isMajority(count - rows.length, count);
  if (plain.isCircumstantial === true || isLater) return [topic];
  return [own.length > 0 ? own : rows, actsOf(plain).slice(rows.length)].flatMap((part) =>
    part[0] && part[0].event !== main.event ? new DescribedFinding({ ...plain, rows: part }) : [],
  );
}

function actionPhrase(
  { wording }: DescribedFinding,
  { plain }: DescribedFinding,
): string | undefined {
  const { verb } = actionsIn(plain.rows)[0] ?? {};
  const isChange =
    verb === 'resetPassword' || (verb !== undefined && plain.question === 'differing');
  return (isChange ? wording.actionAfterChange : undefined) ?? wording.action;
}
