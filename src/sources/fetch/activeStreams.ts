import * as l10n from '@vscode/l10n';
import { describePolicyRefusal } from '../humanError';
import type { LogStream } from '../model/logGroup';
import { seemsActiveSince } from '../model/logSource';
import type { MsRange } from '../../log/time/units';
import { fewStreams } from './fetchPlan';
import { readSmallStreams, type SmallStreamsOptions } from './smallStreams';

/** The most idle streams to query one by one if the log group cannot be searched. */
const maxUnknown = 20;

export interface ActiveStreams {
  /** Streams that have events in the range, or are likely to get some. */
  readonly active: readonly LogStream[];
  /** Streams that seem idle, but need a request each to confirm it. */
  readonly unknown: readonly LogStream[];
  /** A warning, if further such streams were left out. */
  readonly unasked: string | undefined;
}

/** Finds the streams that are worth reading in a range, without a request for each that has ended. */
export async function findActiveStreams(
  listed: readonly LogStream[],
  range: MsRange,
  options: SmallStreamsOptions,
): Promise<ActiveStreams> {
  const lastOf = (one: LogStream): number => one.lastEventTime ?? one.creationTime ?? 0;
  const newestFirst = listed.toSorted((one, other) => lastOf(other) - lastOf(one));
  const active: LogStream[] = [];
  const idle = new Set<LogStream>();
  for (const stream of newestFirst) {
    const isLikely = active.length < fewStreams && seemsActiveSince(stream, range.from);
    if (isLikely || lastOf(stream) >= range.from) active.push(stream);
    else idle.add(stream);
  }
  const wanted = Array.from(idle, (stream) => ({ stream, range }));
  for await (const batch of readSmallStreams(wanted, options, wanted.length)) {
    for (const { wanted: one, events } of batch) {
      idle.delete(one.stream);
      if (events.length > 0) active.push(one.stream);
    }
  }
  const rest = [...idle];
  const next = rest[maxUnknown];
  const { searchDenial } = options.source;
  const unasked =
    next &&
    l10n.t(
      'Streams that have been idle since {0} or longer are not asked for new events: {1}. {2}',
      new Date(lastOf(next)).toISOString().slice(0, 10),
      rest.length - maxUnknown,
      searchDenial === undefined
        ? l10n.t('The search of the log group did not finish.')
        : (describePolicyRefusal(searchDenial) ??
            l10n.t('Allow logs:FilterLogEvents to include them.')),
    );
  return { active, unknown: rest.slice(0, maxUnknown), unasked };
}
