/** Gives a log group or a cache what a second pass gives a file: the senders that only later events reveal. */
import type { Batch, EventBatch } from '../../answers/input/eventBatch';
import { LoginNeeds } from '../../answers/logSet/loginNeeds';
import type { ReplayedFile } from '../../answers/logSet/senderAttribution';
import type { SenderNeed } from '../../answers/logSet/senderNeed';
import { systemClock } from '../../sources/clock';
import { TextSpill } from '../../sources/files/textSpill';
import type { Io } from '../io';
import { formatEventProgress, Progress } from '../terminal/progress';

interface Settling extends SenderNeed {
  /** How many events from the start of the log are wanted. By default, all are. */
  readonly limit?: number;
  /** Receives each batch as it is held back. */
  readonly onHeld?: (batch: EventBatch) => void;
}

/** From the first sender that later events could change, holds the batches back until the log has been read. */
export function withSettledSenders(
  file: ReplayedFile,
  settling: Settling,
  io: Pick<Io, 'status'>,
): ReplayedFile {
  // A pipe can also be read only once, but may never end.
  const isGroupOrCache = file.readAtMs !== undefined || file.cachedGroup !== undefined;
  return isGroupOrCache ? { ...file, batches: () => settle(file, settling, io) } : file;
}

async function* settle(
  file: ReplayedFile,
  { limit = Infinity, onHeld, ...need }: Settling,
  io: Pick<Io, 'status'>,
): AsyncIterable<Batch> {
  const needs = new LoginNeeds(need);
  const spill = new TextSpill();
  const progress = new Progress(io, systemClock, formatEventProgress);
  const held: Batch[] = [];
  let events = 0;
  try {
    for await (const batch of file.batches()) {
      if (batch.client === undefined) {
        if (needs.isSettled) needs.observe(batch, (row) => events + row < limit);
        events += batch.length;
      }
      if (needs.isSettled) {
        yield batch;
        continue;
      }
      held.push(batch);
      progress.update(events);
      if (batch.client !== undefined) continue;
      spill.add(batch.log.content);
      onHeld?.(batch);
    }
  } catch (error) {
    // What was read before a failure is still an answer.
    yield* held;
    throw error;
  }
  yield* held;
}
