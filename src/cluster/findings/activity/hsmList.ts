import { hsmIdIn } from '../../../log/syntax/hsmId';
import type { Hsm } from '../../record/tables/hsms';

/** The HSMs that AWS lists for a cluster. There is no such list for a cluster that AWS did not return. */
export interface HsmList {
  readonly ids: readonly string[];
  /** Those that are not being created or deleted. */
  readonly inService: readonly string[];
  readonly readAtUsecs: number;
}

/** Whether an HSM still exists; undefined if the list cannot tell, because the HSM may be newer. */
export function isListed({ name, lastUsecs }: Hsm, list: HsmList | undefined): boolean | undefined {
  const id = hsmIdIn(name);
  if (list === undefined || id === undefined || list.readAtUsecs <= lastUsecs) return undefined;
  return list.ids.includes(id);
}
