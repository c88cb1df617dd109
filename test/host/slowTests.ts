import type { Suite, Test } from 'mocha';

/** In the name of a test or a suite, leaves it to the whole run. */
const slowMark = '@slow';

/**
 * Removes the tests that are marked as slow. Mocha runs no hooks for a suite that has none left.
 * @returns the removed tests
 */
export function removeSlowTests(suite: Suite): readonly Test[] {
  const slow = suite.tests.filter((test) => test.fullTitle().includes(slowMark));
  suite.tests = suite.tests.filter((test) => !slow.includes(test));
  return [...slow, ...suite.suites.flatMap(removeSlowTests)];
}
