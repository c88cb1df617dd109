import { totalmem } from 'node:os';
import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import * as l10n from '@vscode/l10n';

/** The heap limit includes the young generation, which retains nothing. No API of the main thread gives its size. */
const youngBytes = estimateYoungBytes();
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
  const mostBytes = (limit - youngBytes) * maxHeapShare;
  if (used < mostBytes || used - measureYoungObjects() < mostBytes) return;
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

/** As V8 chooses it: by its version, and halved for each halving of the machine's memory below 4 GiB. */
function estimateYoungBytes(): number {
  const megabytesInEditors: Readonly<Record<number, number>> = { 22: 48, 24: 192 };
  const megabytes = megabytesInEditors[Number.parseInt(process.versions.node, 10)] ?? 96;
  // Without a container's limit, this is 0 or larger than the machine.
  const machineBytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const halvings = Math.max(0, Math.floor(Math.log2(2 ** 32 / machineBytes)));
  return (megabytes << 20) / 2 ** halvings;
}

/** The bytes of objects that the next quick collection will mostly free. */
function measureYoungObjects(): number {
  const young = getHeapSpaceStatistics().find((space) => space.space_name === 'new_space');
  return young?.space_used_size ?? 0;
}
