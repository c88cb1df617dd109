import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../../log/collections/maps';
import { formatInteger } from '../../../../log/text/quantities';
import { type EventRef, logOf } from '../../../record/recordLog';
import { countMissingEvents, type HsmGap } from '../../../record/tables/hsms';
import type { AuditContext } from '../../activity/auditContext';
import type { FactRow } from '../../activity/tables/factRow';
import type { Wording } from '../../activity/wording';
import { formatHexRange, formatLength, formatName, joinSentences } from '../../../phrases';
import { incidentIdUsecs, type Review } from '../../rules/rule';
import { type Guidance, guidanceOf } from '../../rules/ruleWording';
import { byTime, distinct, endUsecsOf, lengthOf, type Timed } from '../../../series';
import type { Detector } from '../detector';
import { findLapsedGaps } from './lapsedGaps';
import { isHsmName } from '../../../../log/syntax/hsmId';
import { secondUsecs } from '../../../../log/time/units';

interface Absence extends Required<Timed> {
  readonly hsm?: string;
  readonly hsms?: readonly string[];
  readonly by?: string | undefined;
}

/** Builds the row for a time in which something is missing. It cites the events on either side. */
export function buildAbsenceRow(
  { timeUsecs, lastUsecs, hsm, hsms = distinct([hsm]), by }: Absence,
  around: readonly (EventRef | undefined)[],
): FactRow {
  const events = distinct(around);
  const value = (column: string): string | undefined =>
    column === 'hsm' ? hsm : column === 'by' ? by : undefined;
  const involved = { users: [by], hsms };
  return { timeUsecs, lastUsecs, event: events[0], events, involved, value, sure: 'inferred' };
}

type GapRow = FactRow & { readonly gap: HsmGap };

export const filterExplanation =
  'This many gaps are typical of a filter or a query. Only an unfiltered export can show whether events were removed.';

const lookFiltered = (rows: readonly GapRow[]) => rows.every(({ gap }) => gap.looksFiltered);

export const gapsInLogs: Detector<GapRow> = {
  rules: ['events-missing'],
  needs: ['whole log', 'sequence numbers', 'separate HSMs'],
  *find(context) {
    const { record, toUsecs: end, blind } = context.facts;
    const lapsed = yield* context.shared(findLapsedGaps);
    const isUnread = (gap: HsmGap): boolean =>
      gap.isBeginning ||
      gap.to > blind.unreadFromUsecs ||
      lapsed.has(gap) ||
      blind.mayBeUnread(gap);
    const gaps = record.gaps.filter((gap) => !isUnread(gap) && Math.min(gap.from, gap.to) < end);
    const isOfExcerpt = (gap: HsmGap): boolean =>
      gap.isGuessed === true && !context.reviews.some((review) => mayCover(review, gap));
    const skipped = toGapRows(gaps.filter(isOfExcerpt));
    if (skipped.length > 0) {
      yield {
        rule: 'events-missing',
        rows: skipped,
        measure: { unit: 'commands', measured: countMissing(skipped) },
        lowered: ['excerpt'],
        joins: 'none',
        describe: describeSkipped,
        why: () => l10n.t('The log names no HSM. They are told apart by their session handles.'),
      };
    }
    const others = gaps.filter((gap) => !isOfExcerpt(gap));
    for (const [hsm, own] of groupBy(others, (gap) => gap.hsm)) {
      for (const rows of context.splitOccasions(toGapRows(own))) {
        const size = countMissing(rows);
        const measure = { unit: 'commands', measured: size } as const;
        yield {
          rule: 'events-missing',
          rows,
          measure,
          size,
          repeatKey: hsm,
          joins: 'hsm',
          cause: { key: 'gap', untilUsecs: endUsecsOf(rows) },
          mergeKey: 'gaps',
          describe: (some) => ({ ...describeGaps(some), guidance: guideOnFetched(some, context) }),
          why: (some) => (lookFiltered(some) ? l10n.t(filterExplanation) : undefined),
        };
      }
    }
  },
};

function toGapRows(gaps: readonly HsmGap[]): readonly GapRow[] {
  const rows = gaps.map((gap): GapRow => {
    const timeUsecs = Math.min(gap.from, gap.to);
    return {
      ...buildAbsenceRow({ timeUsecs, lastUsecs: gap.to, hsm: gap.hsm }, [gap.after, gap.before]),
      sure: 'recorded',
      amounts: { missing: Number(countMissingEvents([gap])) },
      gap,
    };
  });
  return rows.sort(byTime);
}

function countMissing(rows: readonly GapRow[]): number {
  return Number(countMissingEvents(rows.map(({ gap }) => gap)));
}

/** Whether a review may cover a guessed HSM's gap. Up to version 0.3.0 that was an incident, and so it stays one. */
function mayCover({ incident, through = Infinity, covers }: Review, { from, to }: HsmGap): boolean {
  const [began, time] = [incidentIdUsecs(incident), Math.min(from, to)];
  const isNamedAfterGap = began <= time && time < began + secondUsecs;
  return isNamedAfterGap || (covers?.missing !== undefined && began <= time && time < through);
}

function describeSkipped(rows: readonly GapRow[]): Wording {
  const count = countMissing(rows);
  const headline =
    count === 1
      ? l10n.t('The log skips 1 sequence number, and may be an excerpt')
      : l10n.t('The log skips {0} sequence numbers, and may be an excerpt', formatInteger(count));
  return {
    headline,
    sentence: l10n.t(
      '{0}. Its HSMs are guessed, so it cannot show whether events were lost.',
      headline,
    ),
    guidance: { advice: l10n.t('To find missing events, audit the log stream of each HSM.') },
  };
}

/** A cache cannot mark every lapse: the retention may have been raised since. */
function guideOnFetched(rows: readonly GapRow[], context: AuditContext): Guidance | undefined {
  const { logs } = context.facts.record;
  if (!rows.some(({ gap }) => logs[logOf(gap.before)]?.isFetched === true)) return undefined;
  const rule = context.rule('events-missing');
  const expired = l10n.t('Events that expired in CloudWatch between two fetches.');
  return { innocent: joinSentences(expired, rule && guidanceOf(rule).innocent) };
}

function formatLogOf(hsm: string): string {
  return isHsmName(hsm) ? l10n.t('the log of {0}', formatName(hsm)) : formatName(hsm);
}

function describeGaps(rows: readonly GapRow[]): Wording {
  const gaps = rows.map(({ gap }) => gap);
  const count = countMissingEvents(gaps);
  const hsms = distinct(gaps.map(({ hsm }) => hsm));
  const logs =
    hsms.length === 1 ? formatLogOf(hsms.join()) : l10n.t('the logs of {0} HSMs', hsms.length);
  const headline =
    count === 1n
      ? l10n.t('1 event is missing from {0}', logs)
      : l10n.t('{0} events are missing from {1}', formatInteger(Number(count)), logs);
  const numbers = formatHexRange(gaps[0]?.first, gaps[0]?.last);
  const where =
    gaps.length === 1
      ? l10n.t('sequence {0}', numbers)
      : l10n.t('{0} gaps', formatInteger(gaps.length));
  const sentence = l10n.t(
    '{0} ({1}), within {2}.',
    headline,
    where,
    formatLength(lengthOf(rows), 'up'),
  );
  if (!lookFiltered(rows)) return { headline, sentence };
  return { headline: l10n.t('The log looks filtered: {0}', headline), sentence };
}
