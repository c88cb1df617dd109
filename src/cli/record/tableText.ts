import { alignedTable } from '../../audit/report/alignedTable';
import type { RecordTable } from '../../audit/report/recordTable';
import { styled } from '../colours';
import type { Io } from '../io';
import { momentWords } from './momentOption';

export function tableText(
  table: RecordTable,
  io: Pick<Io, 'hasColours'>,
  isLocal: boolean,
): string {
  return alignedTable(table, {
    time: (usecs) => momentWords(usecs, isLocal),
    heading: (title) => styled(io, 'bold', title),
  });
}
