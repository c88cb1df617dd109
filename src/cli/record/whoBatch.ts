import type { LogEvent } from '../../audit/event/auditEvent';
import type { EventOrigin } from '../../audit/export/exportedEvent';
import type { WritableEvents } from '../../audit/print/eventWriter';
import type { Who } from '../../audit/record/who';
import type { AuditLog } from '../../audit/table/auditLog';
import type { StrayText, FileBatch } from '../input/eventBatch';
import type { LogFile } from '../input/logFile';
import type { Io } from '../io';
import { WhoLogs } from './whoLogs';

/** Adds the sender of each command to a batch. */
export class WhoBatch implements FileBatch {
  readonly length: number;
  readonly log: AuditLog;
  readonly strayTexts: readonly StrayText[];
  readonly isOneStream: boolean;
  readonly isNamed: boolean;
  readonly bytes: number;
  readonly bytesBetween: number;
  readonly strayPlaces: number;
  readonly skipped: number;
  readonly own: WritableEvents | undefined;

  constructor(
    readonly batch: FileBatch,
    readonly whoOf: (row: number) => Who,
  ) {
    this.length = batch.length;
    this.log = batch.log;
    this.strayTexts = batch.strayTexts;
    this.isOneStream = batch.isOneStream;
    this.isNamed = batch.isNamed;
    this.bytes = batch.bytes;
    this.bytesBetween = batch.bytesBetween;
    this.strayPlaces = batch.strayPlaces;
    this.skipped = batch.skipped;
    this.own = batch.own && { ...batch.own, who: whoOf };
  }

  time(row: number): number {
    return this.batch.time(row);
  }

  sequence(row: number): bigint | undefined {
    return this.batch.sequence(row);
  }

  event(row: number): LogEvent {
    return this.batch.event(row);
  }

  eventText(row: number): string {
    return this.batch.eventText(row);
  }

  stream(row: number): string | undefined {
    return this.batch.stream(row);
  }

  origin(row: number): EventOrigin {
    return { ...this.batch.origin(row), who: this.whoOf(row) };
  }
}

/**
 * Wraps files so that events carry their sender, based on everything read so far. Later events can
 * reveal who sent earlier ones, so a second pass knows more.
 * @param needsEvidence whether to include the login, and the original of a replicated event
 */
export function whoFiles(
  files: readonly LogFile[],
  needsEvidence: boolean,
  io: Pick<Io, 'status'>,
): readonly LogFile[] {
  const logs = new WhoLogs(
    files.map(({ name }) => name),
    needsEvidence,
    io,
  );
  return files.map((file, log) => ({
    ...file,
    async *batches() {
      let from = 0;
      // The replay holds on to the index anyway.
      for await (const batch of file.batches(Infinity)) {
        if (batch.client !== undefined) {
          yield batch;
          continue;
        }
        if (from === logs.lengthOf(log)) logs.add(log, batch);
        const first = from;
        yield new WhoBatch(batch, (row) => logs.of(log, first + row));
        from += batch.length;
      }
    },
  }));
}
