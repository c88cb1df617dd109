import { testEnvironment } from './testEnvironment';

const step = process.env[testEnvironment.fewerCases] ? 5 : 1;

/**
 * How many generated cases a unit test tries: a fifth in `npm test` and `quick`, and otherwise all.
 */
export function caseCount(all: number): number {
  return Math.ceil(all / step);
}

/** The same for a list that only varies data: every fifth entry, or all. */
export function casesAmong<Case>(all: Iterable<Case>): readonly Case[] {
  return [...all].filter((_, index) => index % step === 0);
}
