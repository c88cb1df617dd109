import { setSingleLogOrigin } from '../../cluster/subjects/singleLogRecord';
import type { AuditLog } from '../../log/table/auditLog';
import { findFileNames, HsmGuesses } from './hsmGuesses';
import { toRecordLog } from './namedLog';

/**
 * Gives the log of an open document the HSM that the command line gives its file, so that both name the
 * same senders. The path of a raw stream ends in the stream's name too.
 * @returns the same log
 */
export function nameAfterPath(log: AuditLog, path: string): AuditLog {
  setSingleLogOrigin(log, () => toRecordLog({ log, name: guessStream(log, path) }, 0));
  return log;
}

function guessStream(log: AuditLog, path: string): string | undefined {
  const names = findFileNames(path, undefined);
  if (names.inPath === undefined || names.inPath === names.known) return names.known;
  const guesses = new HsmGuesses();
  guesses.add(names, { log });
  guesses.test();
  return guesses.defaultName(names);
}
