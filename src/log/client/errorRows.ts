/** Finds the rows of an indexed log that form one error, and explains them together. */
import type { Description } from '../reference/description';
import type { ClientLog } from './clientLog';
import { findCauseLine, textsAbove } from './failureCauses';
import { callInFrame, isReturnCodeLine } from './lineRoles';
import type { ClientLine } from './lines/clientLine';
import { describeClientLine } from './lines/describeClientLine';

/** How far from a row its cause and its other lines are looked for, in rows. */
export const maxErrorRows = 500;

/** All rows of the error that has this lead row, ascending. */
export function findErrorRows({ toLead, length }: ClientLog, lead: number): readonly number[] {
  const rows = [lead];
  for (const step of [-1, 1]) {
    // The lines of other threads and containers may lie between them.
    for (
      let row = lead + step, last = lead;
      row >= 0 && row < length && Math.abs(row - last) <= maxErrorRows;
      row += step
    )
      if (row + (toLead[row] ?? 0) === lead) rows.push((last = row));
  }
  return rows.sort((one, other) => one - other);
}

/** Explains a lead row together with the other rows of its error, and finds the line that gives the cause. */
export function explainRow(
  log: ClientLog,
  row: number,
): {
  readonly description: Description | undefined;
  readonly line: ClientLine;
  readonly cause: ClientLine | undefined;
} {
  const line = log.line(row);
  const others = findErrorRows(log, row).flatMap((one) => (one === row ? [] : log.line(one)));
  const result = others.find(isReturnCodeLine);
  const cause = result ? line : findCauseLine(line, textsAbove(log, row, maxErrorRows));
  const call = line.function ?? (line.codes[0] && others.map(callInFrame).find(Boolean));
  const outcome = result ?? { ...line, function: call };
  return { description: describeClientLine(outcome, cause), line: outcome, cause };
}
