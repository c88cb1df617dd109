/** The number of line feeds before each of some ascending offsets. */
export function countLines(text: string, offsets: readonly number[]): number[] {
  let count = 0;
  let next = text.indexOf('\n');
  return offsets.map((offset) => {
    for (; next >= 0 && next < offset; count++) next = text.indexOf('\n', next + 1);
    return count;
  });
}
