import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/slices';
import { formatInteger } from '../../../log/text/quantities';
import { formatUtc } from '../../../log/time/moments';
import type { AuditContext } from '../activity/auditContext';
import { ruleOf } from '../activity/stakes';
import { unseenHsmNotes } from '../activity/unseenHsms';
import { formatLength, formatNames } from '../phrases';
import { usesCondition, type Rule } from '../rules/rule';
import { amount, isList } from '../rules/values';
import { distinct } from '../series';
import type { NotTested } from '../verdict';
import type { Detector, Need } from './detector';
import { detectors } from './registry';
import { undecidedKeys } from './undecidedKeys';

/** Says where the log cannot decide a rule, so that "nothing found" is never claimed for it. */

/** Why the log cannot decide a rule, wholly or in part; undefined if it can. */
export function* undecided(
  rule: Rule,
  context: AuditContext,
): Steps<Pick<NotTested, 'cause' | 'reason'> | undefined> {
  if (rule.table === 'currentKeys') return yield* undecidedKeys(rule, context.facts);
  const reason = lackOfLog(rule, context);
  return reason === undefined ? undefined : { cause: 'log', reason };
}

function lackOfLog(rule: Rule, context: AuditContext): string | undefined {
  const reasons = usesCondition(rule)
    ? Object.keys(rule.where).map((column) => undecidedColumn(rule, column, context))
    : detectors
        .filter(({ rules }) => rules.some((id) => id === rule.id))
        .map((detector) => unmetNeed(detector, context));
  const reason = reasons.find((one) => one !== undefined);
  if (reason !== partReason() || usesCondition(rule)) return reason;
  const { facts, history } = context;
  const commands = history.activities
    .filter((one) => one.object === 'persistent keys' && ruleOf(one) === rule.id)
    .reduce((sum, { tally }) => sum + tally.between(facts.from, Infinity), 0);
  if (commands === 0) return reason;
  return l10n.t(
    'Only the whole log can show whether this is routine. Such commands in the loaded part: {0}.',
    formatInteger(commands),
  );
}

/** Why a detector cannot run; undefined if it can. */
export function unmetNeed(
  { needs }: Pick<Detector, 'needs'>,
  context: AuditContext,
): string | undefined {
  const { facts, thresholds, length } = context;
  const reasonOf = (need: Need): string | undefined => {
    switch (need) {
      case 'whole log':
        return facts.isPart ? partReason() : undefined;
      case 'separate HSMs':
        return facts.record.isMixed ? mixedReason() : undefined;
      case 'named HSMs':
        return facts.canCompareHsms ? undefined : mixedReason();
      case 'two HSMs':
        return facts.record.hsms.length < 2 ? aloneReason() : undefined;
      default:
        return lengthReason(need(thresholds), length);
    }
  };
  return needs.map(reasonOf).find((reason) => reason !== undefined);
}

export const partReason = (): string =>
  l10n.t('It needs the whole log, and only a part is loaded.');
export const mixedReason = (): string => l10n.t('The logs do not say which HSM wrote each event.');
/** A copy does not prove that the cluster has another HSM: it may be from or for another cluster. */
export const oneHsmReason = (): string =>
  l10n.t('The logs show only one HSM at that time, but keys were copied, so there may be others.');
const aloneReason = (): string => l10n.t('It needs the logs of at least two HSMs.');

function lengthReason(needed: number, length: number): string | undefined {
  if (length >= needed) return undefined;
  const [least, most] = [formatLength(needed), formatLength(length)];
  return least === most
    ? l10n.t(
        'It needs {0} of log without a gap, and the log is {1} short.',
        least,
        formatLength(needed - length),
      )
    : l10n.t('It needs {0} of log without a gap, and the log has {1}.', least, most);
}

function undecidedColumn(
  { where, table }: Rule,
  column: string,
  { facts }: AuditContext,
): string | undefined {
  const { record, isPart, end } = facts;
  const mixed = record.isMixed ? mixedReason() : undefined;
  const unnamed = facts.canCompareHsms ? undefined : mixedReason();
  const part = isPart ? partReason() : undefined;
  switch (column) {
    case 'silence': {
      const { silence } = where;
      const least = typeof silence === 'object' && !isList(silence) ? silence.atLeast : undefined;
      return (
        mixed ??
        part ??
        lengthReason(amount(least ?? 0), end - Math.max(facts.first, facts.wholeSince))
      );
    }
    case 'officers':
      return (
        mixed ??
        part ??
        (facts.isWhole
          ? undefined
          : l10n.t('It needs the complete log from the cluster’s first day.'))
      );
    case 'hsms':
      return unnamed ?? part;
    case 'missingOn':
      return unnamed ?? (record.hsms.length < 2 ? aloneReason() : undefined);
    case 'takenIn':
      return (
        unnamed ??
        part ??
        (record.hsms.length < 2 && facts.lacksOtherHsms(end) ? oneHsmReason() : undefined)
      );
    case 'approvals':
      return mixed;
    case 'quorumAge':
      return facts.firstQuorum <= end
        ? undefined
        : l10n.t('The log does not show that a quorum was set.');
    case 'hsmAge': {
      const { hsmAge } = where;
      const least = typeof hsmAge === 'object' && !isList(hsmAge) ? hsmAge.atLeast : undefined;
      return table === 'actions' ? lengthReason(amount(least ?? 0), end - facts.first) : undefined;
    }
    default:
      return undefined;
  }
}

/** What limits the verdict as a whole. */
export function notesOn(context: AuditContext, differingCopies: number): readonly string[] {
  const { facts, thresholds } = context;
  const expired = distinct(
    facts.record.gaps.map(({ isBeginning, hsm }) => (isBeginning ? hsm : undefined)),
  );
  const notes = [...unseenHsmNotes(facts)];
  if (facts.isPart)
    notes.push(
      l10n.t(
        'Only a part of the logs is loaded, so findings that the rest could explain are left out.',
      ),
    );
  else if (expired.length > 0)
    notes.push(
      l10n.t(
        'The beginning of the log has expired or was not read for {0}. Those events are not counted as missing.',
        formatNames(expired),
      ),
    );
  if (context.isTooShort && !facts.isPart) {
    const [needed, length] = [thresholds.routineSpan, context.length].map(formatLength);
    notes.push(
      l10n.t(
        'Routine takes {0} to show, and the log covers {1}, so nothing on persistent keys counts as routine.',
        needed ?? '',
        length ?? '',
      ),
    );
  }
  if (context.horizon > facts.end && !facts.isPart) {
    const until = formatUtc(context.horizon).slice(0, 16);
    notes.push(
      l10n.t('The log group has no later event, so silences are measured until {0} UTC.', until),
    );
  }
  if (differingCopies > 0) {
    notes.push(
      l10n.t(
        'Events that occur twice with different content: {0}. One copy may have been edited, and only one was audited. “cloudhsm-logs check” shows them.',
        formatInteger(differingCopies),
      ),
    );
  }
  return notes;
}
