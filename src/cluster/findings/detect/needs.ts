import * as l10n from '@vscode/l10n';
import type { AuditContext } from '../activity/auditContext';
import { formatLength } from '../phrases';
import type { Rule, Thresholds } from '../rules/rule';

/** What a detector cannot do without. A function gives the length that the log must have, in µs. */
export type Need =
  | 'whole log'
  | 'separate HSMs'
  | 'named HSMs'
  | 'two HSMs'
  | 'all HSMs'
  | 'first day'
  | ((thresholds: Thresholds) => number);

/** A rule that could not be applied, wholly or in part. */
export interface NotTested {
  readonly rule: Rule;
  /**
   * - `rule`: the rules file must be corrected
   * - `input`: what was given for this test could not be used
   * - `log`: the log cannot decide
   */
  readonly cause: 'rule' | 'input' | 'log';
  /** Whole sentences, made printable. */
  readonly reason: string;
}

/** Why a detector cannot run; undefined if it can. */
export function unmetNeed(needs: readonly Need[], context: AuditContext): string | undefined {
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
      case 'all HSMs': {
        const hadSeveral = facts.record.hsms.some(({ first }) => facts.membersAt(first).length > 1);
        return hadSeveral || context.history.unseenCopies.length === 0 ? undefined : oneHsmReason();
      }
      case 'first day':
        return facts.isWhole ? undefined : firstDayReason();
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
  l10n.t('The logs show only one HSM at a time, but keys were copied, so there may be others.');
export const firstDayReason = (): string =>
  l10n.t('It needs the complete log from the cluster’s first day.');
const aloneReason = (): string => l10n.t('It needs the logs of at least two HSMs.');

export function lengthReason(needed: number, length: number): string | undefined {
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
