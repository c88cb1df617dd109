import { observationTable } from '../../detect/observations';
import { actionTable } from './actionTable';
import { clusterTable } from './clusterTable';
import { currentKeyTable } from './currentKeyTable';
import type { FactTable } from './factTable';
import { keyTable } from './keyTable';
import { loginTable } from './loginTable';
import { userTable } from './userTable';

/** The tables that rules can query. Table and column names are public API. */
export const factTables: Readonly<Record<string, FactTable>> = {
  logins: loginTable,
  actions: actionTable,
  users: userTable,
  keys: keyTable,
  cluster: clusterTable,
  currentKeys: currentKeyTable,
  observations: observationTable,
};
