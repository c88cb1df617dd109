import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { projectRoot } from '../../../host/projectPaths';
import { runCommand } from '../fakeIo';
import { exportsEvery, minute, unnamedInputs } from './reviewedExports';

describe('a review and a baseline that version 0.15.2 wrote for a file that it took for a mix of HSMs', () => {
  const read = (name: string): Buffer =>
    readFileSync(path.join(projectRoot, 'test/fixtures/released/reviews-0.15.2', name));

  for (const [name, textWith] of Object.entries(unnamedInputs)) {
    /** The exit codes with the review, and with the baseline. */
    const exitCodes = (count: number) => {
      const files = {
        'all.log': textWith(exportsEvery(minute, count)),
        rules: read(`${name}.json`),
        baseline: gunzipSync(read(`${name}.sarif.gz`)),
      };
      return Promise.all(
        ['rules', 'baseline'].map(async (option) => {
          const args = ['all.log', `--${option}`, option, '--where', 'opcode:CN_WRAP_KEY'];
          return (await runCommand(['audit', ...args, '--fail-on', 'high'], files)).code;
        }),
      );
    };

    it(`still close an export in ${name}, whose sender is now known, but not a further one`, async () => {
      assert.deepEqual(await exitCodes(3), [0, 0]);
      assert.deepEqual(await exitCodes(4), [1, 1]);
    });
  }
});
