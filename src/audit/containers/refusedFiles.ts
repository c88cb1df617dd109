import type { Container, Damage } from './container';
import type { ContainerHead } from './containerHead';

/** Names that no other log has together: columns of the table CHSMManagementAuditLogs, members of its records. */
const azureNames = /\b(?:MemberId|OperationName|SequenceNo|RebootCounter|AdditionalFields)\b/g;
const leastNames = 3;

/**
 * Whether the log is one of Azure Cloud HSM. Only names decide: between quotes of their own in JSON, or in the header of
 * a table; nobody who logs in has a name of that length.
 *
 * Source: Azure Monitor Logs reference, CHSMManagementAuditLogs.
 */
function isAzure({ text, isJson }: ContainerHead): boolean {
  const names = isJson
    ? (text.match(/"\w{1,32}"/g) ?? []).join()
    : (text.split('\n', 8).find((line) => /\bMemberId\b/.test(line)) ?? '');
  return new Set(names.match(azureNames)).size >= leastNames;
}

/** Files that hold a log in a form that is not read, although parts of them may look like events. */
const refused: readonly (readonly [Damage, (head: ContainerHead) => boolean])[] = [
  ['tar', ({ text }) => text.startsWith('ustar', 257)],
  ['parquet', ({ text }) => text.startsWith('PAR1')],
  ['azure', isAzure],
  ['python', ({ text }) => /^\[*\{'/.test(text) && /': '(?:\\n)?Time ?:/.test(text)],
];

/** Each is told for what it is, and nothing of it is read. */
export const refusedFiles: readonly Container[] = refused.map(([damage, recognises]) => ({
  name: 'refused',
  isText: false,
  recognises,
  unwrap: (sink) => {
    let length = 0;
    return {
      push: (bytes) => void (length += bytes.length),
      end: () => sink.note({ kind: 'damaged', place: undefined, damage, lost: length }),
    };
  },
}));
