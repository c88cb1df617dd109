/** Loaded by mocha before the tests, so that a commit passes or fails the same way in every run. */
import fc from 'fast-check';
import { caseCount } from './caseCount';
import { testEnvironment } from './testEnvironment';

fc.configureGlobal({
  seed: Number(process.env[testEnvironment.seed] ?? 1),
  numRuns: caseCount(100),
});
