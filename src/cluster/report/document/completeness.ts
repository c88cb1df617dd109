/** The first page's timeline of the HSMs' logs. */
import * as l10n from '@vscode/l10n';
import { lastPathPart } from '../../../log/syntax/streamNames';
import { formatList } from '../../../log/text/lists';
import { printable } from '../../../log/text/printable';
import {
  pluralise,
  pluraliseOrNone,
  formatEventCount,
  formatInteger,
} from '../../../log/text/quantities';
import { dayUsecs, msToUsecs } from '../../../log/time/units';
import { isChangedOrMissing } from '../../checkpoints/checkpointTest';
import { countAbsentEvents, joinComparedRanges } from '../../checkpoints/ranges';
import { listFailedClaims } from '../../findings/detect/assumptions/assumptions';
import { joinSentences } from '../../phrases';
import { distinct } from '../../series';
import { type Hsm, countMissingEvents } from '../../record/tables/hsms';
import { hsmsInPeriod } from '../periodFacts';
import type { DocSection, BarSegment, DocText, TimelineBlock } from './document';
import type { DocumentFacts } from './documentFacts';
import { column, note } from './wording';

/** How many rows of HSMs fit on the first page. */
const maxHsms = 5;

export function countHsmRows({ facts }: DocumentFacts): number {
  return Math.min(hsmsInPeriod(facts).length, maxHsms);
}

export function countPeriodEvents({ facts, eventCounts }: DocumentFacts): number {
  return hsmsInPeriod(facts).reduce((sum, { name }) => sum + (eventCounts.get(name) ?? 0), 0);
}

/** Why the files, or another view, have more events than `countPeriodEvents`. */
function describeUncounted({ facts, eventCounts, uncounted }: DocumentFacts): string | false {
  const hsms = new Set(facts.record.hsms.map(({ name }) => name));
  const others = [...eventCounts].reduce(
    (sum, [log, count]) => sum + (hsms.has(log) ? 0 : count),
    0,
  );
  const parts = [
    pluraliseOrNone(others, '', '1 certificate event', '{0} certificate events'),
    pluraliseOrNone(uncounted.duplicates, '', '1 duplicate', '{0} duplicates'),
    pluraliseOrNone(uncounted.untimed, '', '1 event without a time', '{0} events without a time'),
  ].filter((part) => part !== '');
  return parts.length > 0 && l10n.t('Not counted: {0}.', formatList(parts));
}

export function buildCompleteness(input: DocumentFacts): DocSection {
  const { facts, checkpoint, verdict } = input;
  const hsms = hsmsInPeriod(facts);
  const events = formatEventCount(countPeriodEvents(input));
  const from = pluralise(hsms.length, '{1} from 1 HSM', '{1} from {0} HSMs', events);
  const left = facts.hsmsAt(facts.endUsecs).length;
  const failed = listFailedClaims(verdict.assumptions);
  const remarks = [
    describeUncounted(input),
    l10n.t(
      'Each HSM numbers its events, so a lost event leaves a gap, unless it was among the last before a restart or the end.',
    ),
    facts.gapsBetween(facts.fromUsecs, facts.endUsecs).some(({ isBeginning }) => isBeginning) &&
      l10n.t(
        'The beginning of the log has expired or was not read, and is not counted as missing.',
      ),
    checkpoint !== undefined &&
      l10n.t(
        'A checkpoint proves that events are unchanged since it was made only if somebody else keeps it.',
      ),
    l10n.t(
      'The log records logins and the management of users and keys. It does not record signing, encryption or client addresses.',
    ),
    l10n.t(
      'The findings rest on assumptions about how HSMs log, which have not been tried on a live cluster (see Appendix B).',
    ),
    failed.length > 0 && l10n.t('This log contradicts the assumption {0}.', formatList(failed)),
  ];
  return {
    title: l10n.t('Completeness'),
    aside: facts.record.isMixed
      ? events
      : left === hsms.length
        ? from
        : l10n.t('{0}, {1} of them still in the cluster', from, left),
    blocks: [buildTimeline(hsms, input), note(joinSentences(...remarks))],
  };
}

function buildTimeline(hsms: readonly Hsm[], input: DocumentFacts): TimelineBlock {
  const { facts, beginUsecs, calendar, checkpoint, eventCounts } = input;
  const { endUsecs } = facts;
  const byName = new Map(hsms.map((hsm) => [hsm.name, hsm]));
  // The checkpoint may know an HSM whose whole log is gone.
  const names = distinct([
    ...byName.keys(),
    ...(checkpoint?.ranges ?? []).filter(isChangedOrMissing).map(({ boot }) => boot.hsm),
  ]);
  const groups = names.map((name) => [name]);
  if (names.length > maxHsms) groups.splice(maxHsms - 1, Infinity, names.slice(maxHsms - 1));
  const share = (time: number): number =>
    (Math.min(Math.max(time, beginUsecs), endUsecs) - beginUsecs) /
    Math.max(1, endUsecs - beginUsecs);
  const rows = groups.map((group): readonly DocText[] => {
    const own = group.flatMap((name) => byName.get(name) ?? []);
    const first = Math.max(beginUsecs, Math.min(...own.map((hsm) => hsm.firstUsecs)));
    const last = Math.min(endUsecs, Math.max(...own.map((hsm) => hsm.lastUsecs)));
    const gaps = group.flatMap((name) => facts.gapsBetween(facts.fromUsecs, endUsecs, name));
    const gone = countAbsentEvents(
      (checkpoint?.ranges ?? []).filter(({ boot }) => group.includes(boot.hsm ?? '')),
    );
    return [
      group.length === 1
        ? printable(lastPathPart(group.join()), 24)
        : l10n.t('{0} more HSMs', group.length),
      first <= last ? calendar.days(first, last) : '–',
      formatInteger(group.reduce((sum, name) => sum + (eventCounts.get(name) ?? 0), 0)),
      // Take the larger count: events removed since the checkpoint may also leave a gap, and must not count twice.
      facts.record.isMixed || facts.blind.whyUncounted(facts.fromUsecs, endUsecs, own) !== undefined
        ? l10n.t('unknown')
        : formatInteger(Math.max(Number(countMissingEvents(gaps)), gone)),
    ];
  });
  const bars = groups.map((group) =>
    buildSegments(group, byName, input).map(({ kind, from, to }) => ({
      kind,
      from: share(from),
      to: share(to),
    })),
  );
  const created = msToUsecs(checkpoint?.madeAtMs ?? NaN);
  const columns = [
    column(l10n.t('HSM'), 'short'),
    column(l10n.t('Logged')),
    column(l10n.t('Events'), 'number'),
    column(l10n.t('Missing'), 'number'),
  ];
  return {
    kind: 'timeline',
    table: { kind: 'table', columns, rows },
    bars,
    ends:
      endUsecs - beginUsecs < 2 * dayUsecs
        ? [calendar.moment(beginUsecs), calendar.moment(endUsecs)]
        : [calendar.day(beginUsecs), calendar.day(endUsecs)],
    mark:
      created >= beginUsecs && created <= endUsecs
        ? { at: share(created), text: l10n.t('Checkpoint, {0}', calendar.day(created)) }
        : undefined,
    legend: {
      verified: l10n.t('Unchanged since the checkpoint'),
      events: l10n.t('Events, not verified'),
      silent: l10n.t('Silent, without a gap'),
      gap: l10n.t('Missing events'),
      changed: l10n.t('Changed'),
      restart: l10n.t('Restart'),
    },
  };
}

/** Builds the segments of the bar for some HSMs, with their ends in Unix µs. */
function buildSegments(
  names: readonly string[],
  hsms: ReadonlyMap<string, Hsm>,
  { facts, verdict, checkpoint, beginUsecs }: DocumentFacts,
): readonly BarSegment[] {
  const own = names.flatMap((name) => hsms.get(name) ?? []);
  // What a cache has made up for is no gap.
  const ranges = (checkpoint?.ranges ?? []).filter(({ events, cached = 0 }) => cached < events);
  const forged = checkpoint?.cacheDifferences?.map((one) => ({
    ...one,
    verdict: 'changed' as const,
  }));
  const runs = joinComparedRanges([...ranges, ...(forged ?? [])]).filter(({ first }) =>
    names.includes(first.boot.hsm ?? ''),
  );
  const compared = (wanted: string, kind: BarSegment['kind']): BarSegment[] =>
    runs
      .filter(({ first }) => first.verdict === wanted)
      .map(({ first, last }) => {
        // A checkpoint gives only the days of a range, so limit it to the HSM's first and last event.
        const hsm = wanted === 'missing' ? undefined : hsms.get(first.boot.hsm ?? '');
        const to = Math.min(
          (last.day + 1) * dayUsecs,
          first.isOfLocalCopy ? Infinity : msToUsecs(checkpoint?.madeAtMs ?? 0),
          hsm?.lastUsecs ?? Infinity,
        );
        return {
          kind,
          from: Math.min(to, Math.max(first.day * dayUsecs, hsm?.firstUsecs ?? 0)),
          to,
        };
      });
  const all: BarSegment[] = [
    ...own.map(({ firstUsecs, lastUsecs }): BarSegment => ({
      kind: 'events',
      from: firstUsecs,
      to: lastUsecs,
    })),
    ...compared('same', 'verified'),
    ...compared('added', 'events'),
    ...verdict.findings
      .filter(
        ({ rule, hsms: about, count }) =>
          rule.id === 'hsm-silent' && count === 1 && names.includes(about.join()),
      )
      .filter(
        (one) => facts.blind.whyUncounted(one.timeUsecs, one.lastUsecs - 1, own) === undefined,
      )
      .map(({ timeUsecs, lastUsecs }): BarSegment => ({
        kind: 'silent',
        from: timeUsecs,
        to: lastUsecs,
      })),
    ...own.flatMap(({ restartsUsecs }) =>
      restartsUsecs
        .filter((time) => time <= facts.endUsecs)
        .map((time): BarSegment => ({ kind: 'restart', from: time, to: time })),
    ),
    ...names
      .flatMap((name) => facts.gapsBetween(facts.fromUsecs, facts.endUsecs, name))
      .filter(({ isBeginning }) => !isBeginning)
      .map(({ from, to }): BarSegment => ({ kind: 'gap', from, to })),
    ...compared('missing', 'gap'),
    ...compared('changed', 'changed'),
  ];
  return all.filter(({ from, to }) => to >= beginUsecs && from < facts.toUsecs);
}
