/** With several files, the highest code wins. */
export const exitCodes = {
  /** Success; for `check`, no errors or warnings. */
  done: 0,
  /** A file has no audit events, or `check` found a problem. */
  found: 1,
  /** A read error or a usage error. */
  failed: 2,
} as const;
