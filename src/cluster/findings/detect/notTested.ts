/** Says where the log cannot decide a rule, so that "nothing found" is never claimed for it. */
import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/collections/slices';
import { capitalised } from '../../../log/text/printable';
import { formatInteger } from '../../../log/text/quantities';
import { formatUtc } from '../../../log/time/moments';
import { copyDelayUsecs } from '../../record/tables/copies';
import type { Activity } from '../activity/activity';
import type { AuditContext } from '../activity/auditContext';
import type { RecordFacts } from '../activity/recordFacts';
import { ruleForAct } from '../activity/actRules';
import { warnOfUnseenHsms } from '../activity/unseenHsms';
import { formatLength, formatHsmNames, formatShortLength, formatUnnumbered } from '../../phrases';
import { bundledThresholds, usesCondition, type Rule, type Thresholds } from '../rules/rule';
import { parseAmount, isList } from '../rules/values';
import { explainUndecidedUsers } from './hiddenDifferences';
import {
  explainBlindTime,
  explainLack,
  lengthReason,
  oneHsmReason,
  findUnmetNeed,
  type NotTested,
} from './needs';
import { detectors } from './registry';
import { explainUndecidedKeys } from './undecidedKeys';

/** Why the log cannot decide a rule, wholly or in part; undefined if it can. */
export function* explainUndecided(
  rule: Rule,
  context: AuditContext,
): Steps<Omit<NotTested, 'rule'> | undefined> {
  if (rule.table === 'currentKeys') return yield* explainUndecidedKeys(rule, context.facts);
  const reason = yield* explainLogLimit(rule, context);
  if (reason !== undefined) return { cause: 'log', reason };
  return explainUndecidedUsers(rule, context.facts);
}

function* explainLogLimit(rule: Rule, context: AuditContext): Steps<string | undefined> {
  const { facts, history } = context;
  let reason: string | undefined;
  if (usesCondition(rule)) {
    for (const column of Object.keys(rule.where)) reason ??= explainColumn(rule, column, facts);
    return reason;
  }
  for (const one of detectors.filter(({ rules }) => rules.some((id) => id === rule.id)))
    reason ??=
      findUnmetNeed(one.needs, context) ?? (one.undecided && (yield* one.undecided(context)));
  if (reason === undefined || !facts.isPart) return reason;
  const commands = history.activities
    .filter((one) => one.object === 'persistent keys' && ruleForAct(one) === rule.id)
    .reduce((sum, one) => sum + one.countBetween(facts.fromUsecs, Infinity), 0);
  if (commands === 0) return reason;
  return l10n.t(
    'Only the whole log can show whether this is routine. Such commands in the loaded part: {0}.',
    formatInteger(commands),
  );
}

function explainColumn(
  { where, table }: Rule,
  column: string,
  facts: RecordFacts,
): string | undefined {
  const { record, endUsecs } = facts;
  const condition = where[column];
  const logName = capitalised(facts.unread.logName);
  const isRange = typeof condition === 'object' && !isList(condition);
  const least = isRange ? parseAmount(condition.atLeast ?? 0) : 0;
  switch (column) {
    case 'silence':
      return (
        explainLack(facts, 'separate HSMs', 'whole log') ??
        lengthReason(
          facts,
          least,
          facts.readUntilUsecs -
            Math.max(facts.firstUsecs, facts.completeSinceUsecsAt(facts.readUntilUsecs)),
        )
      );
    case 'officers':
      return explainLack(facts, 'separate HSMs', 'whole log', 'first day');
    case 'hsms':
      return explainLack(facts, 'named HSMs', 'whole log');
    case 'missingOn':
      if (table === 'users' && record.users.some(({ name }) => facts.isLost(name)))
        return explainLack(facts, 'named HSMs');
      return explainLack(facts, 'named HSMs', 'two HSMs', 'no blind time');
    case 'takenIn':
      return (
        explainLack(facts, 'named HSMs', 'whole log') ??
        (record.hsms.length < 2 && facts.lacksOtherHsms(endUsecs) ? oneHsmReason() : undefined) ??
        explainUnseenCopy(facts)
      );
    case 'approvals':
      return explainLack(facts, 'separate HSMs');
    case 'quorumAge':
      return facts.firstQuorumUsecs <= endUsecs
        ? undefined
        : l10n.t('{0} does not show that a quorum was set.', logName);
    case 'hsmAge': {
      const reason = lengthReason(facts, least, endUsecs - facts.firstUsecs);
      return (
        reason && (facts.unread.isEmpty ? reason : (explainLack(facts, 'whole log') ?? reason))
      );
    }
    default:
      return undefined;
  }
}

/** Why the log cannot show whether a key that was copied out in the period was received, if a hole hides that. */
function explainUnseenCopy(facts: RecordFacts): string | undefined {
  for (const copy of facts.events.ofCommand('extract-key')) {
    const from = facts.record.usecsOf(copy);
    const to = from + copyDelayUsecs;
    if (facts.isInPeriod(from) && facts.blind.hasHole(from, to) && !facts.wasReceived(copy))
      return explainBlindTime(facts, from, to);
  }
  return undefined;
}

/** Lists the notes on what limits the verdict as a whole. */
export function listVerdictNotes(context: AuditContext): {
  readonly notes: readonly string[];
  /** Those that say that input or HSMs are missing. */
  readonly warnings: readonly string[];
} {
  const { facts, thresholds } = context;
  const expired = facts.record.hsms
    .filter((hsm) => facts.lacksBeginning(hsm) && !facts.record.isGuessed(hsm.name))
    .map(({ name }) => name);
  const notes = [...warnOfUnseenHsms(context.history.unseenCopiesUsecs)];
  const note = (sentence: string, ...values: string[]) => notes.push(l10n.t(sentence, ...values));
  const warnings = [...notes];
  const warn = (sentence: string, ...values: string[]): void => {
    note(sentence, ...values);
    warnings.push(l10n.t(sentence, ...values));
  };
  if (notes.length === 0 && !facts.isPart && facts.isOneOfSeveral)
    warn(
      'The log may be incomplete: it is that of one HSM, but keys were copied to or from others. Include their logs too.',
    );
  const unnumbered = formatUnnumbered(facts.blind);
  if (unnumbered !== undefined) warn('{0}', unnumbered);
  if (facts.looksFiltered())
    warn(
      'The log looks filtered, so findings may be missing or wrong. Audit an unfiltered export.',
    );
  const retired = Object.entries(bundledThresholds).flatMap(([name, { status }]) =>
    status === 'retired' && context.hasThreshold(name as keyof Thresholds) ? name : [],
  );
  if (retired.length > 0)
    note('These thresholds no longer have an effect: {0}.', retired.join(', '));
  if (facts.isPart)
    warn(
      'Only a part of the logs is loaded. The rest could explain some of the findings, or reveal others.',
    );
  else if (expired.length > 0)
    note(
      'The beginning of the log has expired or was not read for {0}. Those events are not counted as missing.',
      formatHsmNames(expired),
    );
  const unnamed = context.history.activities
    .filter(({ isUnnamed }) => isUnnamed)
    .reduce((sum, one) => sum + countUnnamed(one, facts), 0);
  const logName = capitalised(facts.unread.logName);
  if (unnamed === 1) note('{0} does not show who sent 1 command on a key or user.', logName);
  if (unnamed > 1)
    note(
      '{0} does not show who sent {1} commands on keys and users.',
      logName,
      formatInteger(unnamed),
    );
  if (context.isTooShort && !facts.isPart) {
    note(
      'The log covers {1}. Learning what is routine needs {0}, so no work on persistent keys counts as routine.',
      formatLength(thresholds.routineSpan),
      formatShortLength(context.length, thresholds.routineSpan),
    );
  }
  const late = [...facts.delivery].flatMap(([{ name }, until]) =>
    until < facts.endUsecs ? name : [],
  );
  const hasUnread = facts.unreadFromUsecs < Infinity;
  if (hasUnread)
    warn(
      'Events after {0} UTC may be missing. The checks of gaps, silences, key copies, session keys, approvals and differences between HSMs end there.',
      formatUtc(facts.unreadFromUsecs).slice(0, 16),
    );
  if (late.length > 0 && facts.endUsecs <= facts.unreadFromUsecs)
    warn(
      'From {0} UTC on, the checks of key copies, session keys, approvals, silences and differences between HSMs are waiting for the events of {1}, for at most {2}.',
      formatUtc(facts.caughtUpUsecs),
      formatHsmNames(late),
      formatLength(thresholds.deliveryDelay),
    );
  const { horizonUsecs } = context;
  const isEndRead = !facts.isPart && !hasUnread && !facts.blind.hasHole(horizonUsecs, horizonUsecs);
  if (horizonUsecs > facts.endUsecs && isEndRead) {
    const until = formatUtc(context.nowUsecs).slice(0, 16);
    note('The log group has no later event, so silences are measured until {0} UTC.', until);
  }
  return { notes, warnings };
}

/** How many of an unnamed sender's acts in the period have no name in a copy either. */
function countUnnamed(activity: Activity, { record, fromUsecs }: RecordFacts): number {
  let count = 0;
  for (let at = activity.indexAt(fromUsecs); at < activity.count; at++)
    if (record.findNamingCopy(activity.refs.at(at)) === undefined) count++;
  return count;
}
