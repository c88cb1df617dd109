/** A command's outcome, as stored in a table column. */
export const Ended = { unknown: 0, success: 1, failure: 2 } as const;
