import type { CertificateField, FieldId } from '../event/auditEvent';
import type { Fact } from './fact';
import { tableById } from './table';
import { interpretingPage, userGuide } from './userGuide';

/** Describes a field. `name` is its printed label. */
export interface FieldFact extends Fact {
  /** As a heading: `Sequence number`. */
  readonly title: string;
}

const documented = {
  link: interpretingPage,
  source: 'aws-interpreting',
  confidence: 'documented',
} as const;

/** The label appears in AWS's SIEM loader; its meaning is inferred. */
const fromLoader = { source: 'aws-siem-sample', confidence: 'inferred' } as const;

const certificate = {
  link: userGuide('pkcs11-certificate-storage-audit-logs'),
  source: 'aws-certificates',
  confidence: 'documented',
} as const;

const loaderOnly = "Not in the user guide; AWS's loader of these logs knows it.";

/** The fields of an HSM event. */
export const fieldFacts: Readonly<Record<FieldId, FieldFact>> = tableById<FieldId, FieldFact>({
  time: {
    name: 'Time',
    title: 'Time',
    meaning:
      'When the event happened, in UTC: a date and time to read, then usecs, the same as Unix microseconds; where they differ, usecs counts.',
    note: 'The clocks of two HSMs may differ, so the order of events across HSMs is approximate.',
    ...documented,
  },
  versionNo: {
    name: 'Version No',
    title: 'Log format version',
    meaning: 'The version of the log format.',
    provenance: `${loaderOnly} Its meaning comes from Azure's table for the same firmware family.`,
    source: 'azure-tables',
    confidence: 'vendor',
  },
  sequence: {
    name: 'Sequence No',
    title: 'Sequence number',
    meaning:
      'The number of the event in its log stream: it starts at 0x0 and grows by one, so a gap means that events are missing.',
    note: 'It is unique within one stream only, and may restart at 0x0 when the HSM reboots. A filtered log has gaps by nature.',
    provenance: 'Azure documents the restart for the same firmware family.',
    ...documented,
  },
  rebootCounter: {
    name: 'Reboot counter',
    title: 'Reboot counter',
    meaning: 'How often the hardware of the HSM has been rebooted; the number only grows.',
    note: 'Two HSMs may have the same number. It normally stays the same within a stream.',
    provenance: 'AWS says that it stays the same within a stream.',
    ...documented,
  },
  commandType: {
    name: 'Command Type(hex)',
    title: 'Command type',
    meaning: 'The kind of the command: name, then its number in hexadecimal.',
    ...documented,
  },
  opcode: {
    name: 'Opcode',
    title: 'Opcode',
    meaning: 'The command that was asked of the HSM: name, then its number in hexadecimal.',
    ...documented,
    link: userGuide('cloudhsm-audit-log-reference'),
  },
  userId: {
    name: 'User id',
    title: 'User id',
    meaning: 'Probably the number of the user who acts.',
    provenance: loaderOnly,
    ...fromLoader,
  },
  sessionHandle: {
    name: 'Session Handle',
    title: 'Session handle',
    meaning: 'The session in which the command ran.',
    note: "The handle of a login often differs from that of the same user's next commands. A handle is reused after its session has closed.",
    provenance: "The handles differ in AWS's samples.",
    ...documented,
  },
  response: {
    name: 'Response',
    title: 'Response',
    meaning:
      'The outcome: a number in decimal, where 0 is success and any other a failure, then its text.',
    note: 'Client tools print the same number in hexadecimal.',
    ...documented,
  },
  logType: {
    name: 'Log type',
    title: 'Log type',
    meaning: 'Which lines follow the common ones: name, then its number in decimal.',
    ...documented,
  },
  privateKey: {
    name: 'Priv/Secret Key Handle',
    title: 'Private or secret key handle',
    meaning:
      'The handle of the private or secret key, in decimal and unique in the cluster; 0 means that the field does not apply.',
    note: 'A deleted key appears here even when it is a public key.',
    provenance: "AWS's samples show a deleted public key on this line.",
    ...documented,
  },
  publicKey: {
    name: 'Public Key Handle',
    title: 'Public key handle',
    meaning: 'The handle of the public key, in decimal; 0 means that the field does not apply.',
    note: 'A deleted public key appears on the line of the private key instead.',
    provenance: "AWS's samples show a deleted public key on the other line.",
    ...documented,
  },
  key: {
    name: 'Key Handle',
    title: 'Key handle',
    meaning: 'A key handle in decimal, printed beside or instead of the two other key lines.',
    provenance: `${loaderOnly} No source says which of the keys it names.`,
    source: 'aws-siem-sample',
    confidence: 'documented',
  },
  localTime: {
    name: 'local time',
    title: 'Local time',
    meaning: 'Probably the time of the HSM itself when it compared clocks with its host.',
    note: 'Printed with log type TIME_INFO_LOG.',
    ...fromLoader,
  },
  hostTime: {
    name: 'host time',
    title: 'Host time',
    meaning: 'Probably the time of the host when the HSM compared clocks with it.',
    note: 'Printed with log type TIME_INFO_LOG.',
    ...fromLoader,
  },
  propagationDelay: {
    name: 'propagation delay',
    title: 'Propagation delay',
    meaning: 'Probably how long the time of the host took to arrive, in microseconds.',
    note: 'Printed with log type TIME_INFO_LOG.',
    ...fromLoader,
  },
  userName: {
    name: 'User Name',
    title: 'User name',
    meaning:
      'At a login or logout the user who acts; when a user is created, deleted or gets a new password, that user, not who did it.',
    note: 'If Target User Name is printed, that is the affected user and this is the user who acts. A failed login shows the name as it was typed in.',
    ...documented,
  },
  userType: {
    name: 'User Type',
    title: 'User type',
    meaning: 'The type of the user in User Name: name, then its number in decimal.',
    ...documented,
  },
  mechanism: {
    name: 'Mechanism',
    title: 'Mechanism',
    meaning: 'Probably the mechanism of the command, as a number.',
    provenance: `${loaderOnly} No source lists the numbers.`,
    ...fromLoader,
  },
  targetUserName: {
    name: 'Target User Name',
    title: 'Target user name',
    meaning: 'Probably the user to whom something was done.',
    provenance: loaderOnly,
    ...fromLoader,
  },
  targetUserType: {
    name: 'Target User Type',
    title: 'Target user type',
    meaning: 'Probably the type of the user to whom something was done.',
    provenance: loaderOnly,
    ...fromLoader,
  },
  targetUserId: {
    name: 'Target User id',
    title: 'Target user id',
    meaning: 'Probably the number of the user to whom something was done.',
    provenance: loaderOnly,
    ...fromLoader,
  },
  mfaEnabled: {
    name: 'Mfa enabled',
    title: 'MFA enabled',
    meaning: 'Probably whether multi-factor authentication is on for the user.',
    provenance: loaderOnly,
    ...fromLoader,
  },
  operation: {
    name: 'Operation',
    title: 'Operation',
    meaning: 'Probably what was done when a key was shared: shared or unshared.',
    provenance: `${loaderOnly} No public sample shows its values.`,
    ...fromLoader,
  },
  numberOfUsers: {
    name: 'Number of Users',
    title: 'Number of users',
    meaning: 'Probably the number of users with whom a key was shared or unshared.',
    provenance: loaderOnly,
    ...fromLoader,
  },
  userIds: {
    name: 'UserIDs',
    title: 'User ids',
    meaning: 'Probably the numbers of the users with whom a key was shared or unshared.',
    provenance: loaderOnly,
    ...fromLoader,
  },
  unknown: {
    name: '(any other label)',
    title: 'Unknown field',
    meaning: 'The label of this line is not known; the line is kept as printed.',
    source: 'aws-siem-sample',
    confidence: 'documented',
  },
});

/** The fields of a PKCS #11 certificate storage event. */
export const certificateFieldFacts: Readonly<Record<CertificateField['id'], FieldFact>> = tableById<
  CertificateField['id'],
  FieldFact
>({
  objectHandle: {
    name: 'object_handle',
    title: 'Certificate handle',
    meaning: 'The handle of the certificate.',
    note: 'It is null if CreateObject failed. It is not a key handle, and is too large for many JSON readers, which round it.',
    provenance: "It is null in AWS's sample of a CreateObject that failed.",
    ...certificate,
  },
  opCode: {
    name: 'op_code',
    title: 'Operation',
    meaning: 'The operation that was done or tried.',
    note: 'Reads are not recorded, and no field says who did it or through which HSM.',
    ...certificate,
  },
  response: {
    name: 'response',
    title: 'Response',
    meaning: 'The outcome: OK, or the kind of error.',
    ...certificate,
  },
  attributes: {
    name: 'attributes',
    title: 'Changed attributes',
    meaning: 'The names of the attributes that were changed, or null.',
    ...certificate,
  },
  timestamp: {
    name: 'timestamp',
    title: 'Time',
    meaning:
      'When the operation happened, in Unix milliseconds; the events of an HSM have microseconds.',
    ...certificate,
  },
  unknown: {
    name: '(any other key)',
    title: 'Unknown field',
    meaning: 'This member is not known; it is kept as printed.',
    source: 'aws-certificates',
    confidence: 'documented',
  },
});
