import assert from 'node:assert/strict';
import { importScript } from './importScript';

interface TestReport {
  readonly progressLine: (running: readonly object[], ms: number) => string;
  readonly summary: (results: readonly object[], ms: number) => number;
}

describe('what npm test prints', () => {
  it('shows how far each running part is, and its failures so far', async () => {
    const { progressLine } = await importScript<TestReport>('testReport.mjs');
    const counts = { total: 9, passed: 3, failures: [{}], skips: [{}] };
    assert.equal(
      progressLine([{ name: 'unit', counts }, { name: 'lint' }], 30_000),
      '… 30 s: unit 5 of 9 (1 failed), lint',
    );
  });

  it('says what was skipped and why, and ends with the totals', async () => {
    const { summary } = await importScript<TestReport>('testReport.mjs');
    const skips = ['first', 'second'].map((name) => ({ name, reason: 'zsh is not installed' }));
    const result = { part: { name: 'unit' }, ms: 0, passed: 3, failed: 0, skipped: 2, skips };
    const { log } = console;
    let output = '';
    console.log = (line: string) => (output += `${line}\n`);
    try {
      assert.equal(summary([result], 0), 0);
    } finally {
      console.log = log;
    }
    assert.match(output, /Skipped in unit: first, and 1 more\n +Reason: zsh is not installed\./);
    assert.match(output, /\n3 passed, 0 failed, 2 skipped\n$/);
  });
});
