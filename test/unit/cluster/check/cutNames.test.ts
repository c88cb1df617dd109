import assert from 'node:assert/strict';
import { CutNames } from '../../../../src/cluster/check/cutNames';
import type { CheckedKind } from '../../../../src/cluster/check/eventKinds';
import { LacksCode, type ShapeFacts } from '../../../../src/log/scan/shape';

function kind(opcode: string, bare: number): CheckedKind {
  const facts: ShapeFacts = { isCertificate: false, opcode, ended: 0, has: 0, bare };
  return { facts, parts: 0, count: 1 };
}

describe('names without their number', () => {
  it('count as truncated if they are a prefix or an extension of one of 100,000 other names @slow', () => {
    const numbers = Array.from({ length: 100_000 }, (_, at) => at);
    const whole = numbers.map((at) => kind(`OWN_${at}_NAME`, 0));
    const bare = numbers.slice(1).map((at) => kind(`OTHER_${at}_NAME`, LacksCode.opcode));
    const cut = ['', 'OWN_7_NA', 'OWN_99999_NAMESession Handle : 0x1', 'OTHER (0x'].map((name) =>
      kind(name, LacksCode.opcode),
    );
    const names = new CutNames([...whole, ...bare]);
    assert.deepEqual(
      [...bare, ...cut].filter(({ facts }) => names.hasCutName(facts)),
      cut,
    );
  });
});
