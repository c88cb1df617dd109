import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../../log/collections/slices';
import { formatInteger } from '../../../../log/text/quantities';
import { dayUsecs } from '../../../../log/time/units';
import type { TimedEvent } from '../../../record/recordLog';
import type { Hsm } from '../../../record/tables/hsms';
import type { AuditContext } from '../../activity/auditContext';
import { isListed } from '../../activity/hsmList';
import { countMissedLogins } from '../../activity/missedLogins';
import type { FactRow } from '../../activity/tables/factRow';
import { type Wording, describeClause, formatDoer, nameHsm } from '../../activity/wording';
import { formatLength, joinSentences } from '../../../phrases';
import { guidanceOf } from '../../rules/ruleWording';
import {
  byTime,
  endUsecsOf,
  isMajority,
  lengthOf,
  startUsecsOf,
  visitInSteps,
} from '../../../series';
import { UnreadTimes } from '../../../unreadTimes';
import type { Detection, Detector } from '../detector';
import { listTransitions, type TransitionRow } from './hsmChanges';
import { buildAbsenceRow } from './missingEvents';

type SilenceRow = FactRow & { readonly logins: number; readonly isOpen: boolean };

interface Silence extends Detection<SilenceRow> {
  readonly hsm: string;
  /** Whether it lasts until the end of the period. */
  readonly isOpen: boolean;
}

function describeSilence(hsm: string, rows: readonly SilenceRow[], isOpen: boolean): Wording {
  const name = formatDoer(nameHsm(hsm), true);
  const length = formatLength(lengthOf(rows));
  const headline = isOpen
    ? l10n.t('{0} has been silent for {1}', name, length)
    : l10n.t('{0} was silent for {1}', name, length);
  return { headline, sentence: l10n.t('{0}, while the other HSMs kept logging.', headline) };
}

function describeRemoval(hsm: string): Wording {
  const action = l10n.t('no longer exists, and its log may be cut off');
  const guidance = {
    advice: l10n.t(
      'Find out when and why the HSM was deleted. If that was long after its last event, commands may be missing from its log.',
    ),
    innocent: l10n.t('An HSM that AWS replaced or that was deleted as planned.'),
  };
  return { ...describeClause(nameHsm(hsm), action), guidance };
}

function addPossibleDeletion(wording: Wording, context: AuditContext): Wording {
  const rule = context.rule('hsm-silent');
  const deleted = l10n.t('An HSM that was deleted.');
  const innocent = joinSentences(rule && guidanceOf(rule).innocent, deleted);
  return { ...wording, guidance: { innocent } };
}

/** @param successor an HSM that joined soon after a silence began that still lasts */
function addSuccessor(wording: Wording, rows: readonly SilenceRow[], successor: Hsm): Wording {
  const later = formatLength(successor.firstUsecs - startUsecsOf(rows.slice(-1)));
  const joined = l10n.t(
    '{0} joined {1} after its last event, and may have replaced it.',
    formatDoer(nameHsm(successor.name), true),
    later,
  );
  return { ...wording, sentence: `${wording.sentence} ${joined}` };
}

/** Clients log in to every HSM, so the logins on the others show what a silent one has missed. */
export const silentHsms: Detector<SilenceRow> = {
  rules: ['hsm-silent'],
  needs: ['named HSMs', 'two HSMs'],
  *find(context) {
    for (const one of yield* context.shared(findHsmSilences)) if (!one.isOpen) yield one;
  },
};

/** A silence at the end looks the same as a log that is not loaded, so this needs the whole log. */
export const stillSilentHsms: Detector<SilenceRow> = {
  rules: ['hsm-silent'],
  needs: ['named HSMs', 'two HSMs', 'whole log'],
  *find(context) {
    for (const one of yield* context.shared(findHsmSilences)) if (one.isOpen) yield one;
  },
};

/** Whether AWS's list of HSMs could change what the audit says. */
export function* hasOpenSilence(context: AuditContext): Steps<boolean> {
  if (context.rule('hsm-silent') === undefined || context.facts.record.hsms.length < 2)
    return false;
  return (yield* context.shared(findHsmSilences)).some(({ isOpen }) => isOpen);
}

export function* findHsmSilences(context: AuditContext): Steps<readonly Silence[]> {
  const { facts, thresholds } = context;
  const { record, endUsecs, isPart, unreadFromUsecs } = facts;
  const found: Silence[] = [];
  for (const member of record.hsms) {
    const { name: hsm, endedUsecs, restartsUsecs, pauses } = member;
    const unseen = new UnreadTimes([
      ...facts.blind.holesOf(hsm),
      ...record.listStreamDeletions(hsm),
    ]);
    const rows: SilenceRow[] = [];
    const test = (before: TimedEvent, after: TimedEvent | undefined): void => {
      const timeUsecs = before.timeUsecs;
      const lastUsecs = Math.min(after?.timeUsecs ?? endUsecs, unreadFromUsecs);
      // Events that nobody saw may have ended the silence, or the HSM.
      const [silence] = unseen
        .readParts(timeUsecs, Math.min(after?.timeUsecs ?? Infinity, unreadFromUsecs))
        .filter(({ from }) => after !== undefined || from === timeUsecs)
        .flatMap((part) => {
          const logins = countMissedLogins(part.from, part.to, context);
          return logins === undefined ? [] : { ...part, logins };
        });
      if (silence === undefined) return;
      if (facts.gapsBetween(timeUsecs + 1, lastUsecs - 1, hsm).length > 0) return;
      // A log without numbers or logins may be a query's result, which would not show them in this time either.
      if (
        member.firstLoginUsecs === Infinity &&
        facts.blind.whyUnproven(timeUsecs, timeUsecs, [member])
      )
        return;
      // Only unbroken sequence numbers prove that nothing was left unloaded.
      if (
        isPart &&
        (after === undefined || restartsUsecs.some((at) => at > timeUsecs && at <= lastUsecs))
      )
        return;
      rows.push({
        ...buildAbsenceRow(
          { timeUsecs: silence.from, lastUsecs: after ? silence.to : lastUsecs, hsm },
          [before.ref, after?.ref],
        ),
        logins: silence.logins,
        isOpen: after === undefined,
      });
    };
    const setbacks = listTransitions(member, 'setback', facts);
    let latest =
      member.lastUsecs < facts.toUsecs
        ? { ref: member.lastEvent, timeUsecs: member.lastUsecs }
        : undefined;
    yield* visitInSteps(pauses, ({ before, after }) => {
      // If the clock went back by most of a pause within a day, it may only have jumped ahead.
      const isUndone = ({
        transition: { timeUsecs, before: { timeUsecs: from } = after },
      }: TransitionRow): boolean =>
        from >= after.timeUsecs &&
        from < after.timeUsecs + dayUsecs &&
        isMajority(from - timeUsecs, after.timeUsecs - before.timeUsecs);
      if (before.timeUsecs >= facts.toUsecs || setbacks.some(isUndone)) return;
      if (after.timeUsecs < facts.toUsecs) test(before, after);
      else latest = before;
    });
    const gone = facts.endUsecsOf(member);
    if (latest !== undefined && gone >= facts.toUsecs) test(latest, undefined);
    // It was deleted without an end marker, so the silence lasts only until the call of DeleteHsm.
    else if (latest !== undefined && endedUsecs === undefined && !isPart)
      test(latest, { ...latest, timeUsecs: Math.min(gone, endUsecs) });
    for (const own of context.splitOccasions(rows.sort(byTime))) {
      const measured = own.reduce((sum, row) => sum + row.logins, 0);
      const { isOpen = false, timeUsecs = 0 } = own.at(-1) ?? {};
      const successor = record.hsms.find(
        ({ firstUsecs }) =>
          isOpen &&
          firstUsecs > timeUsecs &&
          firstUsecs < timeUsecs + dayUsecs &&
          firstUsecs <= endUsecs,
      );
      // An HSM that logged again after the audited period was there during this silence.
      const exists = !isOpen || timeUsecs < member.lastUsecs || isListed(member, facts.hsmList);
      const isUnreplaced = isOpen && successor === undefined;
      found.push({
        rule: 'hsm-silent',
        question: 'stopped',
        hsm,
        rows: own,
        joins: 'hsm',
        repeatKey: hsm,
        measure: { unit: 'logins', measured, limit: thresholds.silenceLogins },
        size: lengthOf(own),
        isOpen,
        isOngoing: isUnreplaced && exists !== false,
        isFinal: isUnreplaced && exists === false,
        describe(some) {
          const base = exists === false ? describeRemoval(hsm) : describeSilence(hsm, some, isOpen);
          const wording = exists === undefined ? addPossibleDeletion(base, context) : base;
          return successor === undefined ? wording : addSuccessor(wording, some, successor);
        },
        why: () =>
          l10n.t(
            exists === false
              ? 'AWS does not list it in the cluster, and its log has no end marker. The other HSMs logged {0} logins while it logged nothing.'
              : 'The other HSMs logged {0} logins in that time, and no end marker says that this one was deleted.',
            facts.unread.atLeast(formatInteger(measured), startUsecsOf(own), endUsecsOf(own)),
          ),
      });
    }
    yield;
  }
  return found;
}
