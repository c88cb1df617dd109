/** Detects key lists saved with `--filter`. It leaves no trace, but the keys that it lets through are alike. */
import type { ListedKey } from '../../../../log/listings/listing';
import type { KeyList } from '../../../record/names/comparedListings';
import type { ClusterRecord } from '../../../record/clusterRecord';
import { rowOf } from '../../../record/recordLog';
import type { KeyEntry } from '../../../record/tables/keys';

type KeyClass = 'public' | 'private' | 'secret';

/** Whether a filter on the label, the class or the type of key would explain what a list lacks. */
export function mayBeFiltered(
  record: ClusterRecord,
  list: KeyList,
  missing: readonly KeyEntry[],
  entryOf: (key: ListedKey) => KeyEntry | undefined,
): boolean {
  const keys = [...list.keys.values()];
  const labels = new Set(keys.map(({ facts }) => facts.label));
  if (keys.length > 1 && labels.size === 1 && !labels.has(undefined)) return true;
  const classes = new Set(keys.map((key) => listedClass(key) ?? loggedClass(record, entryOf(key))));
  if (classes.size === 1 && missing.some((entry) => !classes.has(loggedClass(record, entry))))
    return true;
  // The log does not tell an EC pair from an RSA pair, but both keys of a pair have one type.
  const types = new Set(keys.map(({ facts }) => facts.type?.split(/[- ]/)[0]));
  if (types.size > 1 || classes.has('secret') || classes.has(undefined)) return false;
  const pairs = new Set(keys.map((key) => entryOf(key)?.created?.event));
  return missing.some(({ created }) => created === undefined || !pairs.has(created.event));
}

function listedClass({ facts: { isPublic, type } }: ListedKey): KeyClass | undefined {
  if (isPublic === undefined) return undefined;
  return isPublic ? 'public' : type?.endsWith(' private') === true ? 'private' : 'secret';
}

/** Only the event that generated a key shows its class. */
function loggedClass(record: ClusterRecord, entry: KeyEntry | undefined): KeyClass | undefined {
  if (entry?.created === undefined || entry.origin !== 'generated') return undefined;
  const [table, row] = [record.tableOf(entry.created.event), rowOf(entry.created.event)];
  if (table.opcode(row)?.includes('_PAIR') !== true) return 'secret';
  return table.exactHandle(row, 'publicKey') === entry.handle ? 'public' : 'private';
}
