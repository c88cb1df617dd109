import type { Container, Damage } from './container';
import type { ContainerHead } from './containerHead';

/** Column names of CHSMManagementAuditLogs that no other log combines. */
const azureNames = /\b(?:MemberId|OperationName|SequenceNo|RebootCounter|AdditionalFields)\b/g;
const leastNames = 3;

/**
 * Detects an Azure Cloud HSM log by its JSON keys or CSV header. A user name is too short to fake
 * enough of them.
 * Source: Azure Monitor Logs reference, CHSMManagementAuditLogs.
 */
function isAzure({ text, isJson }: ContainerHead): boolean {
  const names = isJson
    ? (text.match(/"\w{1,32}"/g) ?? []).join()
    : (text.split('\n', 8).find((line) => /\bMemberId\b/.test(line)) ?? '');
  return new Set(names.match(azureNames)).size >= leastNames;
}

/** Unsupported formats, parts of which may look like events. */
const refused: readonly (readonly [Damage, (head: ContainerHead) => boolean])[] = [
  ['tar', ({ text }) => text.startsWith('ustar', 257)],
  ['parquet', ({ text }) => text.startsWith('PAR1')],
  ['azure', isAzure],
  ['python', ({ text }) => /^\[*\{'/.test(text) && /': '(?:\\n)?Time ?:/.test(text)],
];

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
