import type { Cluster, LogSource, LogStream } from './logSource';

/** Margin for a stale last event time, in ms. Far more than the documented lag. */
const lateness = 86_400_000;

/** Lists the streams that may have events since a time (Unix ms), sorted by name. */
export async function streamsSince(
  source: LogSource,
  cluster: Cluster,
  since: number,
  signal?: AbortSignal,
): Promise<readonly LogStream[]> {
  const streams: LogStream[] = [];
  for await (const { items } of source.streams(cluster, signal)) streams.push(...items);
  return streams
    .filter((stream) => mayHaveEventsSince(stream, since))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** @param since Unix ms */
export function mayHaveEventsSince(
  { lastEventTime }: Pick<LogStream, 'lastEventTime'>,
  since: number,
): boolean {
  return lastEventTime === undefined || lastEventTime + lateness >= since;
}
