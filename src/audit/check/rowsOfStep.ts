/** Rows checked between yields: a fraction of a millisecond. */
export const rowsOfStep = 2048;
