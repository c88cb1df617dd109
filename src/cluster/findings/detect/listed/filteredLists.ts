/** Detects key lists saved with `--filter`. It leaves no trace, but the keys that it lets through are alike. */
import type { ListedKey } from '../../../../log/listings/listing';
import type { KeyList } from '../../../names/comparedListings';
import type { ClusterRecord } from '../../../record/clusterRecord';
import { rowOf } from '../../../record/recordLog';
import type { KeyLife } from '../../../record/tables/keys';

type KeyClass = 'public' | 'private' | 'secret';

/** Whether a filter on the label, the class or the type of key would explain what a list lacks. */
export function mayBeFiltered(
  record: ClusterRecord,
  list: KeyList,
  missing: readonly KeyLife[],
  lifeOf: (key: ListedKey) => KeyLife | undefined,
): boolean {
  const keys = [...list.keys.values()];
  const labels = new Set(keys.map(({ facts }) => facts.label));
  if (keys.length > 1 && labels.size === 1 && !labels.has(undefined)) return true;
  const classes = new Set(keys.map((key) => listedClass(key) ?? loggedClass(record, lifeOf(key))));
  if (classes.size === 1 && missing.some((life) => !classes.has(loggedClass(record, life))))
    return true;
  // The log does not tell an EC pair from an RSA pair, but both keys of a pair have one type.
  const types = new Set(keys.map(({ facts }) => facts.type?.split(/[- ]/)[0]));
  if (types.size > 1 || classes.has('secret') || classes.has(undefined)) return false;
  const pairs = new Set(keys.map((key) => lifeOf(key)?.made?.event));
  return missing.some(({ made }) => made === undefined || !pairs.has(made.event));
}

function listedClass({ facts: { isPublic, type } }: ListedKey): KeyClass | undefined {
  if (isPublic === undefined) return undefined;
  return isPublic ? 'public' : type?.endsWith(' private') === true ? 'private' : 'secret';
}

/** Only the event that generated a key shows its class. */
function loggedClass(record: ClusterRecord, life: KeyLife | undefined): KeyClass | undefined {
  if (life?.made === undefined || life.origin !== 'generated') return undefined;
  const [table, row] = [record.tableOf(life.made.event), rowOf(life.made.event)];
  if (table.opcode(row)?.includes('_PAIR') !== true) return 'secret';
  return table.exactHandle(row, 'publicKey') === life.handle ? 'public' : 'private';
}
