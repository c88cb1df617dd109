import type { CertificateField, FieldId } from '../syntax/auditEvent';
import type { Fact } from './fact';
import { freezeById } from './table';
import { userGuide, fromInterpretingPage } from './userGuide';

/** Describes a field, whatever its value. `name` is its printed label. */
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
export const fieldFacts: Readonly<Record<FieldId, FieldFact>> = freezeById<FieldId, FieldFact>({
  time: {
    name: 'Time',
    title: 'Time',
    meaning: 'When the HSM recorded the event, in UTC with the month first.',
    note: 'The number after “usecs” is the same time in microseconds since 1970.',
    ...fromInterpretingPage,
  },
  versionNo: {
    name: 'Version No',
    title: 'Log format version',
    meaning: 'The version of the event’s layout.',
    provenance: `${loaderOnly} Its meaning comes from Azure's table for the same firmware family.`,
    source: 'azure-tables',
    confidence: 'vendor',
  },
  sequence: {
    name: 'Sequence No',
    title: 'Sequence number',
    meaning:
      'Each HSM numbers its events consecutively from 0, so a gap means that events were filtered out, lost or removed.',
    provenance: 'Azure documents the restart for the same firmware family.',
    ...fromInterpretingPage,
  },
  rebootCounter: {
    name: 'Reboot counter',
    title: 'Reboot counter',
    meaning: 'Goes up by one when the HSM’s hardware restarts.',
    note: 'Sequence numbers then begin again at 0, according to the HSM’s maker.',
    provenance:
      'AWS says that it stays the same within a stream, and that two HSMs may have the same number.',
    ...fromInterpretingPage,
  },
  commandType: {
    name: 'Command Type(hex)',
    title: 'Command type',
    meaning: 'The category of the command.',
    ...fromInterpretingPage,
  },
  opcode: {
    name: 'Opcode',
    title: 'Opcode',
    meaning: 'The command that the HSM ran.',
    ...fromInterpretingPage,
    link: userGuide('cloudhsm-audit-log-reference'),
  },
  userId: {
    name: 'User id',
    title: 'User ID',
    meaning: 'Probably the ID of the user who sent the command.',
    ...onlyInLoader,
  },
  sessionHandle: {
    name: 'Session Handle',
    title: 'Session handle',
    meaning:
      'A client can have several sessions, so a login and its commands may have different handles.',
    provenance:
      'In AWS’s samples, a login and the user’s next commands have different handles. Handles are reused.',
    ...fromInterpretingPage,
  },
  response: {
    name: 'Response',
    title: 'Response',
    meaning: 'Any code other than 0 means that the command failed.',
    ...fromInterpretingPage,
  },
  logType: {
    name: 'Log type',
    title: 'Log type',
    meaning: 'The log type says which lines follow.',
    ...fromInterpretingPage,
  },
  privateKey: {
    name: 'Priv/Secret Key Handle',
    title: 'Key handle',
    meaning: 'The number by which the HSMs know a key.',
    provenance: "AWS's samples show a deleted public key on this line.",
    ...fromInterpretingPage,
  },
  publicKey: {
    name: 'Public Key Handle',
    title: 'Public key handle',
    meaning: 'The number by which the HSMs know a public key.',
    provenance: "AWS's samples show a deleted public key on the other line.",
    ...fromInterpretingPage,
  },
  key: {
    name: 'Key Handle',
    title: 'Key handle',
    meaning: 'The number of a key that the command involved.',
    provenance: `${loaderOnly} No source says which of the keys it names.`,
    source: 'aws-siem-sample',
    confidence: 'documented',
  },
  localTime: {
    name: 'local time',
    title: 'Local time',
    meaning: 'Probably the HSM’s own clock, read for comparison with its host.',
    ...fromLoader,
  },
  hostTime: {
    name: 'host time',
    title: 'Host time',
    meaning: 'Probably the host’s clock, read for comparison with the HSM.',
    ...fromLoader,
  },
  propagationDelay: {
    name: 'propagation delay',
    title: 'Propagation delay',
    meaning: 'Probably how many microseconds the host’s time took to reach the HSM.',
    ...fromLoader,
  },
  userName: {
    name: 'User Name',
    title: 'User name',
    meaning: 'The sender of the command or its target, depending on the opcode.',
    ...fromInterpretingPage,
  },
  userType: {
    name: 'User Type',
    title: 'User type',
    meaning: 'A user’s role decides which commands the user can run.',
    ...fromInterpretingPage,
  },
  mechanism: {
    name: 'Mechanism',
    title: 'Mechanism',
    meaning: 'Probably the number of the mechanism that the command used.',
    provenance: `${loaderOnly} No source lists the numbers.`,
    ...fromLoader,
  },
  targetUserName: {
    name: 'Target User Name',
    title: 'Target user name',
    meaning: 'Probably the user who is the target of the command.',
    ...onlyInLoader,
  },
  targetUserType: {
    name: 'Target User Type',
    title: 'Target user type',
    meaning: 'Probably the role of the command’s target.',
    ...onlyInLoader,
  },
  targetUserId: {
    name: 'Target User id',
    title: 'Target user ID',
    meaning: 'Probably the ID of the command’s target.',
    ...onlyInLoader,
  },
  mfaEnabled: {
    name: 'Mfa enabled',
    title: 'MFA enabled',
    meaning: 'Probably whether the user has multi-factor authentication.',
    ...onlyInLoader,
  },
  operation: {
    name: 'Operation',
    title: 'Operation',
    meaning: 'Probably whether the command gives access to the key, or takes it away.',
    provenance: `${loaderOnly} No public sample shows its values.`,
    ...fromLoader,
  },
  numberOfUsers: {
    name: 'Number of Users',
    title: 'Number of users',
    meaning: 'Probably the number of users whose access to the key this command changes.',
    ...onlyInLoader,
  },
  userIds: {
    name: 'UserIDs',
    title: 'User IDs',
    meaning: 'Probably the users whose access to the key this command changes.',
    ...onlyInLoader,
  },
  unknown: {
    name: '(any other label)',
    title: 'Unknown field',
    meaning: 'AWS does not document this label, so its line is kept as printed.',
    ...fromInterpretingPage,
  },
});

/** The fields of a PKCS #11 certificate storage event. */
export const certificateFieldFacts: Readonly<Record<CertificateField['id'], FieldFact>> =
  freezeById<CertificateField['id'], FieldFact>({
    objectHandle: {
      name: 'object_handle',
      title: 'Certificate handle',
      meaning: 'The number by which the cluster knows a stored certificate.',
      provenance: "It is null in AWS's sample of a CreateObject that failed.",
      ...certificate,
    },
    opCode: {
      name: 'op_code',
      title: 'Operation',
      meaning: 'What certificate storage was asked to do.',
      ...certificate,
    },
    response: {
      name: 'response',
      title: 'Response',
      meaning: 'Any response other than “OK” means that the operation failed.',
      ...certificate,
    },
    attributes: {
      name: 'attributes',
      title: 'Changed attributes',
      meaning: 'The attributes that the operation changed, if any, without their values.',
      ...certificate,
    },
    timestamp: {
      name: 'timestamp',
      title: 'Time',
      meaning: 'When certificate storage recorded the event, in milliseconds since 1970.',
      ...certificate,
    },
    unknown: {
      name: '(any other key)',
      title: 'Unknown field',
      meaning: 'AWS does not document this member, so it is kept as printed.',
      source: 'aws-certificates',
      confidence: 'documented',
    },
  });
