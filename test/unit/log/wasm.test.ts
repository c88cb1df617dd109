import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { ClientReader } from '../../../src/log/client/indexing/clientReader';
import { LineMatcher } from '../../../src/log/client/indexing/lineMatcher';
import { detectContainer, createUnwrapper } from '../../../src/log/containers/containers';
import { atOnce } from '../../../src/log/collections/slices';
import { AuditLog } from '../../../src/log/table/auditLog';
import { auditLogText } from '../../bench/fixtures/auditLog';

type ReadSteps = Generator<unknown, string, undefined>;

function* auditLog(seed: number): ReadSteps {
  const text = auditLogText(7000, seed);
  const prefix = `2026-03-12T03:12:07.140000+00:00 hsm-abcdefghij${seed} `;
  const { table } = yield* AuditLog.inSteps(
    seed % 2 ? text : text.replace(/^Time/gm, `${prefix}$&`),
  );
  assert.equal(table.length, 7000);
  const columns = ['start', 'end', 'timeUsecs', 'opcode', 'user', 'bootKey'] as const;
  return Array.from({ length: table.length }, (_, row) =>
    columns.map((name) => table[name](row)),
  ).join();
}

function* records(seed: number): ReadSteps {
  const logStreamName = `hsm-abcdefghij${seed}`;
  const messages = auditLogText(600, seed).trimEnd().split('\n\n');
  const text = messages
    .map((message) => `${JSON.stringify({ logStreamName, timestamp: 1, message })}\n`)
    .join('');
  const runs: unknown[] = [];
  const sink = {
    event: () => undefined,
    note: () => undefined,
    run: (run: unknown) => runs.push(run),
  };
  const unwrapper = createUnwrapper(detectContainer(text.slice(0, 1 << 16))!, sink, {});
  for (let at = 0; at < text.length; at += 50_000) {
    unwrapper.push(Buffer.from(text.slice(at, at + 50_000)));
    yield;
  }
  assert.ok(runs.length > 0);
  return JSON.stringify(runs);
}

function* clientLog(seed: number): ReadSteps {
  const line = `2026-03-12T03:12:07.140Z INFO  [7] ThreadId(1) [cloudhsm_provider] ${'again '.repeat(seed)}\n`;
  const { form } = new ClientReader(line, 0);
  const matcher = new LineMatcher(form);
  yield matcher.match(Buffer.from(line.repeat(20)), form);
  const lines = matcher.match(Buffer.from(line), form);
  assert.deepEqual(lines?.unmatched, []);
  return JSON.stringify(lines);
}

describe('logs that are read at the same time @slow', () => {
  const seeds = [2, 3, 4];
  afterEach(() => mock.reset());

  for (const [name, read] of Object.entries({
    'audit logs': auditLog,
    records,
    'client logs': clientLog,
  }))
    it(`give the same ${name} as when read one by one, without another WebAssembly instance`, () => {
      const expected = seeds.map((seed) => atOnce(read(seed)));
      const engine = Reflect.get(globalThis, 'WebAssembly') as { Instance(): void };
      const instances = mock.method(engine, 'Instance');
      const waiting = new Map(seeds.map(read).entries());
      while (waiting.size > 0)
        for (const [at, reading] of waiting) {
          const step = reading.next();
          if (step.done !== true) continue;
          assert.ok(step.value === expected[at], `log ${at} differs`);
          waiting.delete(at);
        }
      assert.equal(instances.mock.callCount(), 0);
    });
});
