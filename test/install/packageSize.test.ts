import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import * as path from 'node:path';
import { projectRoot } from '../host/projectPaths';

const maxBytes = 3_500_000;

describe('the packages', () => {
  for (const name of ['cloudhsm-log-explorer.vsix', 'cloudhsm-log-explorer.tgz'])
    it(`keep ${name} within 3.5 MB`, () => {
      const { size } = statSync(path.join(projectRoot, name));
      assert.ok(size <= maxBytes, `It has ${size} bytes. npm run package lists what it holds.`);
    });
});
