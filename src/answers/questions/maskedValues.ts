import * as l10n from '@vscode/l10n';
import type { Shape } from '../../log/scan/shape';
import type { AuditLog } from '../../log/table/auditLog';
import { tallyOf } from '../../log/table/pieceTally';
import { isMasked } from '../../log/text/masking';
import type { LogSet } from '../logSet';

/** Says so if a data protection policy has replaced values in the logs. */
export function maskingNotes({ logs }: LogSet): readonly string[] {
  if (!logs.some(({ log }) => hasMaskedValues(log))) return [];
  return [
    l10n.t(
      'The log is masked: values are replaced by asterisks, as a data protection policy does, and were not audited. Save it with “aws logs filter-log-events --unmask”, which needs logs:Unmask, and audit that file.',
    ),
  ];
}

/** A masked value other than a name changes the shape of its event, so one event of each shape is enough. */
function hasMaskedValues(log: AuditLog): boolean {
  const examples = new Map<Shape, number>();
  let first = 0;
  for (const { piece, rows } of log.table.parts()) {
    const { kinds, names } = tallyOf(piece, rows);
    if (names.some(({ number }) => isMasked(piece.vocabulary.name(number) ?? ''))) return true;
    for (const { shape, at } of kinds) examples.set(shape, first + at);
    first += rows;
  }
  return [...examples.values()].some((row) => isMasked(log.eventText(row)));
}
