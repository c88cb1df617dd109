import * as l10n from '@vscode/l10n';
import type { ClusterRecord } from './clusterRecord';
import { type EventRef, rowOf } from './recordLog';

/** What newer firmware prints about a share. */
export interface Sharing {
  /** No sample shows `Operation`, so only AWS's own verbs are understood. */
  readonly operation: 'share' | 'unshare' | undefined;
  /** Untrusted. The name is that of the user who had the id at the time. */
  readonly users: readonly { readonly id: string; readonly name: string | undefined }[];
}

export function readSharing(record: ClusterRecord, event: EventRef): Sharing {
  const [table, row] = [record.tableOf(event), rowOf(event)];
  const ids = table.detail(row, 'userIds')?.match(/\w+/g) ?? [];
  return {
    operation: parseShareOperation(table.detail(row, 'operation')),
    users: ids.map((id) => ({ id, name: record.userWithId(id, event) })),
  };
}

export function parseShareOperation(text = ''): Sharing['operation'] {
  return /^shar/i.test(text) ? 'share' : /^un.?shar/i.test(text) ? 'unshare' : undefined;
}

export function formatUnnamedUser(id: string): string {
  return l10n.t('user id {0}', id.slice(0, 20));
}
