import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import { actionsIn } from '../activity/tables/actionTable';
import { actsOf, harmOf, isNotable } from '../detect/finding';
import { formatName, formatTimes } from '../phrases';
import { isSerious } from '../rules/rule';
import { ruleText } from '../rules/ruleWords';
import { byTime, isMost } from '../series';
import { DescribedFinding } from './describedFinding';

/**
 * The main topic of an incident, and then what it led to or what led up to it. Without a full stop.
 * @param topics the most important first
 */
export function headlineOf(topics: readonly DescribedFinding[]): string {
  const [lead] = topics;
  if (lead === undefined) return '';
  const alike = topics.filter((one) => isAlike(one, lead) && one.level === lead.level);
  const main = alike.find(({ wording }) => wording.isOfAll) ?? lead;
  const other = companionOf(main, topics);
  if (alike.length > 1 && main.wording.isOfAll !== true)
    return alike.every((one) => one.headline === main.headline)
      ? `${main.headline}, ${formatTimes(alike.length)}`
      : l10n.t(
          '{0} (and {1} more like it)',
          joinHeadlines(main, other),
          formatInteger(alike.length - 1),
        );
  const occasions = main.plain.occasions?.() ?? 1;
  return occasions > 1 &&
    (other === undefined || (!isSerious(other.level) && other.time > main.time))
    ? l10n.t('{0}, the first of {1} such occasions', main.headline, formatInteger(occasions))
    : joinHeadlines(main, other);
}

/** One built-in rule may cover several things, such as creating an admin and resetting its password. */
function isAlike(one: DescribedFinding, other: DescribedFinding): boolean {
  const kindOf = ({ plain: { rows, question } }: DescribedFinding): unknown =>
    actionsIn(rows)[0]?.verb ?? question;
  return (
    one.rule === other.rule && (one.rule.method === undefined || kindOf(one) === kindOf(other))
  );
}

/** What a headline says after the main topic: further harm, or else its cause, or else what followed. */
function companionOf(
  main: DescribedFinding,
  topics: readonly DescribedFinding[],
): DescribedFinding | undefined {
  const candidates = topics.filter((one) => {
    const { event, time, rule, users, plain } = one;
    if (isAlike(one, main)) return false;
    // Mention an oddity, such as an unusual login, only if it has a short phrase (`asCause`).
    if (
      harmOf(plain) < 0
        ? one.wording.asCause === undefined
        : event === main.event || time === main.time
    )
      return false;
    // Of the minor findings, only what an admin did to another user is worth a mention.
    return isNotable(plain) || (rule.isBackground === true && users.length > 1);
  });
  const before = candidates.filter(({ time }) => time <= main.time).sort(byTime);
  const users = new Set(main.users);
  return (
    candidates.find(({ time, plain }) => time > main.time && harmOf(plain) > 0) ??
    before.find((one) => one.users.some((user) => users.has(user))) ??
    before[0] ??
    candidates[0]
  );
}

/** Joins two headlines, without repeating who acted or that a password was changed. */
function joinHeadlines(main: DescribedFinding, companion: DescribedFinding | undefined): string {
  if (companion === undefined) return main.headline;
  const other = partBefore(main, companion) ?? companion;
  const { headline, who, laterWho = '', asCause } = other.wording;
  const isSameUser =
    who === main.wording.who && other.users.some((user) => formatName(user) === who);
  const [own, did] = [didBeside(main, other), didBeside(other, main)];
  const first = own === undefined ? main.headline : `${main.wording.who ?? ''} ${own}`;
  const quoted = headline === ruleText(other.rule.title) ? `“${headline}”` : headline;
  const clause = did === undefined ? quoted : isSameUser ? did : `${laterWho} ${did}`;
  if (other.last <= main.time) {
    const cause = isSameUser && did !== undefined ? (asCause ?? l10n.t('it {0}', did)) : clause;
    return l10n.t('{0}, after {1}', first, cause);
  }
  return other.time < main.last
    ? l10n.t('{0}, and {1}', first, clause)
    : l10n.t('{0}, then {1}', first, clause);
}

/** The commands that led up to a finding, such as a reset without its later repair. Undefined if most came later. */
function partBefore(
  main: DescribedFinding,
  { plain, count }: DescribedFinding,
): DescribedFinding | undefined {
  const rows = actsOf(plain).filter(({ time }) => time <= main.time);
  return plain.isCircumstantial === true || isMost(count - rows.length, count)
    ? undefined
    : new DescribedFinding({ ...plain, rows });
}

function didBeside({ wording }: DescribedFinding, { plain }: DescribedFinding): string | undefined {
  const { verb } = actionsIn(plain.rows)[0] ?? {};
  const isChange =
    verb === 'resetPassword' || (verb !== undefined && plain.question === 'differing');
  return (isChange ? wording.didAfterChange : undefined) ?? wording.did;
}
