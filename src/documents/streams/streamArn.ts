import type { LogSource } from '../../sources/logSource';
import type { StreamAddress } from './streamAddress';

/**
 * Looks up a stream's ARN by paging through the listings.
 * @returns undefined for the sample or if listing fails, since the ARN is optional
 */
export async function streamArn(
  source: LogSource,
  { logGroup, stream }: StreamAddress,
  signal?: AbortSignal,
): Promise<string | undefined> {
  try {
    for await (const { items } of source.clusters(signal)) {
      const cluster = items.find((one) => one.logGroup === logGroup);
      if (cluster === undefined) continue;
      for await (const page of source.streams(cluster, signal)) {
        const found = page.items.find(({ name }) => name === stream);
        if (found !== undefined) return found.arn;
      }
      return undefined;
    }
  } catch (error) {
    if (signal?.aborted === true) throw error;
  }
  return undefined;
}
