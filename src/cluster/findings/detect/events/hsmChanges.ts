/** Finds what happens to the HSMs themselves. */
import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../../log/text/quantities';
import { dayUsecs, hourUsecs, weekUsecs } from '../../../../log/time/units';
import type { Hsm, HsmTransition } from '../../../record/tables/hsms';
import type { RecordFacts } from '../../activity/recordFacts';
import type { FactRow } from '../../activity/tables/factRow';
import { describeClause, type Wording, nameHsm, type Doer } from '../../activity/wording';
import { formatLength, formatTimes, joinSentences, formatHsm } from '../../../phrases';
import { byTime, endUsecsOf, lengthOf } from '../../../series';
import { formatCaller } from '../calls/callWording';
import type { Detector } from '../detector';
import { buildAbsenceRow } from './missingEvents';

/** How long it takes to replace an HSM. The new one may restart in that time. */
const replacementUsecs = hourUsecs;
/** Removing an HSM that was in the cluster for less than this is not a shortage. */
const temporaryHsmUsecs = weekUsecs;

export type TransitionRow = FactRow & { readonly transition: HsmTransition };

function toTransitionRow(
  transition: HsmTransition,
  { name: hsm }: Hsm,
  lastUsecs = transition.timeUsecs,
): TransitionRow {
  const { timeUsecs, ref, before } = transition;
  return {
    ...buildAbsenceRow({ timeUsecs, lastUsecs, hsm }, [before?.ref, ref]),
    event: ref,
    sure: 'recorded',
    transition,
  };
}

/** An HSM's restarts, restores or clock setbacks up to the end of the period, in time order. */
export function listTransitions(
  hsm: Hsm,
  what: HsmTransition['what'],
  { toUsecs }: RecordFacts,
): TransitionRow[] {
  const turns = hsm.transitions.filter(
    (transition) => transition.what === what && transition.timeUsecs < toUsecs,
  );
  return turns.sort(byTime).map((transition) => toTransitionRow(transition, hsm));
}

export const hsmTransitions: Detector<TransitionRow> = {
  rules: ['hsm-restarted', 'hsm-restored'],
  needs: ['separate HSMs'],
  isCircumstantial: true,
  *find(context) {
    const { facts, thresholds } = context;
    for (const hsm of facts.record.hsms) {
      const isCut = !facts.isPart && facts.lacksBeginning(hsm);
      // The first event that was read or found need not be the HSM's first.
      const mayBeOlder =
        facts.lacksBeginning(hsm) &&
        facts.unread.overlaps(hsm.firstUsecs - replacementUsecs, hsm.firstUsecs);
      const isJoining = ({ timeUsecs }: Pick<HsmTransition, 'timeUsecs'>): boolean =>
        !mayBeOlder && timeUsecs - hsm.firstUsecs < replacementUsecs;
      const name = nameHsm(hsm.name);
      const about = { joins: 'hsm', repeatKey: hsm.name } as const;
      for (const rows of context.splitOccasions(listTransitions(hsm, 'restart', facts)))
        yield {
          ...about,
          rule: 'hsm-restarted',
          rows,
          cause: { key: 'restart', untilUsecs: endUsecsOf(rows) + thresholds.startPeriod },
          mergeKey: `restarts ${hsm.name}`,
          lowered: [!isCut && rows.every(isJoining) && 'new-hsm'],
          describe: (own) => describeTransitions(name, l10n.t('restarted'), own),
        };
      const restores = listTransitions(hsm, 'restore', facts).filter(
        ({ timeUsecs }) => !context.isInSetUp(timeUsecs),
      );
      for (const rows of context.splitOccasions(restores)) {
        if (!rows.every(isJoining))
          yield {
            ...about,
            rule: 'hsm-restored',
            rows,
            describe: (own) => describeTransitions(name, l10n.t('was restored from a backup'), own),
          };
        // All new HSMs share one `repeatKey`, so that regular replacements are folded together.
        else
          yield {
            rule: 'hsm-restored',
            rows,
            repeatKey: '',
            lowered: ['new-hsm'],
            describe: () =>
              describeClause(name, l10n.t('joined the cluster, restored from a backup')),
            why: () => l10n.t('Every new HSM starts from a backup of the cluster.'),
          };
      }
    }
  },
};

function describeTransitions(hsm: Doer, action: string, rows: readonly TransitionRow[]): Wording {
  const count = formatTimes(rows.length);
  const length = formatLength(lengthOf(rows));
  return describeClause(
    hsm,
    rows.length === 1 ? action : l10n.t('{0} {1} in {2}', action, count, length),
  );
}

/** The times with no HSM, with one for longer than a replacement takes, or with fewer than usual for a day. */
export const fewHsms: Detector<TransitionRow> = {
  rules: ['few-hsms'],
  needs: ['whole log', 'named HSMs', 'two HSMs', 'all HSMs'],
  isCircumstantial: true,
  *find(context) {
    const { facts, horizonUsecs } = context;
    const changes = listMembershipChanges(facts);
    let left = 0;
    let most = 0;
    let longest = 0;
    for (const [at, { hsm, transition }] of changes.entries()) {
      left += transition === undefined ? 1 : -1;
      most = Math.max(most, left);
      if (transition === undefined) continue;
      const next = changes[at + 1];
      const until = next?.timeUsecs ?? horizonUsecs;
      // Another HSM may have come and gone in a time that was not read.
      const size = facts.unread.longestReadPart(transition.timeUsecs, until);
      if (left === 1 && size < replacementUsecs) continue;
      const earlier = Math.max(
        facts.firstUsecs + dayUsecs,
        transition.timeUsecs - temporaryHsmUsecs,
      );
      if (left > 1 && (size < dayUsecs || facts.hsmsAt(earlier).length <= left)) continue;
      const members = facts.hsmsAt(transition.timeUsecs - replacementUsecs);
      const involved = { hsms: [...members, hsm].map(({ name }) => name) };
      const measure = { unit: 'HSMs', measured: left, usual: most } as const;
      yield {
        rule: 'few-hsms',
        rows: [{ ...toTransitionRow(transition, hsm, until), involved, sure: 'inferred' }],
        joins: 'hsm',
        repeatKey: '',
        size,
        measure,
        // A cluster that is emptied every night is not failing until it stays empty for longer.
        isOngoing: next === undefined && left === 0 && size >= longest,
        lowered: [left > 0 && 'some-left'],
        describe: () => describeShortage(hsm, measure.measured, next && size, facts),
        why: () => formatRisk(measure.measured, measure.usual),
      };
      if (left === 0) longest = Math.max(longest, size);
    }
  },
};

/**
 * @param hsm the one that ended
 * @param length in µs; undefined if the shortage still lasts
 */
function describeShortage(
  hsm: Hsm,
  left: number,
  length: number | undefined,
  facts: RecordFacts,
): Wording {
  const amount = [l10n.t('no HSM'), l10n.t('only one HSM')][left] ?? l10n.t('only {0} HSMs', left);
  const wording = describeClause(
    { phrase: l10n.t('the cluster') },
    length === undefined
      ? l10n.t('has {0} left', amount)
      : l10n.t('had {0} for {1}', amount, formatLength(length)),
  );
  const name = formatHsm(hsm.name);
  const deletion = facts.record.names.calls?.findCall(hsm, 'DeleteHsm');
  const sentence =
    deletion === undefined
      ? l10n.t('{0}, after {1} ended.', wording.headline, name)
      : l10n.t('{0}, after {1} deleted {2}.', wording.headline, formatCaller(deletion), name);
  const now = facts.hsmsAt(facts.endUsecs).length;
  if (now < 2) return { ...wording, sentence };
  const advice = l10n.t(
    'Check CloudTrail for who called DeleteHsm. The cluster now has {0} HSMs.',
    now,
  );
  return { ...wording, sentence, guidance: { advice } };
}

function formatRisk(left: number, most: number): string {
  return joinSentences(
    most > 1 && l10n.t('Before that, the logs show {0} HSMs at once.', formatInteger(most)),
    left === 0 && l10n.t('Without an HSM, no key can be used.'),
    left === 1 && l10n.t('With only one, a single failure stops all work.'),
  );
}

/** When each HSM joined, and when it ended. One whose first events have expired was always there. */
function listMembershipChanges(
  facts: RecordFacts,
): readonly { hsm: Hsm; timeUsecs: number; transition?: HsmTransition }[] {
  return facts.record.hsms
    .flatMap((hsm) => {
      const transition =
        hsm.transitions.findLast(
          ({ what, timeUsecs }) => what === 'end' && timeUsecs === hsm.endedUsecs,
        ) ?? findUnmarkedEnd(facts, hsm);
      const joined = { hsm, timeUsecs: facts.lacksBeginning(hsm) ? -1 : hsm.firstUsecs };
      return transition === undefined
        ? [joined]
        : [joined, { hsm, timeUsecs: transition.timeUsecs, transition }];
    })
    .filter(({ timeUsecs }) => timeUsecs < facts.toUsecs)
    .sort(byTime);
}

/** Builds the end of an HSM whose deletion is only in CloudTrail. It cites the HSM's last event. */
function findUnmarkedEnd(facts: RecordFacts, hsm: Hsm): HsmTransition | undefined {
  const timeUsecs = facts.endUsecsOf(hsm);
  return timeUsecs > facts.endUsecs ? undefined : { what: 'end', timeUsecs, ref: hsm.lastEvent };
}
