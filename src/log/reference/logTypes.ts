import type { Fact } from './fact';
import { createLookup, freezeRows } from './table';
import { fromInterpretingPage } from './userGuide';

export interface LogType extends Fact {
  /** Printed in decimal. Undefined if no source gives the number. */
  readonly code?: bigint;
  /** Its meaning in two or three words. */
  readonly short: string;
}

const dashboardOnly = {
  provenance: "Known only from a dashboard of AWS's SIEM sample.",
  source: 'aws-siem-sample',
  confidence: 'inferred',
} as const;

/** The log type says which details an event has. */
export const logTypes: readonly LogType[] = freezeRows<LogType>([
  {
    name: 'MINIMAL_LOG_ENTRY',
    short: 'Minimal entry',
    code: 0n,
    meaning: 'This event has no details about a user or key.',
    ...fromInterpretingPage,
  },
  {
    name: 'MGMT_KEY_DETAILS_LOG',
    short: 'Key details',
    code: 1n,
    meaning: 'The next lines give the handles of the keys involved.',
    ...fromInterpretingPage,
  },
  {
    name: 'MGMT_USER_DETAILS_LOG',
    short: 'User details',
    code: 2n,
    meaning: 'The next lines give the name and type of a user.',
    ...fromInterpretingPage,
  },
  {
    name: 'UNKNOWN_LOG_TYPE',
    short: 'Unnamed log type',
    code: 5n,
    meaning: 'This type has no name in the log, and appears when a key is shared.',
    provenance:
      "No lines follow in AWS's sample. AWS's loader of these logs also knows lines on the sharing, such as Operation.",
    ...fromInterpretingPage,
  },
  {
    name: 'TIME_INFO_LOG',
    short: 'Clock details',
    code: 16n,
    meaning: 'The next lines give the local time, the host time and the delay between them.',
    source: 'aws-siem-sample',
    confidence: 'documented',
  },
  {
    name: 'GENERIC_LOG',
    short: 'Generic entry',
    meaning: 'This is a general event.',
    provenance: 'AWS names the type without its number or an example.',
    ...fromInterpretingPage,
  },
  {
    name: 'PARTITION_BACKUP_RESTORE_LOG',
    short: 'Backup or restore',
    meaning: 'This event is probably part of a backup or a restore.',
    provenance: 'Observed with CN_RESTORE_BEGIN on an hsm2m.medium cluster.',
    source: 'third-party-assessment',
    confidence: 'observed',
  },
  {
    name: 'USER_AUTH_LOG',
    short: 'User authentication',
    meaning: 'This event is probably about authenticating a user.',
    ...dashboardOnly,
  },
  {
    name: 'KEY_DETAILS_LOG',
    short: 'Key details',
    meaning: 'The next lines probably describe a key.',
    ...dashboardOnly,
  },
  {
    name: 'USER_MANAGE_LOG',
    short: 'User management',
    meaning: 'This event is probably about managing a user.',
    ...dashboardOnly,
  },
]);

export const logTypeByName = createLookup(logTypes, ({ name }) => name);
export const logTypeByCode = createLookup(logTypes, ({ code }) => code);
