import type { Container, Damage, ContainerName } from './container';
import type { ContainerHead } from './containerHead';

/** Column names of CHSMManagementAuditLogs that no other log combines. */
const azureNames = /\b(?:MemberId|OperationName|SequenceNo|RebootCounter|AdditionalFields)\b/g;
const minNames = 3;

/**
 * Detects an Azure Cloud HSM log by its JSON keys or CSV header. A user name is too short to fake
 * enough of them.
 * Source: Azure Monitor Logs reference, CHSMManagementAuditLogs.
 */
function isAzure({ text, isJson }: ContainerHead): boolean {
  const names = isJson
    ? (text.match(/"\w{1,32}"/g) ?? []).join()
    : (text.split('\n', 8).find((line) => /\bMemberId\b/.test(line)) ?? '');
  return new Set(names.match(azureNames)).size >= minNames;
}

/** Unsupported formats, parts of which may look like events. */
const refused: readonly (readonly [Damage, (head: ContainerHead) => boolean])[] = [
  ['tar', ({ text }) => text.startsWith('ustar', 257)],
  ['parquet', ({ text }) => text.startsWith('PAR1')],
  ['azure', isAzure],
  ['python', ({ text }) => /^\[*\{'/.test(text) && /': '(?:\\n)?Time ?:/.test(text)],
];

export const refusedFiles: readonly Container[] = refused.map(([damage, recognises]) =>
  refusal('refused', damage, recognises),
);

const yaml =
  /^(?:(?:-\s+)?events:\s*\n\s*)?-\s+(?:(?:eventId|ingestionTime|logStreamName|message|timestamp): |['"]Time[ \t]*:)/;
const boxes = /^-{16,}\r?\n\|\s+(?:Get|Filter)LogEvents\s+\|/;

/**
 * AWS CLI `--output yaml` and `table`. Refused because YAML refolds a message's lines and the table
 * draws borders through it.
 */
export const awsCliOutput = refusal(
  'aws-cli-output',
  'output',
  ({ text }) => yaml.test(text) || boxes.test(text),
);

/** A container that reads nothing and reports the whole file as `damage`. */
function refusal(
  name: ContainerName,
  damage: Damage,
  recognises: Container['recognises'],
): Container {
  return {
    name,
    isText: false,
    recognises,
    unwrap: (sink) => {
      let length = 0;
      return {
        push: (bytes) => void (length += bytes.length),
        end: () => sink.note({ kind: 'damaged', place: undefined, damage, lost: length }),
      };
    },
  };
}
