import type { Fact } from './fact';
import { createLookup, freezeRows } from './table';
import { fromInterpretingPage } from './userGuide';

export interface CommandType extends Fact {
  /** Printed in hexadecimal. */
  readonly code: bigint;
  /** Its meaning in two or three words. */
  readonly short: string;
}

export const commandTypes: readonly CommandType[] = freezeRows<CommandType>([
  {
    name: 'CN_MGMT_CMD',
    short: 'management command',
    code: 0x0n,
    meaning: 'This type covers logins, and changes to users, keys and the HSM itself.',
    ...fromInterpretingPage,
  },
  {
    name: 'CN_CERT_AUTH_CMD',
    short: 'certificate authentication',
    code: 0x9n,
    meaning: 'This command is probably part of the HSM’s authentication with certificates.',
    provenance: 'AWS lists name and number without more.',
    ...fromInterpretingPage,
  },
  {
    name: 'TIME_INFO_CMD',
    short: 'clock comparison',
    code: 0xeee2n,
    meaning:
      'This event is probably not a command: the HSM compares its clock with that of its host.',
    provenance: "The queries of AWS's workshop filter out this name and this number.",
    source: 'aws-workshop',
    confidence: 'inferred',
  },
  {
    name: 'SPECIAL',
    short: 'end of log',
    code: 0xffffn,
    meaning: 'This event is not a command: it only marks the end of the log.',
    provenance: "The number is from Azure's sample queries; AWS's SIEM sample shows the name too.",
    source: 'azure-tables',
    confidence: 'vendor',
  },
]);

export const commandTypeByName = createLookup(commandTypes, ({ name }) => name);
export const commandTypeByCode = createLookup(commandTypes, ({ code }) => code);
