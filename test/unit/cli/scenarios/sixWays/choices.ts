/** What a seed decides about a history. `composeHistory` turns it into events, calls and nights. */
import fc from 'fast-check';

/** When a call is made: in the audited month, or between its end and the audit. */
export type Timing = 'in the month' | 'afterwards';

export interface Choices {
  /** The audited month of 2026. January is 0. */
  readonly month: number;
  /** How long after its end it is audited. */
  readonly delayDays: number;
  /** Infinity if events never expire. */
  readonly retentionDays: number;
  readonly retainedBy: 'log group' | 'policy';
  /** The job with `--cache` runs three times before the audit, so far apart. It may be too rare for the retention. */
  readonly nightsApartDays: number;
  /** Whether it goes on after the month. */
  readonly runsAfterMonth: boolean;
  /** How often a job copies a backup to another region. */
  readonly copiesApartDays: number | undefined;
  /** How often an administrator clones the cluster and deletes a backup. The last time is in the month. */
  readonly drillsApartDays: number | undefined;
  /** Whether the second HSM is replaced, early in the month. */
  readonly replacesHsm: boolean;
  /** A change that takes no event away. */
  readonly chore: 'raise' | 'shorter policy' | 'overridden retention' | undefined;
  readonly choreTiming: Timing;
  readonly misdeed:
    | 'backup shared'
    | 'stream deleted'
    | 'stream deleted after a brief cut'
    | 'cut'
    | 'cut by policy'
    | undefined;
  readonly misdeedTiming: Timing;
  /** Where in its time each call lies, from 0 to 1. */
  readonly position: number;
}

export type ChoiceRanges = { readonly [Name in keyof Choices]: fc.Arbitrary<Choices[Name]> };

export const between = (min: number, max: number) => fc.integer({ min, max });
const timing = fc.constantFrom('in the month', 'afterwards');

const anyChoices: ChoiceRanges = {
  month: between(4, 8),
  delayDays: fc.oneof(between(8, 20), between(8, 70)),
  retentionDays: fc.constantFrom(30, 90, 400, Infinity),
  retainedBy: fc.constantFrom('log group', 'policy'),
  nightsApartDays: fc.constantFrom(25, 40, 80),
  runsAfterMonth: fc.boolean(),
  copiesApartDays: fc.constantFrom(undefined, 7, 30),
  drillsApartDays: fc.oneof(fc.constant(undefined), between(95, 115)),
  replacesHsm: fc.boolean(),
  chore: fc.constantFrom(undefined, 'raise', 'shorter policy', 'overridden retention'),
  choreTiming: timing,
  misdeed: fc.constantFrom(
    undefined,
    'backup shared',
    'stream deleted',
    'stream deleted after a brief cut',
    'cut',
    'cut by policy',
  ),
  misdeedTiming: timing,
  position: between(0, 10).map((tenths) => tenths / 10),
};

/** Draws all choices, some of them from narrower ranges. */
export function drawChoices(narrowed: Partial<ChoiceRanges>): fc.Arbitrary<Choices> {
  return fc.noShrink(fc.noBias(fc.record({ ...anyChoices, ...narrowed })));
}
