import { blankClass, withAscii } from '../text/blanks';

/** How the value of a label is read. */
export type ValueForm = 'time' | 'hex' | 'decimal' | 'named' | 'response' | 'text';

export type FieldLabel = (typeof fieldLabels)[number];

/**
 * Every label seen in an audit log, of both generations of the format. They are case-sensitive: the
 * firmware prints `Sequence No` and `local time`. `npm run generate` copies them to the grammar.
 *
 * Sources: AWS CloudHSM user guide, "Interpreting HSM audit logs" (first generation); the CloudHSM
 * loader of aws-samples/siem-on-amazon-opensearch-service (second generation).
 */
export const fieldLabels = [
  { text: 'Time', id: 'time', form: 'time' },
  { text: 'Version No', id: 'versionNo', form: 'text' },
  { text: 'Sequence No', id: 'sequence', form: 'hex' },
  { text: 'Reboot counter', id: 'rebootCounter', form: 'hex' },
  { text: 'Command Type(hex)', id: 'commandType', form: 'named' },
  { text: 'Opcode', id: 'opcode', form: 'named' },
  { text: 'User id', id: 'userId', form: 'text' },
  { text: 'Session Handle', id: 'sessionHandle', form: 'hex' },
  { text: 'Response', id: 'response', form: 'response' },
  { text: 'Log type', id: 'logType', form: 'named' },
  { text: 'Priv/Secret Key Handle', id: 'privateKey', form: 'decimal' },
  { text: 'Public Key Handle', id: 'publicKey', form: 'decimal' },
  { text: 'Key Handle', id: 'key', form: 'decimal' },
  { text: 'local time', id: 'localTime', form: 'time' },
  { text: 'host time', id: 'hostTime', form: 'time' },
  { text: 'propagation delay', id: 'propagationDelay', form: 'text' },
  { text: 'User Name', id: 'userName', form: 'text' },
  { text: 'User Type', id: 'userType', form: 'named' },
  { text: 'Mechanism', id: 'mechanism', form: 'text' },
  { text: 'Target User Name', id: 'targetUserName', form: 'text' },
  { text: 'Target User Type', id: 'targetUserType', form: 'named' },
  { text: 'Target User id', id: 'targetUserId', form: 'text' },
  { text: 'Mfa enabled', id: 'mfaEnabled', form: 'text' },
  { text: 'Operation', id: 'operation', form: 'named' },
  { text: 'Number of Users', id: 'numberOfUsers', form: 'decimal' },
  { text: 'UserIDs', id: 'userIds', form: 'text' },
] as const satisfies readonly { text: string; id: string; form: ValueForm }[];

const byText: ReadonlyMap<string, FieldLabel> = new Map(
  fieldLabels.map((label) => [label.text, label]),
);

/** Looks up a trimmed label without its colon. Inner whitespace is normalised. */
export function findFieldLabel(text: string): FieldLabel | undefined {
  return byText.get(text) ?? byText.get(withAscii(text).replace(blanks, ' '));
}

const blanks = new RegExp(`${blankClass}+`, 'g');

/**
 * A regex alternation of labels, longest first.
 * @param blank the pattern for a space within a label
 */
export function labelPattern(some: readonly FieldLabel[], blank = ' '): string {
  return some
    .map(({ text }) => text.replace(/[()/]/g, '\\$&').replaceAll(' ', blank))
    .sort((a, b) => b.length - a.length)
    .join('|');
}

/** A line whose first colon comes later has no label. */
export const maxLabelLength = 48;
