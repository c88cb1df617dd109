import { getHeapStatistics } from 'node:v8';
import * as l10n from '@vscode/l10n';

/**
 * The approximate size of the young generation (less on small machines). It counts towards the heap
 * limit but retains nothing.
 */
const youngBytes = 48 << 20;
/** Node.js gives up before the heap is full, and a table that grows needs room for its copy. */
const maxHeapShare = 0.8;

/** Ends the whole command, not just the current file. */
export class OutOfMemory extends Error {
  override readonly name = 'OutOfMemory';
}

/**
 * Fails while there is still room to explain why, since heap exhaustion cannot be caught.
 * @throws OutOfMemory
 */
export function assertMemory(): void {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  if (used < (limit - youngBytes) * maxHeapShare) return;
  throw new OutOfMemory(heapLimitMessage());
}

/** Suggests the command line, because the editor ignores NODE_OPTIONS. */
export function heapLimitMessage(): string {
  const megabytes = Math.round((getHeapStatistics().heap_size_limit - youngBytes) / 2 ** 20);
  return l10n.t(
    'these logs need more than the {0} MB of memory that Node.js may use. Read fewer at a time, or run cloudhsm-logs in a terminal with NODE_OPTIONS=--max-old-space-size={1}.',
    megabytes,
    2 * megabytes,
  );
}
