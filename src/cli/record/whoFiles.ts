import type { LogFile } from '../input/logFile';
import { WhoBatch } from './whoBatch';
import { WhoLogs } from './whoLogs';

/**
 * Wraps files so that events carry their sender, based on everything read so far. Later events can
 * reveal who sent earlier ones, so a second pass knows more.
 * @param needsEvidence whether to include the login, and the original of a replicated event
 */
export function whoFiles(files: readonly LogFile[], needsEvidence: boolean): readonly LogFile[] {
  const logs = new WhoLogs(
    files.map(({ name }) => name),
    needsEvidence,
  );
  return files.map((file, log) => ({
    ...file,
    async *batches() {
      let from = 0;
      for await (const batch of file.batches()) {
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
