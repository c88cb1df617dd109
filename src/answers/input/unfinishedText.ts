import { Readable } from 'node:stream';
import { findCutEvents } from '../../cluster/check/cutEvents';
import { groupEventsByKind } from '../../cluster/check/eventKinds';
import { atOnce } from '../../log/collections/slices';
import { indexUnwrapped } from '../../log/containers/unwrappedPart';
import { openLog } from '../../sources/files/openLog';
import { EventBatch } from './eventBatch';

interface UnfinishedText {
  readonly batch: EventBatch;
  /** The rows that lack a field of their log type, ascending. */
  readonly cutRows: readonly number[];
}

/**
 * Reads a few events of a pipe as if it ended there.
 * @param stream for events that name none
 */
export async function readUnfinishedText(
  bytes: Uint8Array,
  stream: string | undefined,
): Promise<UnfinishedText | undefined> {
  const opened = await openLog('-', { standardInput: Readable.from([bytes]) });
  const { value: records } = await opened.records(Infinity).next();
  if (records === undefined) return undefined;
  const batch = new EventBatch(indexUnwrapped(records), { file: '-', stream });
  return { batch, cutRows: findCutEvents(batch.log, atOnce(groupEventsByKind(batch.table))) };
}
