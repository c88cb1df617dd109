import type { LogFile } from '../input/logFile';
import { WhoBatch } from './whoBatch';
import { WhoLogs } from './whoLogs';

/**
 * Files whose events say who sent each command, by all that has been read of all of them: later events tell it of
 * earlier ones, so that whoever reads a file for the second time knows more.
 *
 * @param needsEvidence whether they also name their login and the event that they are a copy of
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
