/** The six ways by which a history reaches `audit`, and the facts that each one knows. */
import { dayMs } from '../../../../../src/log/time/units';
import type { SeedEvent } from '../../../../endpoint/store';
import type { Call } from './calls';
import type { History } from './history';
import { listStoredEvents } from './storedLog';

export type Input =
  | 'log group'
  | '--cache'
  | 'cache folder'
  | 'trail'
  | 'saved file'
  | 'whole log in files';

export type Way = readonly Input[];

export const cachedWay: Way = ['log group', '--cache'];

/** In the order in which they are audited, so the cache's folder is up to date. */
export const ways: readonly Way[] = [
  ['log group'],
  cachedWay,
  ['cache folder'],
  ['log group', 'trail'],
  ['saved file', 'trail'],
  ['cache folder', 'whole log in files'],
];

export interface Facts {
  readonly events: ReadonlySet<SeedEvent>;
  readonly calls: ReadonlySet<Call>;
  /** When the log group's retention was read. */
  readonly readingsMs: readonly number[];
}

/** How far back CloudTrail's look-ups reach. */
export const lookUpMs = 90 * dayMs;

export function hasCache(way: Way): boolean {
  return way.includes('--cache') || way.includes('cache folder');
}

export function listFacts(way: Way, history: History): Facts {
  const visitsMs = [...(hasCache(way) ? history.nightsMs : []), history.auditMs];
  const events = way.includes('whole log in files')
    ? [...history.streams.values()].flat()
    : visitsMs.flatMap((visitMs) => listStoredEvents(history, visitMs));
  const isLookedUp = ({ timeMs }: Call): boolean =>
    visitsMs.some((visitMs) => visitMs - lookUpMs <= timeMs && timeMs < visitMs);
  return {
    events: new Set(events),
    calls: new Set(way.includes('trail') ? history.calls : history.calls.filter(isLookedUp)),
    readingsMs: way.includes('saved file') ? [] : visitsMs,
  };
}
