import type { Fact } from './fact';
import { createLookup, freezeRows } from './table';
import { userGuide, fromInterpretingPage } from './userGuide';

/** If the name used in audit logs is unknown, `name` is the short name. */
export interface UserType extends Fact {
  /** Printed in decimal. */
  readonly code: bigint;
  /** As cloudhsm_mgmt_util prints it: `CO`. */
  readonly short: string;
  /** The traditional role name: `crypto officer`. */
  readonly role: string;
  /** The role as CloudHSM CLI calls it: `admin`. */
  readonly cliRole?: string;
}

const documented = { ...fromInterpretingPage, link: userGuide('understanding-users') };
const vendorTool = { source: 'cavium-source', confidence: 'vendor' } as const;

export const userTypes: readonly UserType[] = freezeRows<UserType>([
  {
    name: 'CN_CRYPTO_USER',
    code: 1n,
    short: 'CU',
    role: 'crypto user',
    cliRole: 'crypto-user',
    meaning: 'A crypto user owns, manages and uses keys.',
    ...documented,
  },
  {
    name: 'CN_CRYPTO_OFFICER',
    code: 2n,
    short: 'CO',
    role: 'crypto officer',
    cliRole: 'admin',
    meaning: 'An admin, or crypto officer, manages users.',
    ...documented,
  },
  {
    name: 'CN_APPLIANCE_USER',
    code: 5n,
    short: 'AU',
    role: 'appliance user',
    cliRole: 'internal(APPLIANCE_USER)',
    meaning: 'AWS uses the appliance user to clone and synchronise HSMs.',
    ...documented,
  },
  {
    name: 'CN_CRYPTO_PRE_OFFICER',
    code: 6n,
    short: 'PRECO',
    role: 'precrypto officer',
    cliRole: 'unactivated-admin',
    meaning:
      'An unactivated admin activates a new cluster by setting its own password, and then becomes an admin.',
    note: 'It exists only on the first HSM.',
    ...documented,
  },
  {
    name: 'Unknown',
    code: 0n,
    short: 'Unknown',
    role: 'unknown',
    meaning: 'The HSM does not know this type of user.',
    provenance: "The name in an audit log is not known; this one is from the vendor's tool.",
    ...vendorTool,
  },
  {
    name: 'PCO',
    code: 3n,
    short: 'PCO',
    role: 'primary crypto officer',
    meaning:
      'The primary crypto officer is the first admin of a cluster, with the same rights as any other.',
    provenance:
      "The name in an audit log is not known; this one is from the vendor's tool. The meaning is from an older edition of AWS's guide, and an AWS page shows PCO as the type of the user admin in listUsers.",
    link: userGuide('quorum-authentication-crypto-officers'),
    ...vendorTool,
  },
  {
    name: 'HMCO',
    code: 4n,
    short: 'HMCO',
    role: 'HSM master crypto officer',
    meaning: 'A master crypto officer is the officer of the whole HSM.',
    provenance: "The name in an audit log is not known; this one is from the vendor's tool.",
    ...vendorTool,
  },
]);

export const userTypeByName = createLookup(userTypes, ({ name }) => name);

/** The traditional name of a role that CloudHSM CLI prints. */
export function roleOfCliName(name: string): string | undefined {
  return userTypes.find(({ cliRole }) => cliRole === name)?.role;
}

export const userTypeByCode = createLookup(userTypes, ({ code }) => code);

/** Whether the printed number differs from the published one for this user type. */
export function userTypeDisagrees({
  name,
  code,
}: {
  readonly name: string;
  readonly code: bigint | undefined;
}): boolean {
  const published = userTypeByName(name)?.code;
  return published !== undefined && code !== undefined && published !== code;
}
