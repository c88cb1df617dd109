import { getHeapStatistics } from 'node:v8';
import * as l10n from '@vscode/l10n';

/** The heap's limit includes the young generation, in which nothing stays: about so many bytes, less on small machines. */
const youngBytes = 48 << 20;
/** Node.js gives up before the heap is full, and a table that grows needs room for its copy. */
const mostUsed = 0.8;

/** The command cannot go on, with this file or any other. */
export class OutOfMemory extends Error {}

/**
 * Ends a command while there is room to say why: a full heap cannot be caught.
 *
 * @throws OutOfMemory
 */
export function assertMemory(): void {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  if (used < (limit - youngBytes) * mostUsed) return;
  const megabytes = Math.round((limit - youngBytes) / 2 ** 20);
  throw new OutOfMemory(
    l10n.t(
      'these logs need more than the {0} MB of memory that Node.js may use. Read fewer at a time, or set NODE_OPTIONS=--max-old-space-size={1}.',
      megabytes,
      2 * megabytes,
    ),
  );
}
