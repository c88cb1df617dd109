import * as assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import type { AxeResults, RunOptions } from 'axe-core';
import type { FrameLocator, Page } from 'playwright-core';

const options: RunOptions = {
  resultTypes: ['violations'],
  // Experimental, and so off by default.
  rules: { 'label-content-name-mismatch': { enabled: true } },
};

/** Fails if axe-core finds any violation in what a webview's page shows now. */
export async function assertAccessible(page: FrameLocator | Page): Promise<void> {
  const frame = (await (await page.locator('body').elementHandle()).ownerFrame())!;
  // The page's policy allows no further script element.
  if (!(await frame.evaluate<boolean>("'axe' in window")))
    await frame.evaluate(await readFile(require.resolve('axe-core/axe.min.js'), 'utf8'));
  const violations = await frame.evaluate<AxeResults['violations']>(
    `axe.run(${JSON.stringify(options)}).then(({ violations }) => violations)`,
  );
  const found = violations.flatMap(({ id, impact, nodes }) =>
    nodes.map(
      ({ target, failureSummary }) => `${id} (${impact}) ${target.join()}: ${failureSummary}`,
    ),
  );
  assert.deepEqual(found, []);
}
