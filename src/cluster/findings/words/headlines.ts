import * as l10n from '@vscode/l10n';
import type { Verb } from '../../../log/reference/opcode';
import { formatInteger } from '../../../log/text/quantities';
import { actsOf } from '../detect/finding';
import { formatName, formatTimes } from '../phrases';
import { isSerious } from '../rules/rule';
import { ruleText } from '../rules/ruleWords';
import { byTime } from '../series';
import type { DescribedFinding } from './describedFinding';

/**
 * The main topic of an incident, with what led up to it or else what followed. Without a full stop.
 * @param topics the most important first
 */
export function headlineOf([main, ...others]: readonly DescribedFinding[]): string {
  if (main === undefined) return '';
  const other = companionOf(main, others);
  const alike = others.filter(
    (one) => isAlike(one, main) && one.level === main.level && one !== other,
  );
  const isCause = other !== undefined && other.time < main.time;
  const headline = isCause ? joinHeadlines(other, main) : main.headline;
  if (alike.length > 0)
    return alike.every((one) => one.headline === main.headline)
      ? `${headline}, ${formatTimes(alike.length + 1)}`
      : l10n.t('{0} (and {1} more like it)', headline, formatInteger(alike.length));
  const occasions = main.plain.occasions?.() ?? 1;
  if (other !== undefined && !isCause && (occasions === 1 || isSerious(other.level)))
    return joinHeadlines(main, other);
  return occasions > 1
    ? l10n.t('{0}, the first of {1} such occasions', headline, formatInteger(occasions))
    : headline;
}

/** One rule may cover several acts, such as creating an admin and resetting its password. */
function isAlike(one: DescribedFinding, other: DescribedFinding): boolean {
  const verb = ({ plain }: DescribedFinding): Verb | undefined => actsOf(plain)[0]?.verb;
  return one.rule === other.rule && (one.rule.method === undefined || verb(one) === verb(other));
}

/** What a headline says beside the main topic: its cause if there is one, or else what followed. */
function companionOf(
  main: DescribedFinding,
  others: readonly DescribedFinding[],
): DescribedFinding | undefined {
  const candidates = others.filter(({ event, time, level, rule, users, plain }) => {
    if (event === main.event || time === main.time) return false;
    // Of several users who logged in at an unusual hour, some may have been woken by the incident.
    const isWeak = !isSerious(level) || (plain.question === 'off-hours' && users.length > 1);
    if (plain.isCircumstantial === true && isWeak) return false;
    return rule !== main.rule || (plain.mergeKey !== undefined && actsOf(main.plain).length > 0);
  });
  const before = candidates.filter(({ time }) => time < main.time).sort(byTime);
  // A user's change of its own password is seldom how a story begins.
  const causes = before.filter(
    ({ rule, users }) => !(rule.isBackground === true && users.length === 1),
  );
  const users = new Set(main.users);
  const cause = causes.find((one) => one.users.some((user) => users.has(user))) ?? causes[0];
  return cause ?? before[0] ?? candidates[0];
}

function joinHeadlines(first: DescribedFinding, second: DescribedFinding): string {
  const then = continuationOf(first, second);
  return second.time < first.last
    ? l10n.t('{0}, and {1}', first.headline, then)
    : l10n.t('{0}, then {1}', first.headline, then);
}

/** The second of two headlines, without repeating who acted or on which key. */
function continuationOf(
  first: DescribedFinding,
  { wording, users, rule }: DescribedFinding,
): string {
  const { headline, who, laterWho, did, didAfterChange, key } = wording;
  if (did === undefined) return headline === ruleText(rule.title) ? `“${headline}”` : headline;
  const isSameKey = key !== undefined && key.handle === first.wording.key?.handle;
  const shorter = first.rule.isBackground === true ? didAfterChange : undefined;
  const rest = isSameKey ? key.didToIt : (shorter ?? did);
  const isSameUser = who === first.wording.who && users.some((user) => formatName(user) === who);
  return isSameUser ? rest : `${laterWho ?? ''} ${rest}`;
}
