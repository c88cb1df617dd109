import * as l10n from '@vscode/l10n';
import type { CertificateField, FieldId } from '../event/auditEvent';
import { factSentences, type ValueWords } from './description';
import type { Fact } from './fact';
import { tableById } from './table';
import { userGuide, interpreted } from './userGuide';

/**
 * Describes a field. `name` is its printed label. `meaning` is for a value that no other table explains,
 * which takes the place of `{0}`.
 */
export interface FieldFact extends Fact {
  /** As a heading: `Sequence number`. */
  readonly title: string;
}

/** The label appears in AWS's SIEM loader; its meaning is inferred. */
const fromLoader = { source: 'aws-siem-sample', confidence: 'inferred' } as const;

const certificate = {
  link: userGuide('pkcs11-certificate-storage-audit-logs'),
  source: 'aws-certificates',
  confidence: 'documented',
} as const;

const loaderOnly = "Not in the user guide; AWS's loader of these logs knows it.";
const onlyInLoader = { ...fromLoader, provenance: loaderOnly };

/** The fields of an HSM event. */
export const fieldFacts: Readonly<Record<FieldId, FieldFact>> = tableById<FieldId, FieldFact>({
  time: {
    name: 'Time',
    title: 'Time',
    meaning: 'The HSM recorded this event {0}.',
    ...interpreted,
  },
  versionNo: {
    name: 'Version No',
    title: 'Log format version',
    meaning: 'This event is in version {0} of the log format.',
    provenance: `${loaderOnly} Its meaning comes from Azure's table for the same firmware family.`,
    source: 'azure-tables',
    confidence: 'vendor',
  },
  sequence: {
    name: 'Sequence No',
    title: 'Sequence number',
    meaning: 'This is event {0} since the HSM started, counting from 0.',
    provenance: 'Azure documents the restart for the same firmware family.',
    ...interpreted,
  },
  rebootCounter: {
    name: 'Reboot counter',
    title: 'Reboot counter',
    meaning: 'At this event, the HSM’s hardware had a reboot count of {0}.',
    provenance:
      'AWS says that it stays the same within a stream, and that two HSMs may have the same number.',
    ...interpreted,
  },
  commandType: {
    name: 'Command Type(hex)',
    title: 'Command type',
    meaning: 'The command type {0} is not known.',
    ...interpreted,
  },
  opcode: {
    name: 'Opcode',
    title: 'Opcode',
    meaning: 'The opcode {0} is not known.',
    ...interpreted,
    link: userGuide('cloudhsm-audit-log-reference'),
  },
  userId: {
    name: 'User id',
    title: 'User ID',
    meaning: 'The user with ID {0} probably sent this command.',
    ...onlyInLoader,
  },
  sessionHandle: {
    name: 'Session Handle',
    title: 'Session handle',
    meaning: 'The command ran in session {0}.',
    provenance:
      'In AWS’s samples, a login and the user’s next commands have different handles. Handles are reused.',
    ...interpreted,
  },
  response: {
    name: 'Response',
    title: 'Response',
    meaning: 'The response {0} cannot be read, so it is not known whether the command succeeded.',
    ...interpreted,
  },
  logType: {
    name: 'Log type',
    title: 'Log type',
    meaning: 'The log type {0} is not known.',
    ...interpreted,
  },
  privateKey: {
    name: 'Priv/Secret Key Handle',
    title: 'Private or secret key handle',
    meaning: 'The command involved private or secret key {0}.',
    provenance: "AWS's samples show a deleted public key on this line.",
    ...interpreted,
  },
  publicKey: {
    name: 'Public Key Handle',
    title: 'Public key handle',
    meaning: 'The command involved public key {0}.',
    provenance: "AWS's samples show a deleted public key on the other line.",
    ...interpreted,
  },
  key: {
    name: 'Key Handle',
    title: 'Key handle',
    meaning: 'The command involved key {0}.',
    provenance: `${loaderOnly} No source says which of the keys it names.`,
    source: 'aws-siem-sample',
    confidence: 'documented',
  },
  localTime: {
    name: 'local time',
    title: 'Local time',
    meaning: 'This is probably the HSM’s own clock, read {0} for comparison with its host.',
    ...fromLoader,
  },
  hostTime: {
    name: 'host time',
    title: 'Host time',
    meaning: 'This is probably the host’s clock, read {0} for comparison with the HSM.',
    ...fromLoader,
  },
  propagationDelay: {
    name: 'propagation delay',
    title: 'Propagation delay',
    meaning: 'The host’s time probably took {0} microseconds to reach the HSM.',
    ...fromLoader,
  },
  userName: {
    name: 'User Name',
    title: 'User name',
    meaning: 'User {0} is either the sender of this command or its target.',
    ...interpreted,
  },
  userType: {
    name: 'User Type',
    title: 'User type',
    meaning: 'The user type {0} is not known.',
    ...interpreted,
  },
  mechanism: {
    name: 'Mechanism',
    title: 'Mechanism',
    meaning: 'The command probably used mechanism number {0}.',
    provenance: `${loaderOnly} No source lists the numbers.`,
    ...fromLoader,
  },
  targetUserName: {
    name: 'Target User Name',
    title: 'Target user name',
    meaning: 'User {0} is probably the target of this command.',
    ...onlyInLoader,
  },
  targetUserType: {
    name: 'Target User Type',
    title: 'Target user type',
    meaning: 'The user type {0}, probably that of the command’s target, is not known.',
    ...onlyInLoader,
  },
  targetUserId: {
    name: 'Target User id',
    title: 'Target user ID',
    meaning: 'The user with ID {0} is probably the target of this command.',
    ...onlyInLoader,
  },
  mfaEnabled: {
    name: 'Mfa enabled',
    title: 'MFA enabled',
    meaning: 'The value {0} probably says whether this user has multi-factor authentication.',
    ...onlyInLoader,
  },
  operation: {
    name: 'Operation',
    title: 'Operation',
    meaning: 'The value {0} probably says whether the key was shared or unshared.',
    provenance: `${loaderOnly} No public sample shows its values.`,
    ...fromLoader,
  },
  numberOfUsers: {
    name: 'Number of Users',
    title: 'Number of users',
    meaning: 'The key was probably shared or unshared with this many users: {0}.',
    ...onlyInLoader,
  },
  userIds: {
    name: 'UserIDs',
    title: 'User IDs',
    meaning: 'The key was probably shared or unshared with the users who have these IDs: {0}.',
    ...onlyInLoader,
  },
  unknown: {
    name: '(any other label)',
    title: 'Unknown field',
    meaning: 'The label {0} is not known, so its line is kept as printed.',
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
    meaning: 'The operation involved the stored certificate {0}.',
    provenance: "It is null in AWS's sample of a CreateObject that failed.",
    ...certificate,
  },
  opCode: {
    name: 'op_code',
    title: 'Operation',
    meaning: 'The operation {0} is not known.',
    ...certificate,
  },
  response: {
    name: 'response',
    title: 'Response',
    meaning: 'The response {0} is not known.',
    ...certificate,
  },
  attributes: {
    name: 'attributes',
    title: 'Changed attributes',
    meaning: 'The operation was on these attributes: {0}.',
    ...certificate,
  },
  timestamp: {
    name: 'timestamp',
    title: 'Time',
    meaning: 'Certificate storage recorded this event {0}.',
    ...certificate,
  },
  unknown: {
    name: '(any other key)',
    title: 'Unknown field',
    meaning: 'The member {0} is not known, so it is kept as printed.',
    source: 'aws-certificates',
    confidence: 'documented',
  },
});

/** A field's sentence about a value, and its links. */
export function fieldSentences(fact: FieldFact, value: string): ValueWords {
  return factSentences(fact, l10n.t(fact.meaning, value));
}
