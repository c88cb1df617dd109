import type { Suite } from 'mocha';

/** In the name of a test or a suite, leaves it to `release`. */
const slowMark = '@slow';

/** Mocha runs no hooks for a suite that has no tests left. */
export function removeSlowTests(suite: Suite): void {
  suite.tests = suite.tests.filter((test) => !test.fullTitle().includes(slowMark));
  suite.suites.forEach(removeSlowTests);
}
