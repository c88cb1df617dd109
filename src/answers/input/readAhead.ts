import { AuditLog } from '../../log/table/auditLog';
import { EventTable } from '../../log/table/eventTable';
import type { NamedLog } from './namedLog';
import type { Batch } from './eventBatch';
import type { LogFile } from './logFile';

/** A log that can be read ahead of the pass that reports its errors. */
export interface ReadAheadFile extends LogFile {
  /** For a pipe, reads up to this many batches and keeps them. */
  readAhead?(batches: number): Promise<void>;
}

/** Lets a pipe be read ahead. What was read, an error included, is then repeated by `batches`. */
export function withReadAhead(file: LogFile): ReadAheadFile {
  if (!file.isSingleUse) return file;
  const kept: Batch[] = [];
  const rest = (async function* () {
    yield* file.batches();
  })();
  let failure: { readonly error: unknown } | undefined;
  return {
    ...file,
    async readAhead(batches) {
      try {
        while (kept.length < batches) {
          const next = await rest.next();
          if (next.done === true) return;
          kept.push(next.value);
        }
      } catch (error) {
        failure = { error };
      }
    },
    async *batches() {
      yield* kept;
      if (failure !== undefined) throw failure.error;
      yield* rest;
    },
  };
}

/** A first pass that keeps only the columns of the audit events: enough for a replay. */
export async function readColumnsOnly(
  files: readonly ReadAheadFile[],
): Promise<readonly NamedLog[]> {
  const logs: NamedLog[] = [];
  for (const file of files) {
    await file.readAhead?.(Infinity);
    const log = new AuditLog('', new EventTable());
    const clusters = new Set<string>();
    try {
      for await (const batch of file.batches(Infinity)) {
        if (batch.client !== undefined) break;
        const { stream: name, cluster } = batch.context;
        if (log.length === 0 && batch.length > 0)
          logs.push({ log, name, cluster, clusters, fileName: file.name });
        for (const one of batch.part.clusters ?? []) clusters.add(one);
        for (const { piece, rows } of batch.table.parts()) log.table.add(piece, rows);
      }
    } catch {
      // The second pass reports the error.
    }
  }
  return logs;
}
