/**
 * Ends the name of a test that a loop repeats with other data. The first case tests the behaviour in
 * `npm test`, and the others run in `npm test -- release`.
 */
export function dataMark(index: number): string {
  return index === 0 ? '' : ' @data';
}
