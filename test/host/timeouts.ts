// Timeouts only detect hangs. Each is far longer than a slow, busy machine needs, and costs a
// passing test nothing. The whole run has one more, in `scripts/test.mjs`.
import { testEnvironment } from './testEnvironment';

/** Time passes at a breakpoint too. */
const debugMs = process.env[testEnvironment.debugPort] ? 24 * 3_600_000 : undefined;

/** For one thing that should happen: a server starts, an element appears. */
export const waitMs = Number(process.env.CLOUDHSM_TEST_WAIT_MS ?? debugMs ?? 120_000);

/** For one test or hook. */
export const testMs = debugMs ?? 300_000;
