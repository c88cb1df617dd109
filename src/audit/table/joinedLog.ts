import { TablePiece } from '../scan/tablePiece';
import { countLineEnds } from '../text/linePlaces';
import { ChainedText } from '../text/logText';
import { AuditLog } from './auditLog';
import { EventTable } from './eventTable';

/**
 * Concatenates logs without copying columns or text. The result may exceed the maximum string
 * length.
 */
export function joinedLog(logs: readonly AuditLog[]): AuditLog {
  const text = new ChainedText();
  const joined = new EventTable();
  let line = 0;
  logs.forEach(({ content, table }, index) => {
    for (const { piece, rows } of table.parts()) {
      joined.add(TablePiece.moved(piece, text.length, line), rows);
    }
    text.add(content);
    if (index === logs.length - 1) return;
    const last = table.length - 1;
    const rest = content.slice(table.start(last));
    const parting = rest.endsWith('\n') ? '' : '\n\n';
    text.add(parting);
    line += table.line(last) + countLineEnds(rest, 0, rest.length) + parting.length;
  });
  return new AuditLog(text, joined);
}
