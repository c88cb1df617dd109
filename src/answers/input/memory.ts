import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import * as l10n from '@vscode/l10n';

/**
 * What the check leaves to the young generation, which counts towards the heap limit but retains nothing. Reserving
 * its whole size would refuse logs that fit into a small heap.
 */
const reservedBytes = 48 << 20;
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
  if (used < (limit - reservedBytes) * maxHeapShare) return;
  throw new OutOfMemory(heapLimitMessage());
}

/** Suggests the command line, because the editor ignores NODE_OPTIONS. */
export function heapLimitMessage(): string {
  const limitBytes = getHeapStatistics().heap_size_limit - estimateYoungBytes();
  const megabytes = Math.round(limitBytes / 2 ** 20);
  return l10n.t(
    'these logs need more than the {0} MB of memory that Node.js may use. Read fewer at a time, or run cloudhsm-logs in a terminal with NODE_OPTIONS=--max-old-space-size={1}.',
    megabytes,
    2 * megabytes,
  );
}

/**
 * The size of the young generation, which no API of the main thread gives. V8 chooses it by its version, and halves it
 * for each halving of the machine's memory below 4 GiB.
 */
function estimateYoungBytes(): number {
  const megabytesInEditors: Readonly<Record<number, number>> = { 22: 48, 24: 192 };
  const megabytes = megabytesInEditors[Number.parseInt(process.versions.node, 10)] ?? 96;
  // Without a container's limit, this is 0 or larger than the machine.
  const machineBytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const halvings = Math.max(0, Math.floor(Math.log2(2 ** 32 / machineBytes)));
  return (megabytes << 20) / 2 ** halvings;
}
