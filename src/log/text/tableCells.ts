/** A cell in a line of a text table. */
export interface TableCell<Column> {
  readonly column: Column;
  readonly text: string;
  /** The offset within the line. */
  readonly start: number;
}

/** Splits a line of a table at runs of two or more spaces, which no cell contains. */
export function splitTableLine<Column>(
  columns: readonly Column[],
  line: string,
): readonly TableCell<Column>[] {
  return [...line.matchAll(/\S+(?: \S+)*/g)].flatMap(({ 0: text, index: start }, at) => {
    const column = columns[at];
    return column === undefined ? [] : { column, text, start };
  });
}

/** The cell that holds a character, or ends just before it. */
export function cellInLine<Column>(
  columns: readonly Column[],
  line: string,
  character: number,
): TableCell<Column> | undefined {
  return splitTableLine(columns, line).find(
    ({ start, text }) => character >= start && character <= start + text.length,
  );
}
