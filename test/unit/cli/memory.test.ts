import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import * as path from 'node:path';
import { sampleEvents } from '../../fixtures/containers/storedEvents';

describe('a command that runs out of memory', () => {
  it('says so in a sentence, with what to do', () => {
    const records = sampleEvents()
      .map((event) => `${JSON.stringify(event)}\n`)
      .join('');
    const program = path.join(__dirname, '../../../src/cli/main.js');
    const { status, stderr } = spawnSync(
      process.execPath,
      ['--max-old-space-size=32', program, 'check', '-'],
      { input: records.repeat(60_000_000 / records.length), encoding: 'utf8' },
    );
    assert.match(stderr, /^cloudhsm-logs: these logs need more than .*max-old-space-size=\d+\.\n$/);
    assert.equal(status, 2);
  });
});
