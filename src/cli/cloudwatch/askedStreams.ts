import {
  type Cluster,
  type LogSource,
  type StreamName,
  streamsSince,
} from '../../sources/logSource';
import { type CommandArgs, stringValues } from '../command';

/** The distinct `--stream` values. */
export function namedStreams(words: CommandArgs): readonly string[] {
  return [...new Set(stringValues(words, 'stream'))];
}

/** The `--stream` values, or else the streams that may have events after `since` (Unix ms). */
export async function askedStreams(
  words: CommandArgs,
  source: LogSource,
  cluster: Cluster,
  since: number,
  signal: AbortSignal,
): Promise<readonly StreamName[]> {
  const named = namedStreams(words);
  if (named.length > 0) return named.map((name) => ({ cluster, name }));
  return streamsSince(source, cluster, since, signal);
}
