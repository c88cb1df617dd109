import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../log/text/quantities';
import type { History } from './activities';
import type { Baseline } from './baseline';
import { ruleIdOf } from './detectors/activityJudge';
import { formatLength, formatNames } from './names';
import { usesCondition, type Rule } from './rule';
import { distinct } from './series';
import { amount, isList } from './values';

/** Says where the log cannot decide a rule, so that "nothing found" is never claimed for it. */

/** The rules that compare with the past, or rest on the absence of events. */
const needWholeLog: ReadonlySet<string> = new Set([
  'session-keys',
  'user-changed',
  'burst',
  'spree',
  'flood',
  'unusual-login',
  'deleted-user-login',
  'events-missing',
  'routine-stopped',
]);
const needSeparateHsms: ReadonlySet<string> = new Set([
  'events-missing',
  'hsm-silent',
  'deleted-user-login',
  'routine-stopped',
]);

/** Why the log cannot decide a rule, wholly or in part; undefined if it can. */
export function undecided(rule: Rule, history: History, baseline: Baseline): string | undefined {
  if (!usesCondition(rule)) return undecidedDetector(rule, history, baseline);
  return Object.keys(rule.where)
    .map((column) => undecidedColumn(rule, column, baseline))
    .find((reason) => reason !== undefined);
}

export const partReason = (): string =>
  l10n.t('It needs the whole log, and only a part is loaded.');
export const mixedReason = (): string => l10n.t('The logs do not say which HSM wrote each event.');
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

function undecidedDetector(
  { id, isLevelSet }: Rule,
  { activities }: History,
  baseline: Baseline,
): string | undefined {
  const { facts, thresholds, length } = baseline;
  if (facts.record.isMixed && needSeparateHsms.has(id)) return mixedReason();
  if (facts.isPart) {
    const commands = activities
      .filter((one) => one.object === 'persistent keys' && ruleIdOf(one) === id)
      .reduce((sum, { rows }) => sum + rows.filter(({ time }) => facts.isInTime(time)).length, 0);
    if (commands > 0)
      return l10n.t(
        'Only the whole log can show whether this is routine. Such commands in the loaded part: {0}.',
        formatInteger(commands),
      );
    if (id === 'hsm-silent')
      return l10n.t('An HSM that is still silent cannot be told from a log that is not loaded.');
    if (needWholeLog.has(id) && !(id === 'user-changed' && isLevelSet === true))
      return partReason();
  }
  if (id === 'hsm-silent' && facts.record.hsms.length < 2) return aloneReason();
  if (id === 'flood') return lengthReason(thresholds.learningPeriod, length);
  if (id === 'unusual-login')
    return lengthReason(thresholds.retiredAfter + thresholds.routineSpan, length);
  return id === 'routine-stopped' ? lengthReason(thresholds.routineSpan, length) : undefined;
}

function undecidedColumn(
  { where, table }: Rule,
  column: string,
  { facts }: Baseline,
): string | undefined {
  const { record, isPart, end } = facts;
  const mixed = record.isMixed ? mixedReason() : undefined;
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
      return mixed ?? part;
    case 'missingOn':
      return mixed ?? (record.hsms.length < 2 ? aloneReason() : undefined);
    case 'takenIn':
      return (
        mixed ??
        part ??
        (record.hsms.length < 2 && facts.lacksOtherHsms(end)
          ? l10n.t('The logs of the other HSMs are missing.')
          : undefined)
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
export function notesOn(baseline: Baseline, differingCopies: number): readonly string[] {
  const { facts, thresholds } = baseline;
  const expired = distinct(
    facts.record.gaps.map(({ isBeginning, hsm }) => (isBeginning ? hsm : undefined)),
  );
  const notes: string[] = [];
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
  if (baseline.isTooShort && !facts.isPart) {
    const [needed, length] = [thresholds.routineSpan, baseline.length].map(formatLength);
    notes.push(
      l10n.t(
        'Routine takes {0} to show, and the log covers {1}, so nothing on persistent keys counts as routine.',
        needed ?? '',
        length ?? '',
      ),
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
