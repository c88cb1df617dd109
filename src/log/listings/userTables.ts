/**
 * The output of `listUsers` in the tools of Client SDK 3.
 * Source: AWS CloudHSM User Guide, cloudhsm_mgmt_util-listUsers and key_mgmt_util-listUsers.
 */
import { userTypes } from '../reference/userTypes';
import type { ListedUser } from './listing';

export const userTableMark = /User\sName(?:\s|\\t)+MofnPubKey\b/;

/** The start of an HSM's table, its number of users, or a user. */
const tableLine =
  /\bUsers\son\sserver\s(\d+)|\bNumber\sof\susers\sfound:?\s?(\d+)|\d\s+(P?CO|PRECO|CU|AU)\s+(\S{1,64})\s+(?:YES|NO)\s+(\d+)\s+(YES|NO)\b/gi;

interface UserTable {
  readonly users: Map<string, ListedUser>;
  total?: number;
}

/** The users of the last `listUsers` in a text. cloudhsm_mgmt_util prints a table for each HSM. */
export function readUserTables(text: string): {
  readonly users: readonly ListedUser[];
  readonly isCut: boolean;
} {
  const tables = new Map<string, UserTable>();
  let table: UserTable | undefined;
  for (const [, server, total, type, name, failures, mfa] of text.matchAll(tableLine)) {
    if (server !== undefined || table === undefined || (total && table.total !== undefined)) {
      if (tables.has(server ?? '')) tables.clear();
      tables.set(server ?? '', (table = { users: new Map() }));
    }
    if (total !== undefined) table.total = Number(total);
    if (name === undefined) continue;
    table.users.set(name, {
      name,
      role: userTypes.find(({ short }) => short === type?.replace('PCO', 'CO'))?.cliRole,
      hasMfa: mfa === 'YES',
      // The limit depends on the age of the cluster.
      isLocked: failures === '0' ? false : undefined,
      inconsistent: [],
    });
  }
  const all = [...tables.values()];
  const names = new Set(all.flatMap(({ users }) => [...users.keys()]));
  return {
    users: [...names].map((name) => mergeUser(name, all)),
    isCut: all.some(({ users, total = 0 }) => users.size < total),
  };
}

function mergeUser(name: string, tables: readonly UserTable[]): ListedUser {
  const rows = tables.flatMap(({ users }) => users.get(name) ?? []);
  const whole = tables.filter(({ users, total = Infinity }) => users.size >= total);
  const agreed = <Name extends keyof ListedUser>(member: Name): ListedUser[Name] | undefined =>
    rows.every((row) => row[member] === rows[0]?.[member]) ? rows[0]?.[member] : undefined;
  const [role, hasMfa] = [agreed('role'), agreed('hasMfa')];
  const inconsistent = [
    ...(role === undefined ? ['role'] : []),
    ...(hasMfa === undefined ? ['mfa'] : []),
    ...(whole.some(({ users }) => !users.has(name)) ? ['cluster-coverage'] : []),
  ];
  return { name, role, hasMfa, isLocked: agreed('isLocked'), inconsistent };
}
