import type { Fault } from '../../cluster/findings/activity/faults';
import type { Shape } from '../../log/scan/shape';
import type { AuditLog } from '../../log/table/auditLog';
import { tallyOf } from '../../log/table/pieceTally';
import { isMasked } from '../../log/text/masking';
import type { LogSet } from '../logSet/logSet';

/** One fault for all logs in which a data protection policy has replaced values. */
export function findMaskingFaults({ logs }: LogSet): readonly Fault[] {
  const seen = new Set<Shape>();
  return logs.some(({ log }) => hasMaskedValues(log, seen)) ? [{ kind: 'masked' }] : [];
}

/** A masked value other than a name changes the shape of its event, so one event of each shape is enough. */
function hasMaskedValues(log: AuditLog, seen: Set<Shape>): boolean {
  for (const { piece, rows, first } of log.table.parts()) {
    const { kinds, names } = tallyOf(piece, rows);
    if (names.some(({ number }) => isMasked(piece.vocabulary.name(number) ?? ''))) return true;
    for (const { shape, at } of kinds) {
      if (!seen.has(shape) && isMasked(log.eventText(first + at))) return true;
      seen.add(shape);
    }
  }
  return false;
}
