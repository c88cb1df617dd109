/** A small cluster, and lists of its keys. */
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import type { NamedListing } from '../../../../../src/log/listings/listing';
import { keyList, verboseKey } from '../../../../fixtures/listings';
import { daySeconds } from '../scenarios/scenario';
import {
  findingsOf,
  listing,
  newCluster,
  newKey,
  onEach,
  auditScript,
  type Script,
  type ScriptScope,
} from './scripts';

export const endSeconds = 10 * daySeconds;
/** Bob has the keys 1, 2 and 3, and the log covers ten days. */
const threeKeys: Script = [
  ...newCluster,
  ...[1, 2, 3].map((key) => newKey(100 * key, key)),
  onEach('ab', endSeconds),
];
export const key = (handle: number, more = {}) => verboseKey(handle, `k${handle}`, 'bob', more);
export const list = (handles: readonly number[], at?: number) =>
  listing(keyList(handles.map((one) => key(one))), at);
export const deletion = (at: number, handle: number): string[] =>
  onEach('ab', at, `1.1 TOMBSTONE_OBJECT ${handle}`);
export const audit = (listings: readonly NamedListing[], more: Script = [], scope?: ScriptScope) =>
  auditScript([...threeKeys, ...more], { ...scope, listings });
/** The level and the keys of each finding: `high 7,8`. */
export const keysOf = (id: string, verdict: Verdict): string =>
  findingsOf(id, verdict)
    .map(({ level, keys }) => `${level} ${keys.join()}`)
    .join('; ');
