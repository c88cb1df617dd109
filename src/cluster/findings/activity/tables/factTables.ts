import type { Where } from '../../rules/values';
import type { RecordFacts } from '../recordFacts';
import { actionRows } from './actionTable';
import { clusterRows } from './clusterTable';
import { currentKeyRows } from './currentKeyTable';
import type { TableRows } from './factRow';
import { keyRows } from './keyTable';
import { loginRows } from './loginTable';
import { userRows } from './userTable';

/** Reads each table of `tableSchemas` from a record. A table may skip the rows that cannot match `where`. */
export const factTables: Readonly<Record<string, (facts: RecordFacts, where: Where) => TableRows>> =
  {
    logins: loginRows,
    actions: actionRows,
    users: userRows,
    keys: keyRows,
    cluster: clusterRows,
    currentKeys: currentKeyRows,
  };
