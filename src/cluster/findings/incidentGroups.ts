/** The three groups of open incidents, with the titles and notes that every front end displays. */
import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../log/text/quantities';
import { dayUsecs } from '../../log/time/units';
import type { Fault, FaultKind } from './activity/faults';
import { formatLocked, listLockedAtEnd, listRefusedAtEnd } from './activity/shutOutUsers';
import { joinNames, joinSentences } from '../phrases';
import { urgencyGroups, type UrgencyGroup } from './rules/rule';
import type { Verdict, VerdictEnd } from './verdict';

/** How long an incident lasted that was not over when the verdict ends. */
export function formatOngoing(endsAt: VerdictEnd): string {
  return {
    now: l10n.t('ongoing'),
    log: l10n.t('until the log ends'),
    period: l10n.t('until the period ends'),
  }[endsAt];
}

export function groupTitle(group: UrgencyGroup, endsAt: VerdictEnd): string {
  const unresolved = {
    now: l10n.t('Happening now'),
    log: l10n.t('Unresolved when the log ends'),
    period: l10n.t('Unresolved when the period ends'),
  };
  return {
    now: unresolved[endsAt],
    attention: l10n.t('Needs attention'),
    confirm: l10n.t('Changes to confirm'),
  }[group];
}

interface GroupHeading {
  readonly group: UrgencyGroup;
  readonly title: string;
  /** Stands in for an empty list. */
  readonly note?: string;
  /** Whether the note says only that nothing is failing. */
  readonly isClear?: boolean;
}

/**
 * Groups incidents. Empty groups are left out, except the first, which then says whether anything
 * is failing.
 * @param formatTime formats Unix µs
 * @param endsAt for client logs, which have no verdict
 */
export function groupIncidents<Item extends { readonly group: UrgencyGroup }>(
  listed: readonly Item[],
  verdict: Verdict | undefined,
  formatTime: (usecs: number) => string,
  endsAt = verdict?.endsAt ?? 'log',
): readonly (GroupHeading & { readonly members: readonly Item[] })[] {
  return urgencyGroups.flatMap((group) => {
    const title = groupTitle(group, endsAt);
    const members = listed.filter((one) => one.group === group);
    const quiet = group === 'now' ? verdict?.quiet?.(formatTime) : undefined;
    const counted = `${title} (${formatInteger(members.length)})`;
    if (members.length > 0)
      return { group, members, title: counted, ...(quiet && { note: quiet }) };
    if (verdict === undefined || group !== 'now') return [];
    const end = formatEnd(verdict, formatTime);
    const trouble = joinSentences(quiet, describeEndState(verdict, end));
    const note = trouble || l10n.t('Nothing is failing at the end of {0}.', end);
    return { group, members, title, note, isClear: trouble === '' };
  });
}

/** Faults that have no time, but affect the latest events too. */
const lastingFaults: readonly FaultKind[] = [
  'masked',
  'no-sequence',
  'unknown-opcodes',
  'next-page',
  'unknown-file',
];

function formatEnd({ facts, isPart }: Verdict, formatTime: (usecs: number) => string): string {
  const whole =
    facts.endUsecs < facts.record.lastUsecs ? l10n.t('the period') : l10n.t('the audit log');
  return `${isPart ? l10n.t('the loaded part') : whole}, ${formatTime(facts.endUsecs)}`;
}

/** What is wrong or unknown when the verdict ends, if anything. */
function describeEndState(verdict: Verdict, end: string): string | undefined {
  const { failing, facts, quiet } = verdict;
  if (failing !== undefined) {
    const { review, exception, headline } = failing;
    const why = review ? l10n.t('Reviewed') : exception ? l10n.t('Excepted') : l10n.t('Not listed');
    return l10n.t('{0}, but unresolved at the end of {1}: {2}.', why, end, headline);
  }
  if (facts.looksFiltered(facts.endUsecs - dayUsecs))
    return l10n.t('Unknown, because the log looks filtered.');
  const shutOut = describeShutOut(verdict).join('; ');
  if (shutOut !== '') return l10n.t('At the end of {0}, {1}.', end, shutOut);
  if (quiet !== undefined) return undefined;
  const hides = ({ kind, timeUsecs }: Fault): boolean =>
    timeUsecs === undefined ? lastingFaults.includes(kind) : kind !== 'renumbered';
  if (facts.faultsSince(facts.endUsecs - dayUsecs).some(hides))
    return l10n.t('Unknown, because some of the latest events could not be audited.');
  return facts.blind.whyUnproven(facts.endUsecs, facts.endUsecs) === undefined
    ? undefined
    : l10n.t('Unknown, because not all logs could be read.');
}

function describeShutOut({ facts, context }: Verdict): readonly string[] {
  const locked = listLockedAtEnd(facts);
  const refused = listRefusedAtEnd(context)
    .map((user) => facts.record.hiddenNames.show(user))
    .filter((user) => !locked.some(({ name }) => name === user));
  const form =
    refused.length === 1
      ? 'the last login attempt by {0} had failed'
      : 'the last login attempts by {0} had failed';
  return [
    locked.length > 0 ? formatLocked(locked) : [],
    refused.length > 0 ? l10n.t(form, joinNames(refused)) : [],
  ].flat();
}
