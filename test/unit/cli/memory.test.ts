import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { devNull } from 'node:os';
import * as path from 'node:path';
import { auditLogText } from '../../bench/fixtures/auditLog';
import { sampleEvents } from '../../fixtures/containers/storedEvents';

const program = path.join(__dirname, '../../../src/cli/main.js');

describe('a command that runs out of memory', () => {
  it('says so in a sentence, with what to do', () => {
    const records = sampleEvents()
      .map((event) => `${JSON.stringify(event)}\n`)
      .join('');
    const { status, stderr } = spawnSync(
      process.execPath,
      ['--max-old-space-size=32', program, 'check', '-'],
      { input: records.repeat(60_000_000 / records.length), encoding: 'utf8' },
    );
    assert.match(stderr, /^cloudhsm-logs: these logs need more than .*max-old-space-size=\d+\.\n$/);
    assert.equal(status, 2);
  });
});

describe('a pipe with more text than the heap holds', () => {
  const events = 150_000;
  let input: string;

  before(() => {
    const messages = auditLogText(events, 3).trimEnd().split('\n\n');
    input = messages.map((message) => `${JSON.stringify({ timestamp: 1, message })}\n`).join('');
  });

  const run = (...words: readonly string[]): string =>
    spawnSync(process.execPath, ['--max-old-space-size=80', program, ...words], {
      input,
      encoding: 'utf8',
    }).stdout;

  it('is checked', () => {
    assert.match(run('check', '--format', 'json', '-'), new RegExp(`^{"v":1,"events":${events},`));
  });

  it('is merged with another file', () => {
    assert.match(run('decode', '--format', 'ndjson', '--limit', '1', '-', devNull), /^{"v":1,/);
  });
});
