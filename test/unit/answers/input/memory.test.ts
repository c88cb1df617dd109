import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';

/** Runs a script that has the module as `memory`, in a Node.js with a heap of this size. */
function runWithHeap(megabytes: number, script: string): string {
  const file = JSON.stringify(require.resolve('../../../../src/answers/input/memory'));
  const args = [
    `--max-old-space-size=${megabytes}`,
    ...['--print', `const memory = require(${file}); ${script}`],
  ];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  return stdout + stderr;
}

describe('the limit of the heap @slow', () => {
  it('is named as it was set', () => {
    assert.match(runWithHeap(300, 'memory.heapLimitMessage()'), / 300 MB .*-size=600\.\s$/);
  });

  it('is reached by objects that stay, before Node.js aborts', () => {
    const fill = 'for (const all = []; ; memory.assertMemory()) all.push(new Array(1000).fill(0));';
    assert.match(runWithHeap(500, `try { ${fill} } catch ({ name }) { name }`), /^OutOfMemory\s$/);
  });

  it('is not reached by objects that are dropped at once', () => {
    const churn = `
      const kept = Array.from({ length: 5000 }, () => new Array(1000).fill(0));
      for (let turn = 0; turn < 50_000; turn++) {
        globalThis.dropped = new Array(1000).fill(0);
        memory.assertMemory();
      }
      kept.length`;
    assert.equal(runWithHeap(80, churn).trim(), '5000');
  });
});
