import * as l10n from '@vscode/l10n';
import { median } from '../../../log/collections/median';
import { formatInteger } from '../../../log/text/quantities';
import { formatUtc } from '../../../log/time/moments';
import {
  dayUsecs,
  hourUsecs,
  type InclusiveUsecsRange,
  type UsecsRange,
} from '../../../log/time/units';
import type { Activity } from '../activity/activity';
import { formatActivity, formatSubject } from '../activity/activityWording';
import type { AuditContext } from '../activity/auditContext';
import { isRule } from '../rules/rule';
import type { DescribedFinding } from './describedFinding';
import type { Incident } from './incident';

/**
 * The usual activity that an incident departs from, as a bar chart. Its text contains names from the
 * log, made printable.
 */
export interface IncidentChart extends InclusiveUsecsRange {
  /** `How often tenant_svc exported persistent keys` */
  readonly title: string;
  /** `per day, up to 141` */
  readonly scale: string;
  /** Counts over equal stretches of time. */
  readonly bars: readonly number[];
  /** The bars of the incident, each with its share of the count: 0 where it is about what did not happen. */
  readonly marked: readonly { readonly bar: number; readonly count: number }[];
  /** The first and the last moment of the axis, Unix µs. */
  readonly from: number;
  readonly to: number;
  /** Whether a bar is an hour, so that the ends need a time of day. */
  readonly isHourly: boolean;
  /** A text alternative to the chart. */
  readonly text: string;
}

const maxBars = 120;
/** An hourly chart shows this much before the incident, and at most half as much after it. */
const hourlyPastUsecs = 2 * dayUsecs;
/** A chart needs at least this many bars besides those of the incident. */
const minBars = 3;

/** Undefined if the incident is not about how often or when, or if there is nothing to compare it with. */
export function buildIncidentChart(
  { lead }: Pick<Incident, 'lead'>,
  { context, isPart }: { readonly context: AuditContext; readonly isPart: boolean },
): IncidentChart | undefined {
  // What was not loaded would look like a silence.
  if (lead === undefined || isPart) return undefined;
  const { activity, own, stretch } = chooseSeries(lead, context) ?? {};
  if (activity === undefined || own === undefined || stretch === undefined) return undefined;
  const log = { from: context.facts.firstUsecs, to: context.facts.endUsecs };
  const axis = chooseAxis(activity, stretch, log, lead.plain.question === 'off-hours');
  const { from, width } = axis;
  const to = Math.min(axis.to, from + maxBars * width - 1);
  const barOf = (time: number): number => Math.floor((time - from) / width);
  const bars = Array.from({ length: barOf(to) + 1 }, (_, bar) =>
    activity.countBetween(from + bar * width, from + (bar + 1) * width),
  );
  const shares = new Map<number, number>();
  for (const time of own) shares.set(barOf(time), (shares.get(barOf(time)) ?? 0) + 1);
  if (own.length === 0)
    for (let bar = barOf(stretch.from); bar <= barOf(stretch.to); bar++) shares.set(bar, 0);
  const marked = Array.from(shares, ([bar, count]) => ({ bar, count })).filter(
    ({ bar }) => bar in bars,
  );
  const others = bars.filter((count, bar) => count > 0 && !shares.has(bar));
  const during = marked.map(({ bar }) => bars[bar] ?? 0);
  if (others.length < minBars || marked.length === 0) return undefined;
  // If the bars do not show the silence clearly, there is no chart.
  if (own.length === 0 && Math.min(...during) >= median(others) / 2) return undefined;

  const title = l10n.t(
    'How often {0} {1}',
    formatSubject(activity),
    formatActivity(activity, 'past'),
  );
  const unit = formatUnit(width);
  const ends = [from, to].map((time) => formatUtc(time).slice(0, width === hourUsecs ? 16 : 10));
  return {
    ...{ title, bars, marked, from, to, isHourly: width === hourUsecs },
    scale: l10n.t('{0}, up to {1}', unit, formatInteger(Math.max(...bars))),
    text: l10n.t(
      '{0}, {1}, from {2} to {3} UTC: {4} during the incident, and up to {5} at other times.',
      title,
      unit,
      ...ends,
      formatRange(during),
      formatInteger(Math.max(...others)),
    ),
  };
}

interface Series {
  readonly activity: Activity | undefined;
  /** The times of the incident's acts in it; none if it is about their absence. */
  readonly own: readonly number[];
  readonly stretch: UsecsRange;
}

function chooseSeries(
  { plain, rule, users, timeUsecs, lastUsecs, isOngoing }: DescribedFinding,
  { history, facts }: AuditContext,
): Series | undefined {
  const { activity, question, rows } = plain;
  const stretch = { from: timeUsecs, to: isOngoing ? facts.endUsecs : lastUsecs };
  if (isRule(rule, 'old-password', 'refused-logins', 'login-after-failures'))
    return { activity: history.logins.get(users[0] ?? ''), own: [], stretch };
  if (question === 'stopped') return { activity, own: [], stretch };
  if (question === 'longer' || question === 'differing') return undefined;
  return {
    activity,
    own: rows.map((row) => row.timeUsecs),
    stretch: { from: timeUsecs, to: lastUsecs },
  };
}

/**
 * Hours if the incident is short and the days before it are busy, or if its hour is the point.
 * Otherwise days, with more of the past than of what followed. The incident ends within `maxBars`.
 */
function chooseAxis(
  activity: Activity,
  own: UsecsRange,
  log: UsecsRange,
  isAboutHour: boolean,
): UsecsRange & { readonly width: number } {
  const around = (width: number, before: number, after: number) => ({
    from: Math.floor(Math.max(log.from, own.from - before) / width) * width,
    to: Math.min(log.to, own.to + after),
    width,
  });
  const hours = around(
    hourUsecs,
    isAboutHour ? 2 * hourlyPastUsecs : hourlyPastUsecs,
    hourlyPastUsecs / 2,
  );
  let pastHours = 0;
  let busyHours = 0;
  for (let start = hours.from; start + hourUsecs <= own.from; start += hourUsecs, pastHours++)
    busyHours += Number(activity.countBetween(start, start + hourUsecs) > 0);
  const isBusy = isAboutHour ? busyHours >= minBars : busyHours > pastHours / 3;
  const fits = own.to - own.from <= hourlyPastUsecs && own.to - hours.from < maxBars * hourUsecs;
  if (fits && (isBusy || log.to - log.from <= 2 * hourlyPastUsecs)) return hours;
  const reach = maxBars * dayUsecs;
  const { from, to } = around(
    dayUsecs,
    0.75 * reach,
    Math.max(0.25 * reach, log.from + reach - own.to),
  );
  return { from, to, width: (Math.floor((own.to - from) / reach) + 1) * dayUsecs };
}

function formatUnit(width: number): string {
  if (width === hourUsecs) return l10n.t('per hour');
  return width === dayUsecs ? l10n.t('per day') : l10n.t('per {0} days', width / dayUsecs);
}

function formatRange(counts: readonly number[]): string {
  const least = Math.min(...counts);
  const most = Math.max(...counts);
  return least === most
    ? formatInteger(most)
    : l10n.t('{0} to {1}', formatInteger(least), formatInteger(most));
}
