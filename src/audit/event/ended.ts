/** A command's outcome, as stored in a table column. */
export const OutcomeCode = { unknown: 0, success: 1, failure: 2 } as const;
