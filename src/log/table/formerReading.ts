/** How an event with affixes was read up to version 0.15.2. Stored checkpoints, reviews and baselines depend on that. */
export interface FormerReading {
  /** The word in its prefix that was taken for its HSM. */
  readonly stream?: string | undefined;
  /** The text after it that was taken for a part of it. */
  readonly end?: string | undefined;
}

export type FormerReadings = (row: number) => FormerReading | undefined;
