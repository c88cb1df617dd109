import * as l10n from '@vscode/l10n';
import type { Steps } from '../../log/collections/slices';
import type { ClusterRecords } from '../../cluster/record/clusterRecords';
import { logOf, toEventRef, rowOf, type EventRef } from '../../cluster/record/recordLog';
import { addTo } from '../../log/collections/maps';
import type { EventTable } from '../../log/table/eventTable';
import { formatDuration } from '../../log/time/moments';
import { escapeCell } from '../../log/export/decodedCell';
import type { EventOrder } from '../input/timeline';

export interface CopySource {
  readonly tables: readonly EventTable[];
  readonly records: ClusterRecords;
  readonly hsmOf: (log: number, row: number) => string;
}

const eventsPerStep = 8192;

/**
 * Builds the `copies` column: a copy names the HSM of its original, and an original the HSMs of its
 * copies.
 * @returns cell text by entry
 */
export function* buildCopyCells(
  order: EventOrder,
  { tables, records, hsmOf }: CopySource,
): Steps<ReadonlyMap<number, string>> {
  const originals = new Map<EventRef, EventRef>();
  const copiesOf = new Map<EventRef, string[]>();
  records.visitCopies((copy, original) => {
    originals.set(copy, original);
    const hsm = escapeCell(hsmOf(logOf(copy), rowOf(copy)));
    addTo(copiesOf, original, hsm);
  });
  yield;
  const timeOf = (event: EventRef): number => tables[logOf(event)]?.timeUsecs(rowOf(event)) ?? NaN;
  const cells = new Map<number, string>();
  for (let entry = 0; entry < order.length; entry++) {
    if ((entry + 1) % eventsPerStep === 0) yield;
    const [log, row] = [order.logs[entry] ?? 0, order.rows[entry] ?? 0];
    const event = toEventRef(log, row);
    const original = originals.get(event);
    const hsms = copiesOf.get(event);
    const kind = kindOf(tables[log]?.opcode(row));
    if (original !== undefined) {
      const later = formatDuration(BigInt(Math.round(timeOf(event) - timeOf(original)) || 0));
      cells.set(
        entry,
        formatCopy(kind, escapeCell(hsmOf(logOf(original), rowOf(original))), later),
      );
    } else if (hsms !== undefined) {
      const list = hsms.join(', ');
      cells.set(
        entry,
        kind === 'key' ? l10n.t('copied to {0}', list) : l10n.t('also on {0}', list),
      );
    }
  }
  return cells;
}

type CopyKind = 'login' | 'key' | 'command';

function kindOf(opcode: string | undefined): CopyKind {
  if (opcode === 'CN_LOGIN') return 'login';
  return opcode?.includes('_MASKED_OBJECT') === true ? 'key' : 'command';
}

function formatCopy(kind: CopyKind, hsm: string, later: string): string {
  switch (kind) {
    case 'login':
      return l10n.t('login of {0}, +{1}', hsm, later);
    case 'key':
      return l10n.t('key of {0}, +{1}', hsm, later);
    case 'command':
      return l10n.t('command of {0}, +{1}', hsm, later);
  }
}
