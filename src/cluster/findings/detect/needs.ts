import * as l10n from '@vscode/l10n';
import type { AuditContext } from '../activity/auditContext';
import type { RecordFacts } from '../activity/recordFacts';
import { formatBlindCause, formatLength } from '../../phrases';
import type { Rule, Thresholds } from '../rules/rule';

/** What a test may need from the logs. Each gives the reason why it cannot run, or false if it can. */
const needChecks = {
  'whole log': ({ isPart }) =>
    isPart && l10n.t('It needs the whole log, and only a part is loaded.'),
  'separate HSMs': ({ record }) => record.isMixed && mixedReason(),
  'sequence numbers': ({ record: { hsms } }) =>
    hsms.some(({ numbers }) => numbers === 'none') &&
    hsms.every(({ numbers }) => numbers !== 'some') &&
    l10n.t('The events have no sequence numbers.'),
  // A lapse stays for ever, and is a finding of its own. See `hiddenDifferences.ts` for what it leaves undecided.
  'no blind time': ({ blind, record, fromUsecs, endUsecs }) => {
    const cause = blind.whyUnproven(fromUsecs, endUsecs, record.hsms, 'lapse');
    return cause !== undefined && formatBlindCause(cause);
  },
  'named HSMs': ({ canCompareHsms }) => !canCompareHsms && mixedReason(),
  'two HSMs': ({ record }) =>
    record.hsms.length < 2 && l10n.t('It needs the logs of at least two HSMs.'),
  'first day': ({ showsAllUsers }) => !showsAllUsers && firstDayReason(),
} satisfies Record<string, (facts: RecordFacts) => string | false>;

/** What a detector cannot do without. A function gives the length that the log must have, in µs. */
export type Need = keyof typeof needChecks | 'all HSMs' | ((thresholds: Thresholds) => number);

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
  /** Whether the rule was tested for all but what the reason names. */
  readonly isPartial?: true;
}

/** The reason for the first of these needs that the logs do not meet; undefined if they meet all. */
export function explainLack(
  facts: RecordFacts,
  ...needs: readonly (keyof typeof needChecks)[]
): string | undefined {
  return needs.map((need) => needChecks[need](facts)).find((reason) => reason !== false);
}

/** Why the HSMs of the log cannot show that something did not happen in an inclusive time range, if they cannot. */
export function explainBlindTime(
  { blind, record }: RecordFacts,
  from: number,
  to: number,
): string | undefined {
  const cause = blind.whyUnproven(from, to, record.hsms);
  return cause && formatBlindCause(cause);
}

/** Why a detector cannot run; undefined if it can. */
export function findUnmetNeed(needs: readonly Need[], context: AuditContext): string | undefined {
  const { facts, thresholds, length } = context;
  const reasonOf = (need: Need): string | undefined => {
    if (typeof need === 'function') return lengthReason(facts, need(thresholds), length);
    if (need !== 'all HSMs') return explainLack(facts, need);
    const hadSeveral = facts.record.hsms.some(
      ({ firstUsecs }) => facts.hsmsAt(firstUsecs).length > 1,
    );
    return hadSeveral || context.history.unseenCopiesUsecs.length === 0
      ? undefined
      : oneHsmReason();
  };
  return needs.map(reasonOf).find((reason) => reason !== undefined);
}

const mixedReason = (): string => l10n.t('The logs do not say which HSM wrote each event.');
/** A copy does not prove that the cluster has another HSM: it may be from or for another cluster. */
export const oneHsmReason = (): string =>
  l10n.t('The logs show only one HSM at a time, but keys were copied, so there may be others.');
export const firstDayReason = (): string =>
  l10n.t('It needs the complete log from the cluster’s first day.');

export function lengthReason(
  facts: RecordFacts,
  needed: number,
  length: number,
): string | undefined {
  if (length >= needed) return undefined;
  const [least, most] = [formatLength(needed), formatLength(length)];
  if (facts.blind.whyUncounted(-Infinity, facts.endUsecs, facts.record.hsms) !== undefined)
    return l10n.t('It needs {0} of log without a gap.', least);
  return least === most
    ? l10n.t(
        'It needs {0} of log without a gap, and the log is {1} short.',
        least,
        formatLength(needed - length),
      )
    : l10n.t('It needs {0} of log without a gap, and the log has {1}.', least, most);
}
